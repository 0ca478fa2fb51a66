/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core;

import io.sluice.actors.coordinator.EventFormat;
import io.sluice.actors.group.GroupRequest.Commit;
import io.sluice.actors.group.GroupRequest.NewOffset;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupRequest.TransactionalCommit;
import io.sluice.actors.group.GroupResponse.Committed;
import io.sluice.actors.group.GroupResponse.CommittedOffset;
import io.sluice.actors.group.GroupState;
import io.sluice.actors.group.core.epoch.OffsetFencing;
import io.sluice.actors.group.record.GroupEvent.OffsetCommitted;
import io.sluice.actors.group.record.GroupEvent.OffsetPending;
import io.sluice.log.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * OffsetCommit and TxnOffsetCommit. A member must be of the current generation. Others may commit while the group has no members, or in a
 * transaction, because producers from before KIP-447 cannot name a member.
 */
final class CommitHandler {
    private final ShardContext context;
    private final Rebalance rebalance;

    CommitHandler(ShardContext context, Rebalance rebalance) {
        this.context = context;
        this.rebalance = rebalance;
    }

    Committed handle(Group group, Commit commit, long nowMs) {
        ErrorCode error = check(group, commit);
        if (error != ErrorCode.NONE) {
            return commit.failed(error);
        }
        Member member = group.member(commit.memberId());
        if (member != null) {
            // who commits is alive
            rebalance.beginSession(member, nowMs);
        }
        Map<PartitionKey, ErrorCode> partitions = new LinkedHashMap<>();
        for (NewOffset offset : commit.offsets()) {
            partitions.put(offset.key(), store(group, commit, offset, nowMs));
        }
        return new Committed(ErrorCode.NONE, partitions);
    }

    /** The transaction must be enrolled. This is no sign of life from the member, because a producer sends it. */
    Committed handle(Group group, TransactionalCommit commit, long nowMs) {
        ErrorCode error = check(group, commit);
        if (error != ErrorCode.NONE) {
            return commit.failed(error);
        }
        Map<PartitionKey, ErrorCode> partitions = new LinkedHashMap<>();
        EventFormat.Producer producer = commit.producer();
        for (NewOffset offset : commit.offsets()) {
            partitions.put(offset.key(), storePending(group, producer, offset, nowMs));
        }
        return new Committed(ErrorCode.NONE, partitions);
    }

    private static ErrorCode check(Group group, TransactionalCommit commit) {
        if (group.epochGroup() != null) {
            return OffsetFencing.check(group.epochGroup(), commit);
        }
        boolean anonymous = commit.memberId().isEmpty() && commit.instanceId() == null;
        return commit.generation() < 0 && (anonymous || group.is(GroupState.EMPTY))
                ? ErrorCode.NONE
                : Membership.check(group, commit.memberId(), commit.instanceId(), commit.generation());
    }

    private static ErrorCode check(Group group, Commit commit) {
        if (group.epochGroup() != null) {
            return OffsetFencing.check(group.epochGroup(), commit);
        }
        boolean asMember = commit.generation() >= 0 || !commit.memberId().isEmpty() || commit.instanceId() != null;
        if (commit.generation() < 0 && group.is(GroupState.EMPTY)) {
            return ErrorCode.NONE;
        } else if (!asMember) {
            return ErrorCode.UNKNOWN_MEMBER_ID;
        }
        ErrorCode error = Membership.check(group, commit.memberId(), commit.instanceId(), commit.generation());
        if (error == ErrorCode.NONE && group.is(GroupState.COMPLETING_REBALANCE)) {
            // it has the new generation but not what it may commit in it
            return ErrorCode.REBALANCE_IN_PROGRESS;
        }
        return error;
    }

    private ErrorCode store(Group group, Commit commit, NewOffset offset, long nowMs) {
        PartitionKey partition = offset.key();
        CommittedOffset committed =
                stamped(offset, nowMs, commit.retentionTimeMs() < 0 ? -1 : nowMs + commit.retentionTimeMs());
        ErrorCode error = checkLimits(committed, group.offsets.committed().containsKey(partition));
        if (error == ErrorCode.NONE) {
            group.offsets.put(partition, committed);
            context.outbox().emit(new OffsetCommitted(group.id, partition, committed));
            context.metrics().committedOffsets().increment();
        }
        return error;
    }

    private ErrorCode storePending(Group group, EventFormat.Producer producer, NewOffset offset, long nowMs) {
        PartitionKey partition = offset.key();
        CommittedOffset pending = stamped(offset, nowMs, -1);
        // Running applications continue when memory is full: a known partition may always have one pending offset.
        boolean known = group.offsets.isPending(partition)
                ? group.offsets.isPending(partition, producer.id())
                : group.offsets.committed().containsKey(partition);
        ErrorCode error = checkLimits(pending, known);
        if (error == ErrorCode.NONE) {
            group.offsets.putPending(partition, producer.id(), pending);
            context.outbox().emit(new OffsetPending(producer, new OffsetCommitted(group.id, partition, pending)));
        }
        return error;
    }

    private static CommittedOffset stamped(NewOffset offset, long nowMs, long expireTimeMs) {
        String metadata = offset.metadata() == null ? "" : offset.metadata();
        return new CommittedOffset(
                offset.offset(), offset.leaderEpoch(), metadata, nowMs, expireTimeMs, offset.topicId());
    }

    private ErrorCode checkLimits(CommittedOffset offset, boolean known) {
        if (isLongerThan(offset.metadata(), context.settings().offsetMetadataMaxBytes())) {
            return ErrorCode.OFFSET_METADATA_TOO_LARGE;
        }
        if (!known && context.isFull()) {
            context.metrics().refusedForMemory().increment();
            return ErrorCode.POLICY_VIOLATION;
        }
        return ErrorCode.NONE;
    }

    private static boolean isLongerThan(String metadata, int maxBytes) {
        return metadata.length() > maxBytes
                || (metadata.length() > maxBytes / 3 && metadata.getBytes(StandardCharsets.UTF_8).length > maxBytes);
    }
}
