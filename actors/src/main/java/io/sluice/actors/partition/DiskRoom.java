/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import java.util.List;

/** Decides whether the disk has room for a client's records. Leaders ask it for each append, on any thread. */
@FunctionalInterface
public interface DiskRoom {
    /** Refuses nothing, so writes fail only when the disk is really full. */
    DiskRoom UNGUARDED = (partition, bytes) -> true;

    /** Counts the bytes as used if they are admitted. Never blocks. */
    boolean admits(TopicPartition partition, int bytes);

    /**
     * Likewise for records that are copied from another replica.
     *
     * @param needed whether the partition can't commit without this replica
     */
    default boolean admitsCopy(TopicPartition partition, int bytes, boolean needed) {
        return admits(partition, bytes);
    }

    /** Whether full disks leave fewer than {@code count} of the brokers to take the partition's records. */
    default boolean leavesFewer(TopicPartition partition, List<Integer> brokers, int count) {
        return false;
    }
}
