/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.LossReport;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

class ClusterStatusTest {
    private static final DiskTrouble GOOD_DISKS =
            new DiskTrouble(List.of(), List.of(), 0, List.of(), Map.of(), LossReport.NONE, List.of(), List.of());
    private static final Node ONE = new Node(1, "h", 1);
    private static final Node TWO = new Node(2, "h", 2);

    private static TopicPartitionInfo partition(int number, Node leader, Node... inSync) {
        return new TopicPartitionInfo(number, leader, List.of(ONE, TWO), List.of(inSync));
    }

    @Test
    void aNodeThatDoesNotAnswerIsNotTakenForHealthy() {
        var disks =
                new DiskTrouble(List.of(), List.of(3), 0, List.of(), Map.of(), LossReport.NONE, List.of(), List.of());

        assertThat(ClusterStatus.of(List.of(), List.of(), disks).lines()).containsExactly("node 3 does not answer");
    }

    @Test
    void aFullDiskIsTroubleAlthoughItsReplicasCountAsInSync() {
        var disks =
                new DiskTrouble(List.of(3), List.of(), 0, List.of(), Map.of(), LossReport.NONE, List.of(), List.of());

        ClusterStatus status = ClusterStatus.of(List.of(), List.of(), disks);

        assertThat(status.healthy()).isFalse();
        assertThat(status.lines()).containsExactly("the disk of node 3 is full; its replicas take no records");
    }

    @Test
    void whatIsWrongIsNamedTheWorstFirst() {
        ClusterStatus status = ClusterStatus.of(
                List.of(2, 3),
                List.of(
                        new TopicDescription("b", false, List.of(partition(0, ONE, ONE), partition(1, null, TWO))),
                        new TopicDescription(
                                "a", false, List.of(partition(0, null, TWO), partition(1, ONE, ONE, TWO)))),
                GOOD_DISKS);

        assertThat(status.healthy()).isFalse();
        assertThat(status.lines())
                .containsExactly(
                        "2 partitions without a leader: a-0, b-1",
                        "3 under-replicated partitions: a-0, b-0, b-1",
                        "nodes 2 and 3 are missing");
    }

    @Test
    void aMissingNodeThatNobodyNeedsIsNoTrouble() {
        ClusterStatus status = ClusterStatus.of(List.of(3), List.of(), GOOD_DISKS);

        assertThat(status.healthy()).isTrue();
        assertThat(status.lines()).containsExactly("all partitions are served", "node 3 is missing");
    }

    @Test
    void ofManyPartitionsTheFirstAreNamed() {
        List<TopicPartitionInfo> partitions = IntStream.range(0, 1_212)
                .mapToObj(number -> partition(number, null, ONE, TWO))
                .toList();

        ClusterStatus status =
                ClusterStatus.of(List.of(), List.of(new TopicDescription("t", false, partitions)), GOOD_DISKS);

        assertThat(status.lines())
                .containsExactly(
                        "1,212 partitions without a leader: t-0, t-1, t-2, t-3, t-4, t-5, t-6, t-7, t-8, t-9 and 1,202 more");
        assertThat(status.fields().get("offlinePartitionNames"))
                .asInstanceOf(InstanceOfAssertFactories.LIST)
                .hasSize(1_000);
    }
}
