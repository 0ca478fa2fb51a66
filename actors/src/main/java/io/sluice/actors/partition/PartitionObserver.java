/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.actors.repair.RepairEvent;
import io.sluice.actors.repair.RepairStatus;
import io.sluice.actors.replication.ReplicaEffect;
import java.util.List;

/** Is told where a partition of this node stands. Called on the partition's thread: be quick. */
public interface PartitionObserver {
    /** It leads and serves. */
    void leads(PartitionHandle handle);

    /** It led and does no longer; its handle refuses everything by now. */
    void resigned(PartitionHandle handle);

    /** It follows another broker's: may be read up to its high watermark, not written. */
    void follows(PartitionHandle handle);

    /** It follows that one no longer. */
    void unfollows(PartitionHandle handle);

    /** It knows no leader, and can't be the one itself without being chosen. */
    void seeksLeader(TopicPartition partition);

    /**
     * Can't lead unless the named version of its replica set is the newest there is: answer with
     * {@link PartitionCommand.SetConfirmed} if it is.
     *
     * @param attempt stays the same until the partition has a leader, so that repeated requests get the same jump
     */
    void confirmsSet(TopicPartition partition, ReplicaEffect.ConfirmSet request, int attempt);

    /** Leads, and knows something new of its replicas: another version of the set is in force, or others acknowledge. See {@link PartitionHandle#inSync}. */
    void inSync(PartitionHandle handle);

    /**
     * It is offline until the node starts again.
     *
     * @param reason for people
     */
    void failed(TopicPartition partition, String reason);

    /** Its damage, or the state of the repair, has changed. */
    default void repairs(TopicPartition partition, RepairStatus status, List<RepairEvent> events) {}

    /** Its actor is gone. */
    void stopped(TopicPartition partition);

    /** Whether the cluster is being restored. No replica is trusted then, although none has lost a record. */
    default boolean isRestoring() {
        return false;
    }
}
