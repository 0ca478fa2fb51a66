/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.group.ClusterView.Topic;
import io.sluice.actors.group.GroupRequest.Commit;
import io.sluice.actors.group.GroupRequest.FetchOffsets;
import io.sluice.actors.group.GroupRequest.NewOffset;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupRequest.TransactionalCommit;
import io.sluice.actors.group.GroupType;
import io.sluice.log.ErrorCode;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/**
 * Decides who may commit and fetch the offsets of a consumer or streams group. A request often crosses the heartbeat that raises its member's epoch, so an older epoch is
 * accepted for partitions that the member has owned since then (KIP-1251).
 */
public final class OffsetFencing {
    private OffsetFencing() {}

    public static ErrorCode check(EpochGroup group, Commit commit) {
        EpochMember member = group.member(commit.memberId());
        // Only the versions that can report a missing group also know member epochs.
        if (group.type != GroupType.SHARE
                && member != null
                && !member.isClassic()
                && !commit.missingGroupIsNotFound()) {
            return ErrorCode.UNSUPPORTED_VERSION;
        }
        return check(
                group, member, commit.generation(), keys(commit.offsets()), commit.generation() < 0 && group.isEmpty());
    }

    public static ErrorCode check(EpochGroup group, TransactionalCommit commit) {
        boolean anonymous = commit.memberId().isEmpty() && commit.instanceId() == null;
        ErrorCode error = check(
                group,
                group.member(commit.memberId()),
                commit.generation(),
                keys(commit.offsets()),
                commit.generation() < 0 && (anonymous || group.isEmpty()));
        // Producers do not know STALE_MEMBER_EPOCH.
        return error == ErrorCode.STALE_MEMBER_EPOCH ? ErrorCode.ILLEGAL_GENERATION : error;
    }

    public static ErrorCode check(EpochGroup group, FetchOffsets fetch) {
        if (fetch.memberEpoch() < 0
                && (fetch.memberId() == null || fetch.memberId().isEmpty())) {
            return ErrorCode.NONE;
        }
        EpochMember member = group.member(fetch.memberId());
        if (group.streams != null && member != null && member.epoch() == fetch.memberEpoch()) {
            return ErrorCode.NONE;
        }
        return check(group, member, fetch.memberEpoch(), fetch.partitions(), false);
    }

    private static ErrorCode check(
            EpochGroup group,
            EpochMember member,
            int epoch,
            Collection<PartitionKey> partitions,
            boolean withoutMember) {
        if (group.type == GroupType.SHARE) {
            return ErrorCode.GROUP_ID_NOT_FOUND;
        } else if (withoutMember) {
            return ErrorCode.NONE;
        } else if (member == null) {
            return ErrorCode.UNKNOWN_MEMBER_ID;
        } else if (isCurrent(group, member, epoch)
                || (epoch <= member.epoch()
                        && !member.isClassic()
                        && partitions != null
                        && ownsSince(group, member, epoch, partitions))) {
            return ErrorCode.NONE;
        }
        return member.isClassic() ? ErrorCode.ILLEGAL_GENERATION : ErrorCode.STALE_MEMBER_EPOCH;
    }

    /** A stream thread that rejoins before the next target gets its old epoch again, without its old tasks. That target may give them to others. */
    private static boolean isCurrent(EpochGroup group, EpochMember member, int epoch) {
        return epoch == member.epoch() && (group.streams == null || epoch == group.targetEpoch());
    }

    private static boolean ownsSince(
            EpochGroup group, EpochMember member, int epoch, Collection<PartitionKey> partitions) {
        return partitions.stream()
                .allMatch(key -> assignedAs(group, key.topic()).stream()
                        .anyMatch(id -> member.current.since(id, key.partition(), Integer.MAX_VALUE) <= epoch));
    }

    /** In a streams group, a partition belongs to the active task that reads it. */
    private static List<UUID> assignedAs(EpochGroup group, String topic) {
        return group.streams == null
                ? group.cluster().topic(topic).map(Topic::id).stream().toList()
                : group.streams.plan().readersOf(topic);
    }

    private static List<PartitionKey> keys(List<NewOffset> offsets) {
        return offsets.stream().map(NewOffset::key).toList();
    }
}
