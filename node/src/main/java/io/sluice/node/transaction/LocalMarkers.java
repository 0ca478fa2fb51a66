/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.transaction;

import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.partition.TransactionMarker;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.node.MarkerWriter;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Passes a marker to the partition's leader on this node. Those for offsets go through the group coordinator, which applies them. */
public record LocalMarkers(LocalPartitions partitions, Supplier<GroupCoordinators> groups) implements MarkerWriter {
    @Override
    public void write(TransactionMarker marker, Consumer<ErrorCode> reply) {
        TopicPartition partition = marker.partition();
        PartitionHandle leader = partitions.leader(partition.topicId(), partition.partition());
        if (leader == null) {
            reply.accept(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        } else if (leader.partition().topic().equals(GroupCoordinators.TOPIC)) {
            groups.get().endTransaction(marker, reply);
        } else {
            leader.endTransaction(
                    marker,
                    result -> reply.accept(
                            result instanceof AppendResult.Rejected rejected ? rejected.error() : ErrorCode.NONE));
        }
    }
}
