/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.group;

import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.node.lag.Backlogs;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Tells a coordinator, without making it wait, whether a committed offset still has its record. A log start only rises,
 * so an outdated answer keeps an offset longer. Thread-safe.
 */
final class LogStarts {
    private final Supplier<Backlogs> backlogs;
    private final Map<ReplicaKey, Long> starts = new ConcurrentHashMap<>();
    private final Set<ReplicaKey> asked = ConcurrentHashMap.newKeySet();

    LogStarts(Supplier<Backlogs> backlogs) {
        this.backlogs = backlogs;
    }

    /** Also asks the leader, for the next call. */
    boolean has(UUID topicId, PartitionKey partition, long offset) {
        ReplicaKey key = new ReplicaKey(topicId, partition.partition());
        if (offset < starts.getOrDefault(key, 0L)) {
            return false;
        } else if (asked.add(key)) {
            var unused = backlogs.get()
                    .endsSoFar(partition.topic(), partition.partition())
                    .whenComplete((ends, failure) -> {
                        if (ends != null) {
                            starts.put(key, ends.start());
                        }
                        asked.remove(key);
                    });
        }
        return true;
    }

    /** Some of the topics may be gone. */
    void forget() {
        starts.clear();
    }
}
