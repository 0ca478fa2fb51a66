/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.Limits;
import io.sluice.sql.Planning;
import io.sluice.sql.plan.Plan;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Which processes run a query. */
class PlacementTest {
    private static final List<String> SIX =
            IntStream.rangeClosed(1, 6).mapToObj(node -> "node-" + node).toList();
    private static final Plan MERGED = plan("SELECT k, COUNT(*) AS n FROM s GROUP BY k", true);
    private static final Plan PARTITIONED = plan("SELECT k, COUNT(*) AS n FROM s GROUP BY k", false);
    private static final Plan STORED_FILTER = plan("SELECT k FROM s", false);

    private static Plan plan(String select, boolean merged) {
        Plan plan = new Planning(Limits.DEFAULT)
                .run("CREATE STREAM s (k INT) WITH (kafka_topic = 's2', value_format = 'JSON');" + select
                        + " EMIT CHANGES")
                .orElseThrow();
        return new Plan(plan.root(), plan.outputs(), plan.settings(), merged);
    }

    @Test
    void onlyAStoredPlanWithStateRunsOnSeveralProcesses() {
        assertThat(Placement.of(1, MERGED, SIX)).hasSize(1);
        assertThat(Placement.of(1, STORED_FILTER, SIX)).hasSize(1);
        assertThat(Placement.of(1, PARTITIONED, SIX)).hasSize(3);
    }

    @Test
    void eachProcessGetsAboutItsShare() {
        Map<String, Long> counts = LongStream.rangeClosed(1, 600)
                .boxed()
                .flatMap(query -> Placement.of(query, PARTITIONED, SIX).stream())
                .collect(Collectors.groupingBy(member -> member, Collectors.counting()));

        assertThat(counts.values()).hasSize(6).allMatch(count -> count > 240 && count < 360);
    }

    @Test
    void whenOneLeavesTheOthersKeepTheirQueries() {
        for (long query = 1; query <= 100; query++) {
            Set<String> before = new HashSet<>(Placement.of(query, PARTITIONED, SIX));
            before.remove(SIX.get(0));

            assertThat(Placement.of(query, PARTITIONED, SIX.subList(1, 6)))
                    .hasSize(3)
                    .containsAll(before);
        }
    }
}
