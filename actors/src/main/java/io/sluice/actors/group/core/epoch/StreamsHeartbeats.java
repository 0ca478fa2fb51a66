/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import static io.sluice.actors.group.core.epoch.Heartbeats.either;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupRequest.StreamsHeartbeat;
import io.sluice.actors.group.GroupResponse.TasksAssigned;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.assignor.Endpoints;
import io.sluice.actors.group.record.GroupPart.Profile;
import io.sluice.actors.group.streams.Status;
import io.sluice.actors.group.streams.StreamsProfile;
import io.sluice.actors.group.streams.TaskTopics;
import io.sluice.actors.group.streams.Tasks;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** StreamsGroupHeartbeat. Members follow their targets as in {@link Heartbeats}; this class adds the topology, the statuses and the endpoints. */
final class StreamsHeartbeats {
    private final EpochContext context;
    private final Directory directory;
    private final Members members;
    private final Targets targets;

    StreamsHeartbeats(EpochContext context, Directory directory, Members members, Targets targets) {
        this.context = context;
        this.directory = directory;
        this.members = members;
        this.targets = targets;
    }

    TasksAssigned handle(StreamsHeartbeat request, long nowMs) {
        StreamsChecks.checkFields(request, context);
        EpochGroup group = directory.find(request.groupId());
        if (request.memberEpoch() < EpochHeartbeat.JOIN) {
            return leave(directory.require(request.groupId(), GroupType.STREAMS), request, nowMs);
        } else if (group != null && group.type != GroupType.STREAMS) {
            throw Refusal.wrongType(group.id, GroupType.STREAMS);
        } else if (group != null && group.streams.awaitsMetadata) {
            throw new Refusal(
                    ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
                    "The coordinator waits for the metadata of the group's topics.");
        } else if (request.memberEpoch() == EpochHeartbeat.JOIN) {
            return group == null || group.isEmpty() ? joinFirst(group, request, nowMs) : join(group, request, nowMs);
        } else if (group == null) {
            // GROUP_ID_NOT_FOUND would be fatal for the client. After this error it joins again.
            throw Refusal.unknownMember(request.groupId(), request.memberId());
        }
        EpochMember member = group.require(request.memberId(), request.instanceId());
        PartitionSet owned = request.owned() == null ? null : request.owned().toPartitions();
        Heartbeats.checkEpoch(group, member, request.memberEpoch(), owned);
        if (owned != null) {
            StreamsChecks.checkOwned(request.owned(), group);
        }
        HeartbeatChecks.require(
                request.processId() == null || request.processId().equals(member.processId()),
                "ProcessId can only be changed when (re-)joining.");
        Profile profile = merge(member.profile, request);
        if (!profile.equals(member.profile)) {
            members.requireRoom(member, profile);
        }
        update(group, member, profile, nowMs);
        return proceed(group, member, owned, request, nowMs);
    }

    /** The first member decides the topology. The group is null if there is no streams group yet. */
    private TasksAssigned joinFirst(EpochGroup empty, StreamsHeartbeat request, long nowMs) {
        ClassicSide.Snapshot classic = directory.classic.snapshot(request.groupId());
        if (classic != null && !classic.members().isEmpty()) {
            throw new Refusal(
                    ErrorCode.GROUP_ID_NOT_FOUND,
                    "Group " + request.groupId()
                            + " is not a streams group. It can become one when its classic members have left or timed out.");
        }
        StreamsChecks.checkRoom(request.topology(), empty, context);
        EpochGroup group = empty == null ? directory.create(request.groupId(), GroupType.STREAMS, nowMs) : empty;
        group.setTopology(request.topology());
        targets.delayFirst(group, nowMs);
        return add(group, request, nowMs);
    }

    private TasksAssigned join(EpochGroup group, StreamsHeartbeat request, long nowMs) {
        EpochMember member = Heartbeats.returning(group, request.memberId(), request.instanceId());
        Profile profile = merge(Profile.NONE, request);
        if (member == null) {
            members.requireRoom(group.type, group.size());
        } else {
            members.requireRoom(member, profile);
        }
        StreamsChecks.checkSameTopology(request.topology(), group);
        // Static members that keep restarting never leave the group empty, so they would be shut down forever.
        if (group.streams.shutdownBy != null && group.members().stream().allMatch(EpochMember::isAway)) {
            group.streams.shutdownBy = null;
        }
        if (member == null) {
            return add(group, request, nowMs);
        } else if (!member.id.equals(request.memberId())) {
            group.rename(member, request.memberId());
        }
        String process = profile.streams().processId();
        if (!process.equals(member.processId())) {
            PartitionSet kept = member.current
                    .assigned()
                    .filter((role, partition) -> !group.streams.isHeldBy(process, role, partition)
                            && !group.streams.isHeldBy(process, TaskTopics.otherRole(role), partition));
            members.setCurrent(group, member, Reconciler.restart(kept, EpochHeartbeat.JOIN), nowMs);
        }
        update(group, member, profile, nowMs);
        return proceed(group, member, PartitionSet.EMPTY, request, nowMs);
    }

    private TasksAssigned add(EpochGroup group, StreamsHeartbeat request, long nowMs) {
        EpochMember member = members.add(group, request.memberId(), merge(Profile.NONE, request), nowMs);
        targets.raiseEpoch(group, nowMs);
        return proceed(group, member, PartitionSet.EMPTY, request, nowMs);
    }

    /** A static member that returns from another host, or with another client id, causes no rebalance. */
    private void update(EpochGroup group, EpochMember member, Profile profile, long nowMs) {
        boolean changed = profile.instanceId() == null
                ? !profile.equals(member.profile)
                : !profile.streams().equals(member.profile.streams())
                        || !Objects.equals(profile.rackId(), member.profile.rackId());
        group.setProfile(member, profile);
        if (changed
                || group.streams.refusedTasksFit()
                || group.streams.standbys != group.streams.settings().standbys()) {
            targets.raiseEpoch(group, nowMs);
        }
    }

    private TasksAssigned leave(EpochGroup group, StreamsHeartbeat request, long nowMs) {
        EpochMember member = group.require(request.memberId(), request.instanceId());
        noteShutdown(group, request);
        members.leave(group, member, request.memberEpoch(), nowMs);
        return new TasksAssigned(
                ErrorCode.NONE, null, member.id, request.memberEpoch(), 0, List.of(), null, 0, null, List.of());
    }

    private TasksAssigned proceed(
            EpochGroup group, EpochMember member, PartitionSet owned, StreamsHeartbeat request, long nowMs) {
        noteShutdown(group, request);
        PartitionSet before = member.current.assigned();
        // After a lost response, the client repeats its tasks and nothing else.
        boolean send = owned != null;
        if (!member.hasReached(group.targetEpoch())) {
            members.reconcile(group, member, request.memberEpoch(), owned, nowMs);
            send |= !member.current.assigned().equals(before);
        }
        members.renewSession(group, member, nowMs);
        Endpoints endpoints = group.streams.endpoints();
        boolean known = endpoints.epoch() == request.endpointsEpoch();
        return new TasksAssigned(
                ErrorCode.NONE,
                null,
                member.id,
                member.epoch(),
                Heartbeats.intervalMs(group, member, hurries(group, member)),
                statuses(group, member),
                send ? Tasks.of(member.current.assigned(), group.streams.names()) : null,
                endpoints.epoch(),
                known ? null : endpoints.partitions(),
                group.streams.plan().missingTopics());
    }

    private static void noteShutdown(EpochGroup group, StreamsHeartbeat request) {
        if (request.shutdown() && group.streams.shutdownBy == null) {
            group.streams.shutdownBy = request.memberId();
        }
    }

    /** An application waits only two heartbeat intervals for a missing source, so these must not be short. */
    private static boolean hurries(EpochGroup group, EpochMember member) {
        Status.Code problem = group.streams.plan().status().map(Status::code).orElse(null);
        return problem != Status.Code.MISSING_SOURCE_TOPICS
                && (problem == Status.Code.MISSING_INTERNAL_TOPICS || !member.hasReached(group.epoch()));
    }

    private static List<Status> statuses(EpochGroup group, EpochMember member) {
        List<Status> statuses = new ArrayList<>();
        int own = member.profile.streams().topologyEpoch();
        int current = group.streams.topology().epoch();
        if (own < current) {
            statuses.add(new Status(
                    Status.Code.STALE_TOPOLOGY,
                    "The member has topology epoch " + own + ", and the group has " + current + "."));
        }
        statuses.addAll(group.streams.statuses());
        return statuses;
    }

    private static Profile merge(Profile before, StreamsHeartbeat request) {
        StreamsProfile streams = request.topology() == null
                ? before.streams()
                : new StreamsProfile(request.topology().epoch(), "", null, Map.of());
        return new Profile(
                either(request.instanceId(), before.instanceId()),
                either(request.rackId(), before.rackId()),
                request.clientId(),
                request.clientHost(),
                Set.of(),
                "",
                request.rebalanceTimeoutMs() == -1 ? before.rebalanceTimeoutMs() : request.rebalanceTimeoutMs(),
                null,
                null,
                null,
                new StreamsProfile(
                        streams.topologyEpoch(),
                        either(request.processId(), streams.processId()),
                        either(request.endpoint(), streams.endpoint()),
                        either(request.tags(), streams.tags())));
    }
}
