/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.LossReport;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;

class AddingReplicasTest {
    @Test
    void aPartitionThatMovesIsNotUnderReplicated() {
        // Given
        Node leader = new Node(1, "localhost", 1);
        List<Node> both = List.of(leader, new Node(2, "localhost", 2));
        var topic = new TopicDescription(
                "orders",
                false,
                List.of(
                        new TopicPartitionInfo(0, leader, both, List.of(leader)),
                        new TopicPartitionInfo(1, leader, both, List.of(leader))));
        var adding = new AddingReplicas();
        adding.add(Map.of(
                new TopicPartition("orders", 0), new PartitionReassignment(List.of(1, 2), List.of(2), List.of(1))));

        // When
        ClusterStatus status = ClusterStatus.of(
                List.of(),
                List.of(adding.removeFrom(topic)),
                new DiskTrouble(List.of(), List.of(), 0, List.of(), Map.of(), LossReport.NONE, List.of(), List.of()));

        // Then
        assertThat(status.underReplicated()).containsExactly("orders-1");
    }
}
