/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.mqtt.PartitionId;
import java.util.HashMap;
import java.util.Map;

/** Where a node's reader is. The feed's actor writes it, and all who look between two changes share one copy. Thread-safe. */
final class FeedPositions {
    private final Map<PartitionId, Long> positions = new HashMap<>();
    private Map<PartitionId, Long> snapshot = Map.of();
    private Map<PartitionId, Long> origins = Map.of();

    synchronized Map<PartitionId, Long> snapshot() {
        if (snapshot == null) {
            snapshot = Map.copyOf(positions);
        }
        return snapshot;
    }

    /** 0 in a partition that the checkpoint does not have yet. */
    synchronized long of(PartitionId partition) {
        return positions.getOrDefault(partition, 0L);
    }

    synchronized long origin(PartitionId partition) {
        return origins.getOrDefault(partition, 0L);
    }

    synchronized void move(PartitionId partition, long position) {
        positions.put(partition, position);
        snapshot = null;
    }

    synchronized void replace(Map<PartitionId, Long> newOrigins, Map<PartitionId, Long> newPositions) {
        origins = newOrigins;
        positions.clear();
        positions.putAll(newPositions);
        snapshot = null;
    }
}
