/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.streams;

import static io.sluice.actors.group.streams.Topologies.subtopology;
import static io.sluice.actors.group.streams.Topologies.topology;
import static io.sluice.actors.group.streams.Topologies.withChangelog;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.ClusterView;
import io.sluice.actors.group.streams.Topology.CopartitionGroup;
import io.sluice.actors.group.streams.Topology.InternalTopic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopologyCheckTest {
    private static Optional<String> problem(Topology topology) {
        return TopologyCheck.problem(topology, ClusterView.EMPTY::isInternal);
    }

    @ParameterizedTest
    @CsvSource({
        "a/b, not a valid topic name",
        "a >.., not a valid topic name",
        "a +, not a valid topic name",
        "<.:1, not a valid topic name",
        "__consumer_offsets, belongs to the broker",
        "a +__consumer_offsets, belongs to the broker",
        "a +log:2, 2 partitions for the changelog log",
        "a;+log, needs a source topic",
        "a >r;<r:-1, negative number",
        "a <r, topic r cannot be derived",
        "a <r a=r, topic r cannot be derived",
        "a;<r >s;<s >r, topic r cannot be derived",
        "<r:2;<r:3, different numbers of partitions"
    })
    void anInvalidTopologyIsExplained(String text, String message) {
        assertThat(problem(topology(text.split(";", -1))).orElseThrow()).contains(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"...", "a +a", "<r:2", "a <r >r", "a >unread", "a =", "<r:2147483647"})
    void anUnusualTopologyIsValid(String text) {
        assertThat(problem(topology(text))).isEmpty();
    }

    @Test
    void aTopicNameMayHave249Characters() {
        assertThat(problem(topology("x".repeat(249)))).isEmpty();
        assertThat(problem(topology("x".repeat(250)))).isPresent();
    }

    @Test
    void aReplicationFactorBelowMinusOneIsInvalid() {
        assertThat(problem(withChangelog(new InternalTopic("log", 0, (short) -2, Map.of())))
                        .orElseThrow())
                .contains("negative");
    }

    @ParameterizedTest
    @CsvSource({"-1, 0", "2, 0", "0, -1", "0, 1"})
    void aCopartitionIndexMustNameATopic(short source, short repartitionSource) {
        Topology topology = topology("a b <r:1");
        topology.subtopologies()
                .get(0)
                .copartitionGroups()
                .add(new CopartitionGroup(List.of(source), List.of(repartitionSource)));

        assertThat(problem(topology).orElseThrow()).contains("index outside");
    }

    @Test
    void anIdMustBeUnique() {
        Topology topology = new Topology(0, List.of(subtopology("x", "a"), subtopology("x", "b")));

        assertThat(problem(topology).orElseThrow()).contains("'x' occurs twice");
    }

    @Test
    void aLongIdIsReportedInOneShortLine() {
        String id = "line\n".repeat(5_000);
        Topology topology = new Topology(0, List.of(subtopology(id, "a")));

        assertThat(problem(topology).orElseThrow())
                .contains("at most 249")
                .hasLineCount(1)
                .hasSizeLessThan(400);
    }
}
