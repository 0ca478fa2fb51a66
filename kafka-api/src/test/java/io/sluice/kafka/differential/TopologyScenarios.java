/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.differential;

import static io.sluice.kafka.differential.Topologies.copartition;
import static io.sluice.kafka.differential.Topologies.pair;
import static io.sluice.kafka.differential.Topologies.reads;
import static io.sluice.kafka.differential.Topologies.repartitioned;
import static io.sluice.kafka.differential.Topologies.stateful;
import static io.sluice.kafka.differential.Topologies.topic;
import static io.sluice.kafka.differential.Topologies.topology;

import java.util.List;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.protocol.Errors;

/** Topologies that are invalid, or that differ from the group's. */
final class TopologyScenarios {
    private static final String INVALID = "STREAMS_INVALID_TOPOLOGY";

    private TopologyScenarios() {}

    @Scenario
    static void invalidNames(Group group) {
        for (String name : List.of("", "..", "a b", "x".repeat(250), "__consumer_offsets", "__share_group_state")) {
            join(group, topology(reads(name)));
            join(group, stateful("two", topic(name, 0)));
            join(group, topology(reads("two").setRepartitionSinkTopics(List.of(name))));
            join(group, topology(repartitioned(topic(name, 1))));
        }
    }

    @Scenario
    static void invalidStructures(Group group) {
        String x = group.own("x");
        String y = group.own("y");
        join(group, stateful("two", topic(x, 2)));
        join(group, stateful("two", topic(x, -1)));
        join(group, topology(reads()));
        join(group, topology(reads().setStateChangelogTopics(List.of(topic(x, 0)))));
        join(group, topology(repartitioned(topic(x, 0))));
        join(
                group,
                topology(
                        repartitioned(topic(x, 0)).setRepartitionSinkTopics(List.of(y)),
                        repartitioned(topic(y, 0)).setRepartitionSinkTopics(List.of(x))));
        group.differs(
                "An invalid topology also lacks a source topic",
                "NONE",
                INVALID,
                () -> join(group, topology(reads("missing"), repartitioned(topic(x, 0)))));
        group.member("a", topology(reads())).tryJoin();
        group.state();
    }

    @Scenario
    static void malformedTopologies(Group group) {
        for (Topology topology : List.of(
                topology(reads("one"), reads("two").setSubtopologyId("0")),
                topology(reads("one").setRepartitionSinkTopics(List.of("two")), repartitioned(topic("two", -1))),
                topology(reads("one").setCopartitionGroups(copartition(List.of(0, 1), List.of()))),
                topology(reads("one").setCopartitionGroups(copartition(List.of(0), List.of(-1)))))) {
            group.differs(
                    "A topology has a duplicate id, a negative count or a copartition index out of range",
                    "UNKNOWN_SERVER_ERROR",
                    INVALID,
                    () -> join(group, topology));
        }
        for (Topology topology : List.of(
                topology(repartitioned(topic("two", 1)), repartitioned(topic("two", 2))),
                stateful("two", topic("two-log", 0).setReplicationFactor((short) -2)))) {
            group.differs(
                    "A topic has two stated counts, or a replication factor below -1",
                    "NONE",
                    INVALID,
                    () -> join(group, topology));
        }
    }

    @Scenario
    static void topologiesBeyondALimit(Group group) {
        for (Subtopology part :
                List.of(reads("one").setSubtopologyId("x".repeat(250)), repartitioned(topic("two", 100_001)))) {
            group.differs("A topology exceeds a limit", "NONE", INVALID, () -> join(group, topology(part)));
        }
    }

    @Scenario
    static void unusualTopologies(Group group) {
        join(group, topology());
        join(group, topology(reads("two", "two")));
        join(group, topology(reads("two"), reads("two")));
        join(group, topology(reads("two").setSubtopologyId("any text: ü")));
        join(group, topology(reads("two").setCopartitionGroups(copartition(List.of(), List.of()))));
        join(group, topology(reads("two").setRepartitionSinkTopics(List.of("unread"))));
        join(group, topology(repartitioned(topic("two", 2))));
    }

    private static Errors join(Group parent, Topology topology) {
        return parent.another().member("a", topology).tryJoin();
    }

    @Scenario
    static void anotherTopologyInARunningGroup(Group group) {
        group.member("a", stateful("two")).join().beat();
        group.member("b", stateful("four")).tryJoin();
        group.member("b", stateful("two").setEpoch(1)).tryJoin();
        group.member("b", stateful("two", topic("two-log", 0).setReplicationFactor((short) 1)))
                .tryJoin();
        group.member("b", stateful("two", topic("two-log", 0).setTopicConfigs(pair("retention.ms", "1"))))
                .tryJoin();
        group.member("a", stateful("four")).tryJoin();
        group.describe();
    }

    @Scenario
    static void theSameTopologyInAnotherOrder(Group group) {
        Subtopology first = reads("one", "two");
        Subtopology second = reads("three");
        group.member("a", topology(first, second)).join();
        group.member("b", topology(second, first)).tryJoin();
        group.differs(
                "A member lists the same topics in another order",
                "INVALID_REQUEST",
                "NONE",
                group.member("c", topology(reads("two", "one"), second))::tryJoin);
    }

    @Scenario
    static void staleTopology(Group group) {
        Member a = group.member("a", stateful("two").setEpoch(2)).join();
        Member b = group.member("b", stateful("four").setEpoch(1)).join();
        Member.settle(a, b);
        group.describe();
    }

    @Scenario
    static void anotherTopologyInAnEmptyGroup(Group group) {
        Member a = group.member("a", stateful("two")).join();
        Offsets.commit(a, a.epoch, "two", 0);
        a.leave();
        group.differs(
                "A member joins an empty group with a new topology",
                "INVALID_REQUEST",
                "NONE",
                group.member("b", stateful("four"))::tryJoin);
        Offsets.fetch(group, null, -1);
    }
}
