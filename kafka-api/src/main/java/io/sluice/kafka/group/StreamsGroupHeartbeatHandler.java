/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import io.sluice.actors.group.GroupRequest.StreamsHeartbeat;
import io.sluice.actors.group.GroupResponse.TasksAssigned;
import io.sluice.actors.group.streams.Endpoint;
import io.sluice.actors.group.streams.Status;
import io.sluice.kafka.admin.StreamsTopicCreator;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.EndpointToPartitions;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TopicPartition;

/** StreamsGroupHeartbeat: a thread of Kafka Streams joins, receives and confirms its tasks, and leaves (KIP-1071). */
final class StreamsGroupHeartbeatHandler
        implements ApiHandler<StreamsGroupHeartbeatRequestData, StreamsGroupHeartbeatResponseData> {
    /** The coordinator ignores task offsets, so clients should send them rarely. */
    private static final int TASK_OFFSET_INTERVAL_MS = 60_000;

    private final Coordinators coordinators;
    private final StreamsTopicCreator creator;

    StreamsGroupHeartbeatHandler(Coordinators coordinators, StreamsTopicCreator creator) {
        this.coordinators = coordinators;
        this.creator = creator;
    }

    @Override
    public short apiKey() {
        return 88;
    }

    @Override
    public CompletionStage<StreamsGroupHeartbeatResponseData> handle(
            RequestContext context, StreamsGroupHeartbeatRequestData request) {
        StreamsHeartbeat heartbeat = StreamsHeartbeats.of(context, request);
        // The coordinator's actor completes the stage, and must not do the rest.
        return StreamsHeartbeats.problem(request)
                .map(problem -> coordinators.invalid(heartbeat, problem))
                .orElseGet(() -> coordinators.ask(heartbeat))
                .thenApplyAsync(
                        assigned -> response(assigned, createTopics(context, heartbeat.groupId(), assigned)),
                        context.eventLoop());
    }

    private Optional<String> createTopics(RequestContext context, String group, TasksAssigned assigned) {
        return assigned.missingTopics().isEmpty()
                ? Optional.empty()
                : creator.create(context, group, assigned.missingTopics());
    }

    private static StreamsGroupHeartbeatResponseData response(TasksAssigned assigned, Optional<String> whyNotCreated) {
        var response = new StreamsGroupHeartbeatResponseData()
                .setErrorCode(assigned.error().code())
                .setErrorMessage(assigned.message());
        if (assigned.error() != ErrorCode.NONE) {
            return response;
        }
        response.setMemberId(assigned.memberId())
                .setMemberEpoch(assigned.memberEpoch())
                .setHeartbeatIntervalMs(assigned.heartbeatIntervalMs())
                .setTaskOffsetIntervalMs(TASK_OFFSET_INTERVAL_MS)
                .setStatus(assigned.statuses().stream()
                        .map(status -> status(status, whyNotCreated))
                        .toList())
                .setEndpointInformationEpoch(assigned.endpointsEpoch());
        if (assigned.tasks() != null) {
            response.setActiveTasks(tasks(assigned.tasks().active()))
                    .setStandbyTasks(tasks(assigned.tasks().standby()))
                    .setWarmupTasks(List.of());
        }
        if (assigned.endpoints() != null) {
            response.setPartitionsByUserEndpoint(assigned.endpoints().stream()
                    .map(StreamsGroupHeartbeatHandler::endpoint)
                    .toList());
        }
        return response;
    }

    private static StreamsGroupHeartbeatResponseData.Status status(Status status, Optional<String> whyNotCreated) {
        boolean explained = status.code() == Status.Code.MISSING_INTERNAL_TOPICS && whyNotCreated.isPresent();
        return new StreamsGroupHeartbeatResponseData.Status()
                .setStatusCode(status.code().id())
                .setStatusDetail(explained ? status.detail() + " " + whyNotCreated.get() : status.detail());
    }

    private static List<TaskIds> tasks(Map<String, List<Integer>> tasks) {
        return tasks.entrySet().stream()
                .map(entry -> new TaskIds().setSubtopologyId(entry.getKey()).setPartitions(entry.getValue()))
                .toList();
    }

    private static EndpointToPartitions endpoint(Endpoint.Partitions served) {
        return new EndpointToPartitions()
                .setUserEndpoint(new StreamsGroupHeartbeatResponseData.Endpoint()
                        .setHost(served.endpoint().host())
                        .setPort(served.endpoint().port()))
                .setActivePartitions(partitions(served.active()))
                .setStandbyPartitions(partitions(served.standby()));
    }

    private static List<TopicPartition> partitions(Map<String, List<Integer>> partitions) {
        return partitions.entrySet().stream()
                .map(entry -> new TopicPartition().setTopic(entry.getKey()).setPartitions(entry.getValue()))
                .toList();
    }
}
