/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

/** Decides whether the disk has room for a client's records. Leaders ask it for each append, on any thread. */
@FunctionalInterface
public interface DiskRoom {
    /** Refuses nothing, so writes fail only when the disk is really full. */
    DiskRoom UNGUARDED = (partition, bytes) -> true;

    /** Counts the bytes as used if they are admitted. Never blocks. */
    boolean admits(TopicPartition partition, int bytes);
}
