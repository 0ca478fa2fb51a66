/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Which processes run a query. */
class PlacementTest {
    private static final List<String> SIX = List.of("node-1", "node-2", "node-3", "node-4", "node-5", "node-6");

    @Test
    void eachProcessGetsAboutItsShare() {
        Map<String, Long> counts = LongStream.rangeClosed(1, 600)
                .boxed()
                .flatMap(query -> Placement.of(query, SIX).stream())
                .collect(Collectors.groupingBy(member -> member, Collectors.counting()));

        assertThat(counts.values()).hasSize(6).allMatch(count -> count > 240 && count < 360);
    }

    @Test
    void whenOneLeavesTheOthersKeepTheirQueries() {
        for (long query = 1; query <= 100; query++) {
            Set<String> before = new HashSet<>(Placement.of(query, SIX));
            before.remove("node-1");

            assertThat(Placement.of(query, SIX.subList(1, 6))).hasSize(3).containsAll(before);
        }
    }
}
