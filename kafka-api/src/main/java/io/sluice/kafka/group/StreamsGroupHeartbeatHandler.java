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
import io.sluice.node.Node;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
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

    /** A string on the wire has at most 32,767 bytes, and a character up to three. */
    private static final int MESSAGE_LENGTH_MAX = 10_000;

    private final Node node;
    private final Coordinators coordinators;
    private final StreamsTopicCreator creator;

    StreamsGroupHeartbeatHandler(Node node, Coordinators coordinators, StreamsTopicCreator creator) {
        this.node = node;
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
        StreamsHeartbeat heartbeat = StreamsRequests.of(context, request);
        // The coordinator's actor completes the stage, and must not do the rest.
        return StreamsRequests.problem(request)
                .map(problem -> coordinators.refuse(heartbeat, ErrorCode.INVALID_REQUEST, problem))
                .or(() -> refuseReservedTopic(heartbeat))
                .orElseGet(() -> coordinators.ask(heartbeat))
                .thenApplyAsync(
                        assigned -> response(assigned, createTopics(context, heartbeat.groupId(), assigned)),
                        context.eventLoop());
    }

    /** The coordinator recognizes the broker's topics only once they exist. */
    private Optional<CompletionStage<TasksAssigned>> refuseReservedTopic(StreamsHeartbeat heartbeat) {
        return Stream.ofNullable(heartbeat.topology())
                .flatMap(topology -> topology.topics().stream())
                .filter(topic -> node.internalTopics().named(topic).isPresent())
                .findFirst()
                .map(topic -> coordinators.refuse(
                        heartbeat,
                        ErrorCode.STREAMS_INVALID_TOPOLOGY,
                        "The topic " + topic + " belongs to the broker, so a topology can't use it."));
    }

    private Optional<String> createTopics(RequestContext context, String group, TasksAssigned assigned) {
        return assigned.missingTopics().isEmpty()
                ? Optional.empty()
                : creator.create(context, group, assigned.missingTopics());
    }

    private static StreamsGroupHeartbeatResponseData response(TasksAssigned assigned, Optional<String> whyNotCreated) {
        var response = new StreamsGroupHeartbeatResponseData()
                .setErrorCode(assigned.error().code())
                .setErrorMessage(shortened(assigned.message()));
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

    private static String shortened(String message) {
        return message == null || message.length() <= MESSAGE_LENGTH_MAX
                ? message
                : message.substring(0, MESSAGE_LENGTH_MAX) + "...";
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
