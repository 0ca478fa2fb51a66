/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import io.sluice.cluster.leadership.Leadership;
import io.sluice.cluster.leadership.ReportedReplicas;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.List;
import java.util.Set;

/**
 * A partition as clients are told it.
 *
 * @param error LEADER_NOT_AVAILABLE until a leader serves
 * @param leader -1 if there is none
 * @param replicas those with a vote, and while they change those that come and go
 * @param inSync replicas that have everything, where this node knows it; else those on brokers that are there
 * @param offline replicas on brokers that are not there
 */
record PartitionState(
        ErrorCode error,
        int partition,
        int leader,
        int leaderEpoch,
        List<Integer> replicas,
        List<Integer> inSync,
        List<Integer> offline) {

    static PartitionState of(Node node, MetadataImage image, TopicInfo topic, PartitionInfo partition) {
        Leadership leadership = node.leadership(topic.id(), partition.partition());
        boolean led = leadership.brokerId() >= 0;
        Set<Integer> live = node.liveBrokers();
        ReportedReplicas reported = ReportedReplicas.of(
                partition, leadership.brokerId(), live, node.inSync(topic.id(), partition.partition()));
        List<Integer> replicas = reported.replicas();
        return new PartitionState(
                led ? ErrorCode.NONE : ErrorCode.LEADER_NOT_AVAILABLE,
                partition.partition(),
                leadership.brokerId(),
                leadership.leaderEpoch(),
                replicas,
                reported.inSync(),
                live.containsAll(replicas)
                        ? List.of()
                        : replicas.stream().filter(id -> !live.contains(id)).toList());
    }
}
