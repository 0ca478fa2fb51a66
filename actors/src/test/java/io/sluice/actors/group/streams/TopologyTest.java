/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.streams;

import static io.sluice.actors.group.streams.Topologies.subtopology;
import static io.sluice.actors.group.streams.Topologies.topology;
import static io.sluice.actors.group.streams.Topologies.withChangelog;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.streams.Topology.InternalTopic;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopologyTest {
    @Test
    void theOrderOfListsMakesNoDifference() {
        Topology one = topology("a b <r <s >r >s +x +y a=r b=s", "c");
        Topology other =
                new Topology(0, List.of(subtopology("1", "c"), subtopology("0", "b a <s <r >s >r +y +x s=b a=r")));

        assertThat(one.sameAs(other)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "a, b",
        "a, a;b",
        "a;b, b;a",
        "<r:1, <r:2",
        "a >r, a >s",
        "a +x, a +y",
        "a b a=b, a b",
        "a b c a=b, a c b a=c"
    })
    void otherTopicsMakeADifference(String one, String other) {
        assertThat(topology(one.split(";", -1)).sameAs(topology(other.split(";", -1))))
                .isFalse();
    }

    @Test
    void theEpochAndTopicSettingsMakeADifference() {
        Topology topology = topology("a +log");

        assertThat(List.of(
                        new Topology(1, topology.subtopologies()),
                        withChangelog(new InternalTopic("log", 0, (short) 3, Map.of())),
                        withChangelog(new InternalTopic("log", 0, (short) -1, Map.of("retention.ms", "1")))))
                .noneMatch(topology::sameAs);
    }
}
