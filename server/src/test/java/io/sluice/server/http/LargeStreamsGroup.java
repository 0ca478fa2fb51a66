/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.streams.Topology;
import io.sluice.actors.group.streams.Topology.Subtopology;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.node.Node;
import io.sluice.testing.node.Readiness;
import io.sluice.testing.node.StreamsMembers;
import java.util.List;
import java.util.stream.IntStream;

/** A stable streams group of 200 members and 100 subtopologies, which all read one topic of 100 partitions. */
final class LargeStreamsGroup implements AutoCloseable {
    private static final String NAME = "wide";

    /** Each id is also in a client id and a process id. These alone exceed 192 KiB, however the tasks are assigned. */
    private static final List<String> MEMBERS =
            IntStream.range(0, 200).mapToObj(i -> "m".repeat(330) + i).toList();

    private final StreamsMembers members;

    LargeStreamsGroup(Rest rest, List<SluiceBroker> brokers) throws Exception {
        List<Node> nodes =
                brokers.stream().map(broker -> broker.broker().node()).toList();
        rest.ask(
                brokers.get(0),
                "POST",
                "/v1/topics",
                "{\"name\": \"" + NAME + "\", \"partitions\": 100, \"replicas\": 1}",
                201);
        Readiness.awaitTopic(nodes, NAME);
        String reset = "{\"topic\": \"" + NAME + "\", \"to\": \"latest\"}";
        for (SluiceBroker broker : brokers) {
            Rest.await("the node knows the coordinator")
                    .untilAsserted(() -> rest.ask(broker, "POST", path() + "/offsets", reset, 200));
        }
        Node coordinator =
                nodes.stream().filter(LargeStreamsGroup::coordinates).findAny().orElseThrow();
        List<Subtopology> subtopologies = IntStream.range(0, 100)
                .mapToObj(id -> new Subtopology(
                        Integer.toString(id), List.of(NAME), List.of(), List.of(), List.of(), List.of()))
                .toList();
        members = new StreamsMembers(coordinator, NAME);
        members.joinWith(new Topology(0, subtopologies), "Stable", MEMBERS);
    }

    private static boolean coordinates(Node node) {
        var offsets = node.metadata().topic(GroupCoordinators.TOPIC).orElseThrow();
        return node.leader(
                        offsets.id(),
                        GroupCoordinators.partitionOf(NAME, offsets.partitions().size()))
                != null;
    }

    String path() {
        return "/v1/groups/" + NAME;
    }

    @Override
    public void close() {
        MEMBERS.forEach(members::leave);
    }
}
