/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.PartitionSet;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Which partitions of a consumer group have an owner. It counts owners, because a classic assignor or a log that was compacted during loading can name two.
 * Such a partition is free only when both have given it up.
 */
final class PartitionOwners {
    private final Map<UUID, Map<Integer, Integer>> counts = new HashMap<>();

    boolean isOwned(UUID topicId, int partition) {
        return counts.getOrDefault(topicId, Map.of()).containsKey(partition);
    }

    boolean isEmpty() {
        return counts.isEmpty();
    }

    void count(PartitionSet partitions, int by) {
        partitions.byTopic().forEach((topicId, numbers) -> {
            Map<Integer, Integer> ofTopic = counts.computeIfAbsent(topicId, id -> new HashMap<>());
            numbers.forEach(number -> ofTopic.merge(number, by, Subscriptions::sumOrNull));
            if (ofTopic.isEmpty()) {
                counts.remove(topicId);
            }
        });
    }
}
