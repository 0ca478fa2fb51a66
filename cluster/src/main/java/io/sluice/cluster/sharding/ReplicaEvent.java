/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.sharding;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.PartitionObserver;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.repair.RepairEvent;
import io.sluice.actors.replication.ReplicaEffect;

/** What has happened to a replica of this node. {@link PartitionObserver} describes each case. */
public sealed interface ReplicaEvent {
    record Leads(PartitionHandle handle) implements ReplicaEvent {}

    record Resigned(PartitionHandle handle) implements ReplicaEvent {}

    record Follows(PartitionHandle handle) implements ReplicaEvent {}

    record InSync(PartitionHandle handle) implements ReplicaEvent {}

    record SeeksLeader(TopicPartition partition) implements ReplicaEvent {}

    record ConfirmsSet(TopicPartition partition, ReplicaEffect.ConfirmSet request, int attempt)
            implements ReplicaEvent {}

    record Repairs(TopicPartition partition, RepairEvent event) implements ReplicaEvent {}

    record Failed(TopicPartition partition, String reason) implements ReplicaEvent {}
}
