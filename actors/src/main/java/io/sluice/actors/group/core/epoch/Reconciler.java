/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.record.GroupPart.Current;
import io.sluice.actors.group.record.GroupPart.Progress;
import io.sluice.actors.group.streams.TaskTopics;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiPredicate;

/**
 * Moves one member towards its target. In a consumer group, a partition is given only when nobody owns it, and it is owned until its member confirms the
 * revocation or is removed. Therefore no partition has two readers.
 *
 * <pre>
 *  it still reads partitions outside its target    UNREVOKED    keeps its epoch       is told what it may keep
 *  else, others own part of its target             UNRELEASED   the target's epoch    gets what is free
 *  else                                            STABLE       the target's epoch    gets its target
 * </pre>
 */
final class Reconciler {
    private Reconciler() {}

    /**
     * The member's next state, which may be equal to its current one.
     *
     * @param knownEpoch the last epoch that the member is known to have received
     * @param owned what it reports to read; null if it did not say
     */
    static Current next(EpochGroup group, EpochMember member, int knownEpoch, PartitionSet owned) {
        Current now = member.current;
        int epoch = now.epoch();
        if (now.progress() == Progress.UNREVOKED) {
            if (mayRead(RoleChanges.withPromotions(group, owned, now.assigned()), now.revoking())) {
                return now;
            }
            epoch = Math.min(epoch + 1, group.targetEpoch());
        }
        PartitionSet wanted = wanted(group, member);
        if (group.type == GroupType.SHARE) {
            return new Current(
                    group.targetEpoch(),
                    previous(now, group.targetEpoch(), knownEpoch),
                    Progress.STABLE,
                    wanted,
                    PartitionSet.EMPTY,
                    Map.of());
        }
        PartitionSet toPromote = RoleChanges.standbysOf(group, wanted, now.assigned());
        PartitionSet revoke = now.assigned().minus(wanted).minus(toPromote);
        PartitionSet kept = now.assigned().minus(revoke).plus(RoleChanges.standbysOf(group, revoke, wanted));
        if (mayRead(RoleChanges.withPromotions(group, owned, kept), revoke)) {
            return new Current(
                    epoch,
                    previous(now, epoch, knownEpoch),
                    Progress.UNREVOKED,
                    kept,
                    revoke,
                    since(kept.plus(revoke), now, epoch));
        }
        PartitionSet awaited = ownedByOthers(group, member, wanted);
        PartitionSet assigned = wanted.minus(awaited).plus(RoleChanges.standbysOf(group, awaited, toPromote));
        epoch = awaitsFirstTarget(group, member) ? Targets.EMPTY_EPOCH : group.targetEpoch();
        return new Current(
                epoch,
                previous(now, epoch, knownEpoch),
                awaited.isEmpty() ? Progress.STABLE : Progress.UNRELEASED,
                assigned,
                PartitionSet.EMPTY,
                since(assigned, now, epoch));
    }

    static boolean waitsForOthers(EpochGroup group, EpochMember member) {
        return !ownedByOthers(group, member, wanted(group, member)).isEmpty();
    }

    /** The state of a static member whose process has stopped reading. Its assigned partitions stay reserved. */
    static Current restart(PartitionSet assigned, int epoch) {
        return new Current(epoch, 0, Progress.STABLE, assigned, PartitionSet.EMPTY, since(assigned, Current.NONE, 0));
    }

    /** The partitions keep the epochs that they have in {@code before}; new ones get {@code epoch}. */
    static Map<UUID, Map<Integer, Integer>> since(PartitionSet partitions, Current before, int epoch) {
        Map<UUID, Map<Integer, Integer>> since = new HashMap<>();
        partitions.forEach((topicId, partition) -> since.computeIfAbsent(topicId, id -> new HashMap<>())
                .put(partition, before.since(topicId, partition, epoch)));
        since.replaceAll((topicId, epochs) -> Map.copyOf(epochs));
        return Map.copyOf(since);
    }

    /** A consumer that rejoins may have owned partitions in the epoch of the present target. With that epoch, its late commits would be accepted. */
    private static boolean awaitsFirstTarget(EpochGroup group, EpochMember member) {
        return group.type == GroupType.CONSUMER
                && !member.isClassic()
                && member.epoch() <= Targets.EMPTY_EPOCH
                && member.target.isEmpty()
                && group.targetEpoch() < group.epoch();
    }

    /** The target may be older than the subscription. */
    private static PartitionSet wanted(EpochGroup group, EpochMember member) {
        return member.target.filter((topicId, partition) -> group.subscribes(member, topicId));
    }

    private static PartitionSet ownedByOthers(EpochGroup group, EpochMember member, PartitionSet wanted) {
        PartitionSet own = member.current.owned();
        return wanted.minus(own)
                .filter(group.streams == null ? group.owners::isOwned : heldByOthers(group, member.processId(), own));
    }

    /** A task is active only once. The threads of a process share their state folder, so only one of them can hold a task, in whatever role. */
    private static BiPredicate<UUID, Integer> heldByOthers(EpochGroup group, String processId, PartitionSet own) {
        return (role, partition) -> {
            UUID otherRole = TaskTopics.otherRole(role);
            return (TaskTopics.isActive(role) && group.owners.isOwned(role, partition))
                    || group.streams.isHeldBy(processId, role, partition)
                    || (group.streams.isHeldBy(processId, otherRole, partition) && !own.contains(otherRole, partition));
        };
    }

    private static boolean mayRead(PartitionSet owned, PartitionSet partitions) {
        return !partitions.isEmpty() && (owned == null || partitions.overlaps(owned));
    }

    /** Remembering the epoch that the member knows lets it lose any number of responses in a row. */
    private static int previous(Current now, int nextEpoch, int knownEpoch) {
        return nextEpoch == now.epoch() ? now.previousEpoch() : knownEpoch;
    }
}
