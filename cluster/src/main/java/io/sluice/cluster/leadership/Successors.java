/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.leadership;

import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.IntPredicate;

/**
 * Chooses who leads a partition while its preferred leader is away. The partitions of one leader go to their followers in
 * turn. The turns depend only on the assignments, so all nodes agree on them. Thread-safe.
 */
public final class Successors {
    private static final int NONE = -1;

    /** Internal topics take their own turns, because their load says nothing about that of the others. */
    private record Turn(boolean internal, int leader, int follower) {}

    private final IntPredicate mayLead;
    private final Map<UUID, int[]> byTopic = new HashMap<>();
    private long plannedOffset = -1;

    /** @param mayLead whether a broker may be named; a node has no need to name itself */
    public Successors(IntPredicate mayLead) {
        this.mayLead = mayLead;
    }

    /** Empty if the partition moves or has no follower, or if the follower whose turn it is can't lead now. */
    public synchronized OptionalInt of(MetadataImage image, UUID topicId, PartitionInfo partition) {
        if (image.offset() != plannedOffset) {
            plan(image);
        }
        int successor = byTopic.get(topicId)[partition.partition()];
        return !partition.isMoving() && partition.replicas().contains(successor) && mayLead.test(successor)
                ? OptionalInt.of(successor)
                : OptionalInt.empty();
    }

    private void plan(MetadataImage image) {
        Map<Turn, Integer> taken = new HashMap<>();
        byTopic.clear();
        for (TopicInfo topic : image.topics().values()) {
            int[] successors = new int[topic.partitions().size()];
            for (PartitionInfo partition : topic.partitions()) {
                successors[partition.partition()] = next(topic.internal(), partition.expected(), taken);
            }
            byTopic.put(topic.id(), successors);
        }
        plannedOffset = image.offset();
    }

    private static int next(boolean internal, List<Integer> replicas, Map<Turn, Integer> taken) {
        if (replicas.size() == 1) {
            return NONE;
        }
        Turn next = replicas.stream()
                .skip(1)
                .map(follower -> new Turn(internal, replicas.get(0), follower))
                .min(Comparator.comparingInt(turn -> taken.getOrDefault(turn, 0)))
                .orElseThrow();
        taken.merge(next, 1, Integer::sum);
        return next.follower();
    }
}
