/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import static io.sluice.actors.group.core.epoch.HeartbeatChecks.checkId;
import static io.sluice.actors.group.core.epoch.HeartbeatChecks.checkLength;
import static io.sluice.actors.group.core.epoch.HeartbeatChecks.require;

import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupRequest.StreamsHeartbeat;
import io.sluice.actors.group.assignor.TopologyPlan;
import io.sluice.actors.group.streams.TaskTopics;
import io.sluice.actors.group.streams.Tasks;
import io.sluice.actors.group.streams.Topology;
import io.sluice.actors.group.streams.TopologyCheck;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks a heartbeat of a streams group before it changes anything. These errors stop the application, so each message says what is wrong. */
final class StreamsChecks {
    private StreamsChecks() {}

    static void checkFields(StreamsHeartbeat request, EpochContext context) {
        checkId(request.memberId(), "MemberId");
        checkId(request.groupId(), "GroupId");
        checkId(request.instanceId(), "InstanceId");
        checkId(request.rackId(), "RackId");
        require(request.memberEpoch() >= EpochHeartbeat.LEAVE_TEMPORARILY, "MemberEpoch is invalid.");
        require(
                request.memberEpoch() != EpochHeartbeat.LEAVE_TEMPORARILY || request.instanceId() != null,
                "InstanceId can't be null.");
        require(request.rebalanceTimeoutMs() >= -1, "RebalanceTimeoutMs is invalid.");
        if (request.processId() != null) {
            checkLength(request.processId(), "ProcessId");
        }
        if (request.endpoint() != null) {
            checkLength(request.endpoint().host(), "UserEndpoint");
        }
        if (request.tags() != null
                && Sizes.of(request.tags()) > context.settings().maxUnitBytes()) {
            throw context.overLimit(ErrorCode.INVALID_REQUEST, "ClientTags exceeds sluice.group.unit.max.bytes.");
        }
        if (request.memberEpoch() > EpochHeartbeat.JOIN
                && request.owned() != null
                && Math.max(
                                count(request.owned().active()),
                                count(request.owned().standby()))
                        > context.settings().maxTasks()) {
            throw context.overLimit(
                    ErrorCode.INVALID_REQUEST,
                    "The member reports more tasks than sluice.group.streams.tasks.max allows.");
        }
        if (request.memberEpoch() == EpochHeartbeat.JOIN) {
            require(request.rebalanceTimeoutMs() != -1, "RebalanceTimeoutMs must be provided in first request.");
            require(
                    Tasks.NONE.equals(request.owned()),
                    "ActiveTasks, StandbyTasks and WarmupTasks must be empty when (re-)joining.");
            require(request.topology() != null, "Topology must be non-null when (re-)joining.");
            checkTopology(request.topology(), context);
        } else {
            require(request.topology() == null, "Topology can only be provided when (re-)joining.");
        }
    }

    /** Checks the limits for the topology of a group's first member. The group is null if it does not exist yet. */
    static void checkRoom(Topology topology, EpochGroup group, EpochContext context) {
        TopologyPlan plan = context.plan(topology);
        if (plan.hasTooManyTasks()) {
            throw context.overLimit(
                    ErrorCode.STREAMS_INVALID_TOPOLOGY,
                    plan.status().orElseThrow().detail());
        }
        context.requireMemory();
        long more = Sizes.of(topology) + Sizes.of(plan) - (group == null ? 0 : Sizes.of(group.streams.topology()));
        if (!context.hasRoomFor(more)) {
            throw context.overLimit(
                    ErrorCode.STREAMS_INVALID_TOPOLOGY,
                    "The topology needs more memory than the groups of this broker have left (sluice.group.memory.max.bytes).");
        }
    }

    /** A member with an older topology epoch may join, and gets a status. */
    static void checkSameTopology(Topology topology, EpochGroup group) {
        Topology stored = group.streams.topology();
        require(
                topology.epoch() < stored.epoch() || (topology.epoch() == stored.epoch() && topology.sameAs(stored)),
                "The topology differs from that of the members of group " + group.id
                        + ". Stop all instances of the application and wait until the group is empty, then start the new version.");
    }

    /** A partition number is never too high: a client reports the last assignment that it has completed, and the topics may have been larger then. */
    static void checkOwned(Tasks owned, EpochGroup group) {
        if (group.streams.isReady()) {
            owned.active().forEach((subtopology, partitions) -> checkOwned(subtopology, partitions, group));
            owned.standby().forEach((subtopology, partitions) -> checkOwned(subtopology, partitions, group));
        }
    }

    private static void checkOwned(String subtopology, List<Integer> partitions, EpochGroup group) {
        checkLength(subtopology, "SubtopologyId");
        require(
                group.streams.names().containsKey(TaskTopics.active(subtopology)),
                "Subtopology " + subtopology + " does not exist in the topology.");
        require(
                partitions.stream().allMatch(partition -> partition >= 0),
                "A task of subtopology " + subtopology + " has a negative partition.");
    }

    /** An empty list costs as much work as a task. */
    private static long count(Map<String, List<Integer>> tasks) {
        return tasks.values().stream()
                .mapToLong(partitions -> Math.max(1, partitions.size()))
                .sum();
    }

    private static void checkTopology(Topology topology, EpochContext context) {
        long bytes = Sizes.of(topology);
        if (bytes > context.settings().maxUnitBytes()) {
            throw context.overLimit(
                    ErrorCode.STREAMS_INVALID_TOPOLOGY,
                    "The topology takes " + bytes + " bytes, and the limit is "
                            + context.settings().maxUnitBytes() + " (sluice.group.unit.max.bytes).");
        }
        Optional<String> problem = TopologyCheck.problem(topology, context.cluster()::isInternal);
        if (problem.isPresent()) {
            throw new Refusal(ErrorCode.STREAMS_INVALID_TOPOLOGY, problem.get());
        }
    }
}
