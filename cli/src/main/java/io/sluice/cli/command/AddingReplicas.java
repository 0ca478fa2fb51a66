/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.Connection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.errors.ApiException;

/** The replicas that moves are still adding. A partition neither lacks them nor can rely on them. */
final class AddingReplicas {
    private static final int TIMEOUT_MS = 5_000;

    private final Set<TopicPartitionReplica> adding = new HashSet<>();

    /** Call this before and after describing the topics, because moves start and end in between. */
    void read(Connection connection, Admin admin) throws Exception {
        var options = new ListPartitionReassignmentsOptions().timeoutMs(Math.min(TIMEOUT_MS, connection.timeoutMs()));
        try {
            add(connection.await(admin.listPartitionReassignments(options).reassignments()));
        } catch (ApiException unknown) {
            // Without the right or a controller, a replica that is being copied counts as one that is behind.
        }
    }

    void add(Map<TopicPartition, PartitionReassignment> moves) {
        moves.forEach((partition, move) -> move.addingReplicas()
                .forEach(
                        node -> adding.add(new TopicPartitionReplica(partition.topic(), partition.partition(), node))));
    }

    TopicDescription removeFrom(TopicDescription topic) {
        return new TopicDescription(
                topic.name(),
                topic.isInternal(),
                topic.partitions().stream()
                        .map(partition -> removeFrom(topic.name(), partition))
                        .toList(),
                topic.authorizedOperations(),
                topic.topicId());
    }

    private TopicPartitionInfo removeFrom(String topic, TopicPartitionInfo partition) {
        List<Node> replicas = partition.replicas().stream()
                .filter(node -> !adding.contains(new TopicPartitionReplica(topic, partition.partition(), node.id())))
                .toList();
        return new TopicPartitionInfo(partition.partition(), partition.leader(), replicas, partition.isr());
    }
}
