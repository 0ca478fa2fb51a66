/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core;

import io.sluice.actors.group.ClusterView;
import io.sluice.actors.group.GroupRequest.DeleteOffsets;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupResponse.Committed;
import io.sluice.actors.group.GroupResponse.CommittedOffset;
import io.sluice.actors.group.GroupSettings;
import io.sluice.actors.group.GroupState;
import io.sluice.actors.group.record.GroupEvent.GroupRemoved;
import io.sluice.actors.group.record.GroupEvent.OffsetRemoved;
import io.sluice.log.ErrorCode;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Offsets and groups go: by request, with their topic, or because nobody has used them for {@code offsets.retention.minutes}. */
final class OffsetRemovals {
    private static final Logger log = LoggerFactory.getLogger(OffsetRemovals.class);
    private final ShardContext context;
    private final Supplier<ClusterView> cluster;

    OffsetRemovals(ShardContext context, Supplier<ClusterView> cluster) {
        this.context = context;
        this.cluster = cluster;
    }

    /** OffsetDelete. Consumers whose subscriptions can't be read may be subscribed to anything. */
    Committed delete(Group group, DeleteOffsets request) {
        boolean empty = !group.hasMembers();
        if (!empty && group.epochGroup() == null && !Subscription.PROTOCOL_TYPE.equals(group.protocolType)) {
            return request.failed(ErrorCode.NON_EMPTY_GROUP);
        }
        Set<String> subscribed = empty ? Set.of() : subscribedTopics(group);
        Map<PartitionKey, ErrorCode> outcome = new LinkedHashMap<>();
        for (PartitionKey partition : request.partitions()) {
            if (subscribed == null || subscribed.contains(partition.topic())) {
                outcome.put(partition, ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC);
            } else {
                remove(group, partition);
                outcome.put(partition, ErrorCode.NONE);
            }
        }
        return new Committed(ErrorCode.NONE, outcome);
    }

    /** DeleteGroups. {@code NONE} if the group is to be forgotten. */
    ErrorCode deleteGroup(Group group) {
        if (group.hasMembers()) {
            return ErrorCode.NON_EMPTY_GROUP;
        }
        for (PartitionKey partition : group.offsets.partitions()) {
            remove(group, partition);
        }
        removeGroup(group);
        return ErrorCode.NONE;
    }

    /** The log is to forget the group itself. */
    void removeGroup(Group group) {
        if (group.persisted) {
            context.outbox().emit(new GroupRemoved(group.id));
        }
        log.info("Group deleted group={} generation={}", group.id, group.generation);
    }

    void topicsDeleted(Group group, Set<String> topics) {
        removeIf(group, partition -> topics.contains(partition.topic()));
    }

    /** Removes what has expired. Of a group with members only what they are not subscribed to can; nothing while that is not known. */
    void expire(Group group, long nowMs) {
        Set<String> subscribed;
        if (group.id.startsWith(GroupSettings.PERMANENT_GROUPS)) {
            return;
        } else if (!group.hasMembers()) {
            subscribed = Set.of();
        } else if (group.is(GroupState.STABLE) || group.epochGroup() != null) {
            subscribed = subscribedTopics(group);
        } else {
            return;
        }
        if (subscribed == null) {
            return;
        }
        int expired = removeIf(
                group,
                partition -> !subscribed.contains(partition.topic())
                        && !group.offsets.isPending(partition)
                        && isExpired(group, partition, nowMs));
        if (expired > 0) {
            context.metrics().expiredOffsets().add(expired);
            log.info("Offsets expired group={} offsets={}", group.id, expired);
        }
    }

    private boolean isExpired(Group group, PartitionKey partition, long nowMs) {
        CommittedOffset offset = group.offsets.committed().get(partition);
        return expiryMs(group, offset) <= nowMs
                && (offset.expireTimeMs() != -1 || !cluster.get().keepsOffset(partition, offset.offset()));
    }

    /**
     * Counted from the commit, or, in a group that had members, from when it became empty. (Offsets stay while somebody might come
     * back to them, KIP-211.)
     */
    private long expiryMs(Group group, CommittedOffset offset) {
        if (offset.expireTimeMs() != -1) {
            return offset.expireTimeMs();
        }
        long lastUsedMs = offset.commitTimeMs();
        if (!group.hasMembers() && group.epochGroup() != null) {
            lastUsedMs = Math.max(lastUsedMs, group.epochGroup().emptySinceMs());
        } else if (!group.hasMembers() && !group.protocolType.isEmpty()) {
            lastUsedMs = Math.max(lastUsedMs, group.stateTimeMs);
        }
        return lastUsedMs + context.settings().offsetsRetentionMs();
    }

    /** What the members consume; null if that can't be known. */
    static Set<String> subscribedTopics(Group group) {
        if (group.epochGroup() != null) {
            return group.epochGroup().subscribedTopics();
        }
        if (!Subscription.PROTOCOL_TYPE.equals(group.protocolType)) {
            return null;
        }
        Set<String> all = new HashSet<>();
        for (Member member : group.members()) {
            for (var offered : member.protocols) {
                Set<String> topics = Subscription.topics(offered.metadata());
                if (topics == null) {
                    return null;
                }
                all.addAll(topics);
            }
        }
        return all;
    }

    private int removeIf(Group group, Predicate<PartitionKey> condition) {
        int removed = 0;
        for (PartitionKey partition : group.offsets.partitions()) {
            if (condition.test(partition)) {
                remove(group, partition);
                removed++;
            }
        }
        return removed;
    }

    private void remove(Group group, PartitionKey partition) {
        if (group.offsets.remove(partition)) {
            context.outbox().emit(new OffsetRemoved(group.id, partition));
        }
    }
}
