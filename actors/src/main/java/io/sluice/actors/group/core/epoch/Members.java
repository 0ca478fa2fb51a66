/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.record.GroupPart.Current;
import io.sluice.actors.group.record.GroupPart.Profile;
import io.sluice.actors.group.record.GroupPart.Progress;
import io.sluice.log.ErrorCode;
import java.util.Collection;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What happens to members in either protocol: they join, change their subscription, follow their target, and leave or time out. */
final class Members {
    private static final Logger log = LoggerFactory.getLogger(Members.class);

    private final EpochContext context;
    private final Targets targets;
    private final RegexTopics regexes;
    private final ShareInitialization shares;
    private final Downgrade downgrade;

    Members(
            EpochContext context,
            Targets targets,
            RegexTopics regexes,
            ShareInitialization shares,
            Downgrade downgrade) {
        this.context = context;
        this.targets = targets;
        this.regexes = regexes;
        this.shares = shares;
        this.downgrade = downgrade;
    }

    /** Refuses a new member unless a group of this size has room for it. */
    void requireRoom(GroupType type, int size) {
        int max = context.settings().maxSize(type);
        if (size >= max) {
            throw context.overLimit(
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "The group has reached its maximum of " + max + " members (group." + type.label() + ".max.size).");
        }
        context.requireMemory();
    }

    /** Refuses a profile that is larger than the member's current one if memory is short. */
    void requireRoom(EpochMember member, Profile next) {
        if (Sizes.of(next.topics()) > Sizes.of(member.profile.topics())
                || Sizes.of(next.streams()) > Sizes.of(member.profile.streams())) {
            context.requireMemory();
        }
    }

    /** Adds a member and starts its session. The epoch is not raised. */
    EpochMember add(EpochGroup group, String memberId, Profile profile, long nowMs) {
        EpochMember member = new EpochMember(memberId);
        member.profile = profile;
        member.session = context.deadlines().timer(thenMs -> {
            context.metrics().expiredSessions().increment();
            remove(group, List.of(member), "its session expired", thenMs);
        });
        member.rebalance = context.deadlines().timer(thenMs -> {
            context.metrics().rebalanceTimeouts().increment();
            remove(group, List.of(member), "it exceeded its rebalance timeout (max.poll.interval.ms)", thenMs);
        });
        group.add(member);
        renewSession(group, member, nowMs);
        return member;
    }

    /** Stores a profile. Returns whether the subscription is new or has changed, in which case the epoch is raised. */
    boolean update(EpochGroup group, EpochMember member, Profile profile, boolean isNew, long nowMs) {
        boolean changed = isNew || !profile.subscribesLike(member.profile);
        group.setProfile(member, profile);
        if (changed) {
            subscriptionsChanged(group, nowMs);
            member.subscribedAtEpoch = group.epoch();
        }
        return changed;
    }

    /** See {@link Reconciler#next}. */
    void reconcile(EpochGroup group, EpochMember member, int knownEpoch, PartitionSet owned, long nowMs) {
        Current next = Reconciler.next(group, member, knownEpoch, owned);
        if (!next.equals(member.current)) {
            setCurrent(group, member, next, nowMs);
        }
    }

    void setCurrent(EpochGroup group, EpochMember member, Current next, long nowMs) {
        group.setCurrent(member, next);
        if (next.progress() == Progress.UNREVOKED) {
            startRebalanceTimer(member, nowMs);
        } else {
            context.deadlines().cancel(member.rebalance);
        }
    }

    void startRebalanceTimer(EpochMember member, long nowMs) {
        context.deadlines().set(member.rebalance, nowMs + member.profile.rebalanceTimeoutMs());
    }

    void renewSession(EpochGroup group, EpochMember member, long nowMs) {
        int timeoutMs = member.isClassic()
                ? member.profile.classic().sessionTimeoutMs()
                : group.timing().sessionTimeoutMs();
        context.deadlines().set(member.session, nowMs + timeoutMs);
    }

    /** The epoch says whether a static member means to return. */
    void leave(EpochGroup group, EpochMember member, int epoch, long nowMs) {
        if (epoch == EpochHeartbeat.LEAVE || member.isClassic()) {
            remove(group, List.of(member), "it left", nowMs);
        } else if (!member.isAway()) {
            setCurrent(
                    group,
                    member,
                    Reconciler.restart(member.current.assigned(), EpochHeartbeat.LEAVE_TEMPORARILY),
                    nowMs);
            renewSession(group, member, nowMs);
        }
    }

    void remove(EpochGroup group, Collection<EpochMember> members, String reason, long nowMs) {
        for (EpochMember member : members) {
            log.info("Member removed group={} member={} reason={}", group.id, member.id, reason);
            group.remove(member);
        }
        group.downgradeRefused = false;
        if (!downgrade.ifPossible(group, nowMs)) {
            subscriptionsChanged(group, nowMs);
        }
    }

    private void subscriptionsChanged(EpochGroup group, long nowMs) {
        regexes.refresh(group, nowMs);
        targets.raiseEpoch(group, nowMs);
        shares.resume(group, nowMs);
    }
}
