/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** How far a member of a group may commit by itself: up to its position, in the partitions where no record waits for the program's confirmation. */
final class GroupProgress {
    private final SortedMap<TopicPartition, Long> uncommitted = new TreeMap<>();

    /** The offset after the last delivered record, until the program has confirmed that record. */
    private final Map<TopicPartition, Long> unconfirmed = new HashMap<>();

    private boolean mayWarn = true;

    void moved(TopicPartition partition, long next) {
        uncommitted.put(partition, next);
    }

    void awaitConfirmation(TopicPartition partition, long next) {
        unconfirmed.put(partition, next);
    }

    void confirmed(Positions processed) {
        mayWarn = false;
        processed.offsets().forEach((partition, next) -> {
            unconfirmed.computeIfPresent(partition, (_, awaited) -> awaited > next ? awaited : null);
            uncommitted.computeIfPresent(partition, (_, position) -> position > next ? position : null);
        });
    }

    /** One for each partition, so that a partition that has passed to another member does not spoil the commits of the others. */
    List<Positions> takeCommits() {
        List<Positions> commits = uncommitted.entrySet().stream()
                .filter(position -> !unconfirmed.containsKey(position.getKey()))
                .map(position -> Positions.of(Map.ofEntries(position)))
                .toList();
        uncommitted.keySet().retainAll(unconfirmed.keySet());
        return commits;
    }

    void keepOnly(Set<TopicPartition> partitions) {
        uncommitted.keySet().retainAll(partitions);
        unconfirmed.keySet().retainAll(partitions);
    }

    /** Whether the program has received records, has never confirmed one, and has not been warned. */
    boolean isNeglected() {
        return mayWarn && !unconfirmed.isEmpty();
    }

    void warned() {
        mayWarn = false;
    }
}
