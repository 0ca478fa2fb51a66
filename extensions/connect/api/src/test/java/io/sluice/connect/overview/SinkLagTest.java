/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.GroupRequest.PartitionKey;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SinkLagTest {
    private static final Set<PartitionKey> COMMITTED = Set.of(new PartitionKey("old", 0), new PartitionKey("old", 1));

    @Test
    void theTopicsOfAPatternAreUnknownUntilAnOffsetIsCommitted() {
        Map<String, String> settings = Map.of("topics.regex", "o.*");

        assertThat(SinkLag.topics(settings, Set.of())).isNull();
        assertThat(SinkLag.topics(settings, COMMITTED)).containsExactly("old");
    }

    @Test
    void namedTopicsCountWhateverIsCommitted() {
        Map<String, String> settings = Map.of("topics", "a, b");

        assertThat(SinkLag.topics(settings, Set.of())).containsExactly("a", "b");
        assertThat(SinkLag.topics(settings, COMMITTED)).containsExactly("a", "b");
    }
}
