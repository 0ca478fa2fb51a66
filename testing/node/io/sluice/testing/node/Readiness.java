/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cluster.Node;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.testing.Patience;
import java.util.List;
import java.util.stream.Stream;

/**
 * Waits for what tests take for granted. A topic is ready when every node knows that its preferred replicas lead, its followers are in sync, and its
 * coordinators, if it has any, have loaded. Each method takes the nodes that run; replicas on other nodes do not count.
 */
public final class Readiness {
    private Readiness() {}

    /** Waits until the nodes know each other, creates the internal topics, and waits until all topics are ready. */
    public static void awaitCluster(List<? extends Node> nodes) {
        awaitMembers(nodes);
        Node first = nodes.get(0);
        List<InternalTopic> internal = first.internalTopics().all().stream()
                .filter(topic -> topic.isInUse(first.metadata()))
                .toList();
        Nodes.awaitAll(internal.stream()
                .map(topic -> first.controller().internalTopic(topic, (int) Patience.WITHIN.toMillis()))
                .toList());
        // The node's metadata may not list the new topics yet.
        Stream.concat(internal.stream().map(InternalTopic::topic), first.metadata().topics().keySet().stream())
                .distinct()
                .forEach(topic -> awaitTopic(nodes, topic));
    }

    /** Waits only until the nodes know each other, for a test that is about the first use of an internal topic. */
    public static void awaitMembers(List<? extends Node> nodes) {
        List<Integer> ids = nodes.stream().map(Node::id).toList();
        await("the nodes know each other")
                .untilAsserted(() ->
                        nodes.forEach(node -> assertThat(node.liveBrokers()).containsAll(ids)));
    }

    public static void awaitTopic(List<? extends Node> nodes, String name) {
        await(name + " is ready").untilAsserted(() -> {
            nodes.forEach(node -> assertThat(node.metadata().topics()).containsKey(name));
            TopicInfo topic = nodes.get(0).metadata().topic(name).orElseThrow();
            topic.partitions().forEach(partition -> assertReady(nodes, topic, partition));
        });
    }

    private static void assertReady(List<? extends Node> nodes, TopicInfo topic, PartitionInfo partition) {
        int index = partition.partition();
        List<Node> replicas = partition.expected().stream()
                .<Node>flatMap(id -> nodes.stream().filter(node -> node.id() == id))
                .toList();
        assertThat(replicas).as("running replicas of partition %d", index).isNotEmpty();
        Node preferred = replicas.get(0);
        for (Node node : nodes) {
            assertThat(node.leadership(topic.id(), index).brokerId())
                    .as("the leader of partition %d, as node %d knows it", index, node.id())
                    .isEqualTo(preferred.id());
        }
        assertThat(preferred.inSync(topic.id(), index))
                .as("in-sync replicas of partition %d", index)
                .containsAll(replicas.stream().map(Node::id).toList());
        preferred.internalTopics().inUse(topic.name(), preferred.metadata()).ifPresent(internal -> assertThat(
                        Nodes.await(CoordinatorProbe.isLoaded(preferred, internal, index)))
                .as("the coordinator of partition %d has loaded", index)
                .isTrue());
    }
}
