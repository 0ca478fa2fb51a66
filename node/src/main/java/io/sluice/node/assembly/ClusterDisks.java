/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import io.sluice.actors.partition.DiskRoom;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.cluster.membership.Peers;
import io.sluice.node.directory.DiskGuard;
import java.util.List;

/** The room on this node's disk, and what the other nodes have said about theirs. Thread-safe. */
record ClusterDisks(DiskGuard own, Peers peers) implements DiskRoom {
    @Override
    public boolean admits(TopicPartition partition, int bytes) {
        return own.admits(partition, bytes);
    }

    @Override
    public boolean admitsCopy(TopicPartition partition, int bytes, boolean needed) {
        return own.admitsCopy(partition, bytes, needed);
    }

    @Override
    public boolean leavesFewer(TopicPartition partition, List<Integer> brokers, int count) {
        return peers.anyFullDisk()
                && brokers.stream().anyMatch(peers::hasFullDisk)
                && brokers.stream().filter(this::takesRecords).count() < count
                && !own.exempts(partition);
    }

    private boolean takesRecords(int broker) {
        return !peers.hasFullDisk(broker) && (broker == peers.self() || peers.isPresent(broker));
    }
}
