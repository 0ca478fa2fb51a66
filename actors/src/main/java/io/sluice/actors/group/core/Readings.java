/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core;

import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupSettings;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.Reading;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the groups for which the default retention waits: those with members, those of queries, sinks and mirrors, and queues. */
final class Readings {
    private Readings() {}

    /** Of the other groups than queues, only the slowest is named for each partition. */
    static List<Reading> of(Collection<Group> groups, Map<PartitionKey, UUID> partitions, Predicate<String> isOfSink) {
        List<Reading> queues = new ArrayList<>();
        Map<PartitionKey, Reading> slowest = new HashMap<>();
        for (Group group : groups) {
            boolean isQueue = group.epochGroup() != null && group.epochGroup().type() == GroupType.SHARE;
            Set<String> topics =
                    isQueue ? Set.of() : topics(group, GroupSettings.isOfEngine(group.id) || isOfSink.test(group.id));
            partitions.forEach((partition, topicId) -> {
                if (isQueue && group.epochGroup().hasDeliveryState(topicId, partition.partition())) {
                    queues.add(new Reading(group.id, true, partition, 0));
                } else if (topics.contains(partition.topic())) {
                    var committed = group.offsets.committed().get(partition);
                    Reading reading =
                            new Reading(group.id, false, partition, committed == null ? 0 : committed.offset());
                    slowest.merge(partition, reading, (one, other) -> one.offset() <= other.offset() ? one : other);
                }
            });
        }
        return Stream.concat(queues.stream(), slowest.values().stream()).toList();
    }

    /** Queries, mirrors and stopped sinks have no members, so their offsets tell their topics. */
    private static Set<String> topics(Group group, boolean isOfEngine) {
        Set<String> subscribed = group.hasMembers() ? OffsetRemovals.subscribedTopics(group) : Set.of();
        if (subscribed != null && !isOfEngine) {
            return subscribed;
        }
        Set<String> topics = new HashSet<>(subscribed == null ? Set.of() : subscribed);
        group.offsets.committed().keySet().forEach(partition -> topics.add(partition.topic()));
        return topics;
    }
}
