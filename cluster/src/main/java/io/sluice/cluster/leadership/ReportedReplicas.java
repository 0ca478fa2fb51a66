/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.leadership;

import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.Reassignment;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The replicas of a partition as all protocols and metrics report them. As in Kafka, a replica that is being added is
 * listed, but does not make the partition under-replicated.
 *
 * @param inSync in the order of {@code replicas}; the leader is always in both
 */
public record ReportedReplicas(List<Integer> replicas, List<Integer> inSync, boolean underReplicated) {
    /**
     * @param leader -1 if there is none
     * @param acknowledging what the leader knows; null on other nodes, which take the live voters for in sync
     */
    public static ReportedReplicas of(
            PartitionInfo partition, int leader, Set<Integer> live, List<Integer> acknowledging) {
        List<Integer> assigned = assigned(partition);
        // News of a leader and the metadata arrive in any order.
        List<Integer> replicas = leader < 0 || assigned.contains(leader) ? assigned : concat(assigned, List.of(leader));
        // The lead changes while a replica leaves, and the new leader has not heard from everybody yet.
        List<Integer> current = acknowledging == null || !partition.leaving().isEmpty()
                ? concat(partition.replicas(), partition.leaving())
                : acknowledging;
        List<Integer> inSync = replicas.stream()
                .filter(broker -> broker == leader || (current.contains(broker) && live.contains(broker)))
                .toList();
        return new ReportedReplicas(
                replicas,
                inSync,
                inSync.size() < assigned.size() - partition.adding().size());
    }

    /** The replicas that stay, come and go. */
    public static List<Integer> assigned(PartitionInfo partition) {
        return concat(partition.shown(), lost(partition));
    }

    /** Those of {@link #assigned} that go. */
    public static List<Integer> removing(PartitionInfo partition) {
        return concat(partition.removing(), lost(partition));
    }

    /** Replicas that went missing before their replacements had caught up. Without them the partition would look complete. */
    private static List<Integer> lost(PartitionInfo partition) {
        if (partition.observers().isEmpty()) {
            return List.of();
        }
        Reassignment move = partition.reassignment();
        int listed = partition.everywhere().size() - partition.adding().size();
        return move.from().stream()
                .filter(broker -> !partition.isOn(broker))
                .limit(Math.max(0, Math.min(move.from().size(), move.to().size()) - listed))
                .toList();
    }

    private static List<Integer> concat(List<Integer> first, List<Integer> second) {
        return second.isEmpty()
                ? first
                : Stream.concat(first.stream(), second.stream()).toList();
    }
}
