/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/** An immutable set of partitions, such as the assignment of a member. */
public final class PartitionSet {
    public static final PartitionSet EMPTY = new PartitionSet(new TreeMap<>());

    private final Map<UUID, List<Integer>> byTopic;

    private PartitionSet(SortedMap<UUID, List<Integer>> byTopic) {
        this.byTopic = Collections.unmodifiableMap(byTopic);
    }

    public static PartitionSet of(Map<UUID, ? extends Collection<Integer>> partitions) {
        Builder builder = new Builder();
        partitions.forEach(builder::addAll);
        return builder.build();
    }

    /** The partitions by topic id. Both are sorted, and no list is empty. */
    public Map<UUID, List<Integer>> byTopic() {
        return byTopic;
    }

    public List<Integer> partitions(UUID topicId) {
        return byTopic.getOrDefault(topicId, List.of());
    }

    public boolean isEmpty() {
        return byTopic.isEmpty();
    }

    public int size() {
        int size = 0;
        for (List<Integer> partitions : byTopic.values()) {
            size += partitions.size();
        }
        return size;
    }

    public boolean contains(UUID topicId, int partition) {
        return Collections.binarySearch(partitions(topicId), partition) >= 0;
    }

    public boolean overlaps(PartitionSet other) {
        return !filter(other::contains).isEmpty();
    }

    public void forEach(BiConsumer<UUID, Integer> action) {
        byTopic.forEach((topicId, partitions) -> partitions.forEach(partition -> action.accept(topicId, partition)));
    }

    public PartitionSet filter(BiPredicate<UUID, Integer> condition) {
        Builder kept = new Builder();
        forEach((topicId, partition) -> {
            if (condition.test(topicId, partition)) {
                kept.add(topicId, partition);
            }
        });
        return kept.build();
    }

    public PartitionSet minus(PartitionSet other) {
        return other.isEmpty() ? this : filter((topicId, partition) -> !other.contains(topicId, partition));
    }

    public PartitionSet plus(PartitionSet other) {
        if (other.isEmpty()) {
            return this;
        }
        Builder both = new Builder();
        byTopic.forEach(both::addAll);
        other.byTopic.forEach(both::addAll);
        return both.build();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PartitionSet set && byTopic.equals(set.byTopic);
    }

    @Override
    public int hashCode() {
        return byTopic.hashCode();
    }

    @Override
    public String toString() {
        return byTopic.toString();
    }

    /** Collects partitions in any order, and ignores duplicates. */
    public static final class Builder {
        private final Map<UUID, Set<Integer>> byTopic = new TreeMap<>();

        public void add(UUID topicId, int partition) {
            byTopic.computeIfAbsent(topicId, id -> new TreeSet<>()).add(partition);
        }

        public void addAll(UUID topicId, Collection<Integer> partitions) {
            partitions.forEach(partition -> add(topicId, partition));
        }

        public PartitionSet build() {
            if (byTopic.isEmpty()) {
                return EMPTY;
            }
            SortedMap<UUID, List<Integer>> sorted = new TreeMap<>();
            byTopic.forEach((topicId, partitions) -> sorted.put(topicId, List.copyOf(partitions)));
            return new PartitionSet(sorted);
        }
    }
}
