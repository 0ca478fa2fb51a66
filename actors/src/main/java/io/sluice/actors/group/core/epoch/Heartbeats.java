/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupResponse.Assigned;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.record.GroupPart.Current;
import io.sluice.actors.group.record.GroupPart.Profile;
import io.sluice.actors.group.record.GroupPart.Progress;
import io.sluice.log.ErrorCode;
import java.util.Objects;

/** ConsumerGroupHeartbeat and ShareGroupHeartbeat. A heartbeat that changes nothing only renews the session. */
final class Heartbeats {
    /** A member that waits for something is told to return after this time. */
    private static final int HURRIED_INTERVAL_MS = 500;

    /** The interval grows if the waiting members of a group would send more heartbeats than this. */
    private static final int HURRIED_PER_MS = 2;

    private final EpochContext context;
    private final Directory directory;
    private final Members members;
    private final Upgrade upgrade;

    Heartbeats(EpochContext context, Directory directory, Members members, Upgrade upgrade) {
        this.context = context;
        this.directory = directory;
        this.members = members;
        this.upgrade = upgrade;
    }

    Assigned handle(EpochHeartbeat request, long nowMs) {
        EpochGroup group = directory.find(request.groupId());
        HeartbeatChecks.check(request, group, context);
        if (request.memberEpoch() < EpochHeartbeat.JOIN) {
            return leave(directory.require(request.groupId(), request.type()), request, nowMs);
        } else if (group != null && group.type != request.type()) {
            throw Refusal.wrongType(group.id, request.type());
        } else if (request.memberEpoch() == EpochHeartbeat.JOIN) {
            return join(group == null ? upgrade.groupFor(request, nowMs) : group, request, nowMs);
        } else if (group == null) {
            // GROUP_ID_NOT_FOUND would be fatal for the client. After this error it joins again.
            throw Refusal.unknownMember(request.groupId(), request.memberId());
        }
        EpochMember member = group.require(request.memberId(), request.instanceId());
        checkEpoch(group, member, request.memberEpoch(), request.owned());
        Profile profile = member.profile;
        if (changesProfile(request)) {
            profile = merge(profile, request);
            members.requireRoom(member, profile);
        }
        return proceed(group, member, profile, false, request, nowMs);
    }

    private Assigned join(EpochGroup group, EpochHeartbeat request, long nowMs) {
        if (group.waitingAdmin != null) {
            throw new Refusal(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, "The offsets of the group are being changed.");
        }
        String memberId = request.memberId().isEmpty() ? context.uniqueIds().get() : request.memberId();
        Profile profile = merge(Profile.NONE, request);
        EpochMember member = returning(group, memberId, request.instanceId());
        if (member == null) {
            // A group that was created for this request has been checked already.
            if (group.epoch() > 0) {
                members.requireRoom(group.type, group.size());
            }
            return proceed(group, members.add(group, memberId, profile, nowMs), profile, true, request, nowMs);
        }
        members.requireRoom(member, profile);
        if (!member.id.equals(memberId)) {
            group.rename(member, memberId);
        }
        member.checkedMatches = null;
        return proceed(group, member, profile, false, request, nowMs);
    }

    /** The member that joins again, perhaps with a new id; null for a new member. */
    static EpochMember returning(EpochGroup group, String memberId, String instanceId) {
        EpochMember known = group.member(memberId);
        EpochMember member = known == null ? group.memberOfInstance(instanceId) : known;
        if (member == null) {
            return null;
        } else if (!Objects.equals(member.profile.instanceId(), instanceId)) {
            throw new Refusal(ErrorCode.INVALID_REQUEST, "The InstanceId of member " + memberId + " can't be changed.");
        } else if (known == null && !member.isAway() && !member.isClassic()) {
            throw new Refusal(
                    ErrorCode.UNRELEASED_INSTANCE_ID,
                    "Instance id " + instanceId + " is in use by a member that has not left.");
        }
        return member;
    }

    private Assigned leave(EpochGroup group, EpochHeartbeat request, long nowMs) {
        EpochMember member = group.require(request.memberId(), request.instanceId());
        members.leave(group, member, request.memberEpoch(), nowMs);
        return new Assigned(ErrorCode.NONE, null, member.id, request.memberEpoch(), 0, null);
    }

    private Assigned proceed(
            EpochGroup group, EpochMember member, Profile profile, boolean isNew, EpochHeartbeat request, long nowMs) {
        Current before = member.current;
        boolean resubscribed = members.update(
                group, member, RegexTopics.limit(group, member, profile, request.rights()), isNew, nowMs);
        if (resubscribed || !member.hasReached(group.targetEpoch())) {
            members.reconcile(group, member, request.memberEpoch(), request.owned(), nowMs);
        }
        members.renewSession(group, member, nowMs);
        PartitionSet assigned = member.current.assigned();
        boolean send =
                isFull(request) || request.memberEpoch() != before.epoch() || !assigned.equals(before.assigned());
        return new Assigned(
                ErrorCode.NONE,
                null,
                member.id,
                member.epoch(),
                intervalMs(group, member, waits(group, member)),
                send ? assigned : null);
    }

    /** The previous epoch is accepted if only the response with the current one was lost. */
    static void checkEpoch(EpochGroup group, EpochMember member, int epoch, PartitionSet owned) {
        Current current = member.current;
        if (member.isClassic()) {
            throw Refusal.unknownMember(group.id, member.id);
        }
        boolean accepted = epoch == current.epoch()
                || (epoch == current.previousEpoch()
                        && (group.type == GroupType.SHARE
                                || (owned != null && isWithin(group, owned, current.owned()))));
        if (!accepted || (current.progress() == Progress.UNKNOWN && !PartitionSet.EMPTY.equals(owned))) {
            throw new Refusal(
                    ErrorCode.FENCED_MEMBER_EPOCH,
                    "The member has epoch " + epoch + ", and the coordinator knows epoch " + current.epoch()
                            + ". The member must give up its partitions and rejoin.");
        }
    }

    /** The lost response may have promoted a standby. */
    private static boolean isWithin(EpochGroup group, PartitionSet reported, PartitionSet owned) {
        return reported.minus(owned)
                .minus(RoleChanges.standbysOf(group, owned, reported))
                .isEmpty();
    }

    private static boolean waits(EpochGroup group, EpochMember member) {
        return member.current.progress() != Progress.STABLE
                || member.subscribedAtEpoch > group.targetEpoch()
                || group.subscriptions.isUnresolved(member.profile.regex())
                || group.sharing.isRunning()
                || !group.shareTopics().initializing().isEmpty();
    }

    static int intervalMs(EpochGroup group, EpochMember member, boolean waits) {
        int hurried = group.hurry(member, waits);
        int configuredMs = group.timing().heartbeatIntervalMs();
        return waits ? Math.min(configuredMs, Math.max(HURRIED_INTERVAL_MS, hurried / HURRIED_PER_MS)) : configuredMs;
    }

    /** Clients send all fields when they join, and after they have lost a response. */
    private static boolean isFull(EpochHeartbeat request) {
        boolean subscribes = request.topics() != null || request.regex() != null;
        return subscribes
                && (request.type() == GroupType.SHARE
                        || (request.rebalanceTimeoutMs() != -1 && request.owned() != null));
    }

    private static boolean changesProfile(EpochHeartbeat request) {
        return request.topics() != null
                || request.regex() != null
                || request.rackId() != null
                || request.assignor() != null
                || request.rebalanceTimeoutMs() != -1;
    }

    private static Profile merge(Profile before, EpochHeartbeat request) {
        return new Profile(
                either(request.instanceId(), before.instanceId()),
                either(request.rackId(), before.rackId()),
                request.clientId(),
                request.clientHost(),
                either(request.topics(), before.topics()),
                either(request.regex(), before.regex()),
                request.rebalanceTimeoutMs() == -1 ? before.rebalanceTimeoutMs() : request.rebalanceTimeoutMs(),
                either(request.assignor(), before.assignor()),
                null,
                before.permitted(),
                null);
    }

    static <T> T either(T sent, T before) {
        return sent == null ? before : sent;
    }
}
