/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.ClusterView.Topic;
import io.sluice.actors.group.ConsumerProtocol;
import io.sluice.actors.group.ConsumerProtocol.Subscribed;
import io.sluice.actors.group.EpochSettings.MigrationPolicy;
import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.core.epoch.ClassicSide.Joiner;
import io.sluice.actors.group.core.epoch.ClassicSide.Snapshot;
import io.sluice.actors.group.record.GroupPart.Current;
import io.sluice.actors.group.record.GroupPart.GroupEpoch;
import io.sluice.actors.group.record.GroupPart.Profile;
import io.sluice.actors.group.record.GroupPart.Progress;
import io.sluice.actors.group.record.GroupPart.TargetEpoch;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the group for a first heartbeat. A classic group with the same id becomes a consumer group, and its members keep their partitions. */
final class Upgrade {
    /** The user data of these assignors only describes earlier assignments. librdkafka copies it into the assignment. */
    private static final Set<String> STANDARD_ASSIGNORS = Set.of("range", "roundrobin", "sticky", "cooperative-sticky");

    private static final int RECORDS_PER_MEMBER = 4;
    private static final Logger log = LoggerFactory.getLogger(Upgrade.class);

    private record Converted(String memberId, Profile profile, Current current) {}

    private final EpochContext context;
    private final Directory directory;
    private final Members members;
    private final Targets targets;

    Upgrade(EpochContext context, Directory directory, Members members, Targets targets) {
        this.context = context;
        this.directory = directory;
        this.members = members;
        this.targets = targets;
    }

    EpochGroup groupFor(EpochHeartbeat request, long nowMs) {
        String groupId = request.groupId();
        Snapshot classic = directory.classic.snapshot(groupId);
        if (classic != null && request.type() == GroupType.SHARE) {
            throw Refusal.wrongType(groupId, GroupType.SHARE);
        }
        context.requireMemory();
        if (classic == null || classic.members().isEmpty()) {
            return directory.create(groupId, request.type(), nowMs);
        }
        int epoch = Math.max(1, classic.generation());
        List<Converted> converted = convert(groupId, classic, epoch);
        boolean replaces = request.instanceId() != null
                && converted.stream()
                        .anyMatch(member ->
                                request.instanceId().equals(member.profile().instanceId()));
        members.requireRoom(GroupType.CONSUMER, converted.size() - (replaces ? 1 : 0));

        EpochGroup group = directory.create(groupId, GroupType.CONSUMER, nowMs);
        group.setTargetEpoch(new TargetEpoch(epoch, nowMs));
        for (Converted each : converted) {
            EpochMember member = members.add(group, each.memberId(), each.profile(), nowMs);
            group.setTarget(member, each.current().assigned());
            members.setCurrent(group, member, each.current(), nowMs);
        }
        group.setEpoch(new GroupEpoch(epoch, targets.lookUpTopics(group)));
        if (replaces && !isComplete(group)) {
            targets.raiseEpoch(group, nowMs);
        }
        context.metrics().migrations().increment();
        log.info("Group converted to the consumer protocol group={} members={}", groupId, group.size());
        return group;
    }

    /** A static member that replaces another raises no epoch, but a rebalance that was in progress must still be completed. */
    private static boolean isComplete(EpochGroup group) {
        return group.members().stream().noneMatch(member -> member.target.isEmpty())
                && group.members().stream()
                                .mapToInt(member -> member.target.size())
                                .sum()
                        == group.topics.values().stream()
                                .mapToInt(Topic::partitions)
                                .sum();
    }

    private List<Converted> convert(String groupId, Snapshot classic, int epoch) {
        if (!context.settings().migration().allows(MigrationPolicy.UPGRADE)) {
            throw refusal(groupId, "group.consumer.migration.policy does not allow it");
        } else if (!classic.protocolType().equals(ConsumerProtocol.TYPE)) {
            throw refusal(groupId, "its members are not consumers");
        } else if (classic.members().size() > context.settings().consumerMaxSize()) {
            throw refusal(groupId, "it exceeds group.consumer.max.size");
        }
        List<Converted> converted = new ArrayList<>();
        long bytes = 0;
        for (Joiner joiner : classic.members()) {
            try {
                if (ConsumerProtocol.hasUserData(joiner.assignment())
                        && !STANDARD_ASSIGNORS.contains(classic.protocol())) {
                    throw refusal(
                            groupId, "it uses a custom assignor with user data. Switch to a standard assignor first");
                }
                Converted member = convert(joiner, epoch);
                converted.add(member);
                bytes += RECORDS_PER_MEMBER * (Sizes.of(groupId) + Sizes.of(member.memberId()))
                        + Sizes.of(member.profile())
                        + Sizes.of(member.current());
            } catch (IllegalArgumentException malformed) {
                throw refusal(groupId, "the subscription or assignment of a member is malformed");
            }
        }
        if (bytes > context.settings().maxUnitBytes()) {
            context.metrics().refusedForLimit().increment();
            throw refusal(groupId, "it exceeds sluice.group.unit.max.bytes");
        }
        return converted;
    }

    /** A cooperative member keeps reading during a rebalance, so what it last reported as owned counts as well. */
    private Converted convert(Joiner joiner, int epoch) {
        Subscribed subscribed = ClassicFormat.subscribed(joiner.join().protocols());
        PartitionSet reported = ClassicFormat.byId(subscribed.owned(), context.cluster());
        PartitionSet assigned = joiner.rejoining()
                ? reported
                : ClassicFormat.byId(ConsumerProtocol.assigned(joiner.assignment()), context.cluster());
        PartitionSet revoking = reported.minus(assigned);
        Current current = new Current(
                epoch,
                epoch,
                revoking.isEmpty() ? Progress.STABLE : Progress.UNREVOKED,
                assigned,
                revoking,
                Reconciler.since(assigned.plus(revoking), Current.NONE, epoch));
        return new Converted(joiner.join().memberId(), ClassicFormat.profile(joiner.join(), subscribed), current);
    }

    private static Refusal refusal(String groupId, String reason) {
        return new Refusal(
                ErrorCode.GROUP_ID_NOT_FOUND,
                "Cannot upgrade classic group " + groupId + " to a consumer group because " + reason + ".");
    }
}
