/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.ConsumerProtocol;
import io.sluice.actors.group.ConsumerProtocol.Subscribed;
import io.sluice.actors.group.EpochSettings.MigrationPolicy;
import io.sluice.actors.group.GroupRequest.Heartbeat;
import io.sluice.actors.group.GroupRequest.Join;
import io.sluice.actors.group.GroupRequest.Leave;
import io.sluice.actors.group.GroupRequest.Leaver;
import io.sluice.actors.group.GroupRequest.Protocol;
import io.sluice.actors.group.GroupRequest.Sync;
import io.sluice.actors.group.GroupResponse.Joined;
import io.sluice.actors.group.GroupResponse.Left;
import io.sluice.actors.group.GroupResponse.LeftMember;
import io.sluice.actors.group.GroupResponse.Outcome;
import io.sluice.actors.group.GroupResponse.Synced;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.record.GroupPart.Profile;
import io.sluice.actors.group.record.GroupPart.Progress;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Serves members that use the classic protocol in a consumer group. Each rebalances alone: its generation is its member epoch, and it is never the leader, so it
 * takes its assignment from the coordinator.
 */
final class ClassicMembers {
    private final EpochContext context;
    private final Members members;
    private final Downgrade downgrade;

    ClassicMembers(EpochContext context, Members members, Downgrade downgrade) {
        this.context = context;
        this.members = members;
        this.downgrade = downgrade;
    }

    Joined join(EpochGroup group, Join join, long nowMs) {
        if (context.settings().migration() == MigrationPolicy.DISABLED) {
            // The group could never get back to one protocol.
            throw new Refusal(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        }
        boolean first = join.memberId().isEmpty();
        EpochMember member = joiner(group, join);
        Subscribed subscribed = subscription(group, member, join);
        Profile profile = ClassicFormat.profile(join, subscribed);
        String memberId = first ? context.uniqueIds().get() : join.memberId();
        HeartbeatChecks.checkId(memberId, "MemberId");
        PartitionSet owned = ClassicFormat.byId(subscribed.owned(), context.cluster());
        boolean isNew = member == null;
        if (isNew) {
            members.requireRoom(group.type, group.size());
            if (first && join.instanceId() == null && join.memberIdRequired()) {
                return Joined.refused(ErrorCode.MEMBER_ID_REQUIRED, memberId);
            } else if (!first && !owned.isEmpty()) {
                // It was removed, and must learn that it has lost its partitions.
                throw Refusal.unknownMember(group.id, memberId);
            }
            member = members.add(group, memberId, profile, nowMs);
        } else {
            members.requireRoom(member, profile);
            if (first) {
                group.rename(member, memberId);
            }
        }
        members.update(group, member, profile, isNew, nowMs);
        members.reconcile(group, member, member.epoch(), first ? PartitionSet.EMPTY : owned, nowMs);
        members.renewSession(group, member, nowMs);
        members.startRebalanceTimer(member, nowMs);
        return new Joined(
                ErrorCode.NONE,
                member.epoch(),
                ConsumerProtocol.TYPE,
                join.protocols().get(0).name(),
                "",
                false,
                memberId,
                List.of());
    }

    Synced sync(EpochGroup group, Sync sync, long nowMs) {
        EpochMember member = require(group, sync.memberId(), sync.instanceId(), sync.generation());
        String protocol = Objects.requireNonNullElse(
                sync.protocolName(), member.profile.classic().protocols().get(0).name());
        if ((sync.protocolType() != null && !sync.protocolType().equals(ConsumerProtocol.TYPE))
                || !offers(member, protocol)) {
            throw new Refusal(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        }
        context.deadlines().cancel(member.rebalance);
        members.renewSession(group, member, nowMs);
        Synced synced =
                new Synced(ErrorCode.NONE, ConsumerProtocol.TYPE, protocol, ClassicFormat.assignment(group, member));
        downgrade.ifPossible(group, nowMs);
        return synced;
    }

    Outcome heartbeat(EpochGroup group, Heartbeat heartbeat, long nowMs) {
        EpochMember member = require(group, heartbeat.memberId(), heartbeat.instanceId(), heartbeat.generation());
        members.renewSession(group, member, nowMs);
        boolean waits = member.epoch() == group.targetEpoch()
                && member.current.progress() == Progress.UNRELEASED
                && Reconciler.waitsForOthers(group, member);
        if (waits || member.hasReached(group.targetEpoch())) {
            return new Outcome(ErrorCode.NONE);
        }
        if (!member.rebalance.isSet()) {
            members.startRebalanceTimer(member, nowMs);
        }
        return new Outcome(ErrorCode.REBALANCE_IN_PROGRESS);
    }

    /** Administrators also remove members of the consumer protocol with this request. */
    Left leave(EpochGroup group, Leave leave, long nowMs) {
        Set<EpochMember> leaving = new LinkedHashSet<>();
        List<LeftMember> outcomes = new ArrayList<>();
        for (Leaver leaver : leave.members()) {
            EpochMember holder = group.memberOfInstance(leaver.instanceId());
            ErrorCode error = ErrorCode.NONE;
            try {
                leaving.add(
                        holder != null && leaver.memberId().isEmpty()
                                ? holder
                                : group.require(leaver.memberId(), leaver.instanceId()));
            } catch (Refusal refusal) {
                error = refusal.error;
            }
            outcomes.add(new LeftMember(leaver.memberId(), leaver.instanceId(), error));
        }
        if (!leaving.isEmpty()) {
            members.remove(group, leaving, "LeaveGroup", nowMs);
        }
        return new Left(ErrorCode.NONE, outcomes);
    }

    /** The member that joins again or is replaced; null for a new one. */
    private static EpochMember joiner(EpochGroup group, Join join) {
        if (join.memberId().isEmpty()) {
            return group.memberOfInstance(join.instanceId());
        }
        EpochMember member = join.instanceId() == null
                ? group.member(join.memberId())
                : group.require(join.memberId(), join.instanceId());
        if (member != null
                && (!member.isClassic() || !Objects.equals(member.profile.instanceId(), join.instanceId()))) {
            throw Refusal.unknownMember(group.id, join.memberId());
        }
        return member;
    }

    /** The classic members must have a protocol in common, or the group could not be converted back. */
    private static Subscribed subscription(EpochGroup group, EpochMember member, Join join) {
        boolean counted = member != null && member.isClassic();
        int others = group.subscriptions.classicMembers() - (counted ? 1 : 0);
        Set<String> own = counted
                ? member.profile.classic().protocols().stream()
                        .map(Protocol::name)
                        .collect(Collectors.toSet())
                : Set.of();
        boolean compatible = join.protocols().stream()
                .map(Protocol::name)
                .anyMatch(name -> group.subscriptions.supporters(name) - (own.contains(name) ? 1 : 0) == others);
        if (group.type != GroupType.CONSUMER || !join.protocolType().equals(ConsumerProtocol.TYPE) || !compatible) {
            throw new Refusal(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        }
        try {
            return ClassicFormat.subscribed(join.protocols());
        } catch (IllegalArgumentException malformed) {
            throw new Refusal(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        }
    }

    private static boolean offers(EpochMember member, String protocol) {
        return member.profile.classic().protocols().stream()
                .anyMatch(offered -> offered.name().equals(protocol));
    }

    private static EpochMember require(EpochGroup group, String memberId, String instanceId, int generation) {
        EpochMember member = group.require(memberId, instanceId);
        if (!member.isClassic()) {
            throw Refusal.unknownMember(group.id, memberId);
        } else if (generation != member.epoch()) {
            throw new Refusal(ErrorCode.ILLEGAL_GENERATION);
        }
        return member;
    }
}
