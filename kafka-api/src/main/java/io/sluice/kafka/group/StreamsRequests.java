/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import io.sluice.actors.group.GroupRequest.StreamsHeartbeat;
import io.sluice.actors.group.streams.Endpoint;
import io.sluice.actors.group.streams.Tasks;
import io.sluice.actors.group.streams.Topology;
import io.sluice.actors.group.streams.Topology.CopartitionGroup;
import io.sluice.actors.group.streams.Topology.InternalTopic;
import io.sluice.kafka.api.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;

/** Converts a StreamsGroupHeartbeat request for the coordinator. Task offsets are left out, because the assignor does not use them. */
final class StreamsRequests {
    private StreamsRequests() {}

    /** What the request asks for and {@link StreamsHeartbeat} cannot express. The coordinator checks the rest. */
    static Optional<String> problem(StreamsGroupHeartbeatRequestData request) {
        boolean unchanged = request.activeTasks() == null;
        if (unchanged != (request.standbyTasks() == null) || unchanged != (request.warmupTasks() == null)) {
            return Optional.of("ActiveTasks, StandbyTasks and WarmupTasks must all be set, or all be null.");
        } else if (!unchanged && !request.warmupTasks().isEmpty()) {
            return Optional.of("WarmupTasks must be empty, because streams groups have no warm-up tasks.");
        } else if (request.topology() != null
                && request.topology().subtopologies().stream().anyMatch(StreamsRequests::hasPattern)) {
            return Optional.of(
                    "Streams groups can't select source topics by a pattern. Name the topics, or use group.protocol=classic.");
        }
        return Optional.empty();
    }

    private static boolean hasPattern(Subtopology subtopology) {
        return !subtopology.sourceTopicRegex().isEmpty()
                || subtopology.copartitionGroups().stream()
                        .anyMatch(group -> !group.sourceTopicRegex().isEmpty());
    }

    static StreamsHeartbeat of(RequestContext context, StreamsGroupHeartbeatRequestData request) {
        var endpoint = request.userEndpoint();
        return new StreamsHeartbeat(
                request.groupId(),
                request.memberId(),
                request.memberEpoch(),
                request.instanceId(),
                request.rackId(),
                Clients.id(context),
                Clients.host(context),
                request.rebalanceTimeoutMs(),
                request.topology() == null ? null : topology(request.topology()),
                request.activeTasks() == null || request.standbyTasks() == null
                        ? null
                        : new Tasks(tasks(request.activeTasks()), tasks(request.standbyTasks())),
                request.processId(),
                endpoint == null ? null : new Endpoint(endpoint.host(), endpoint.port()),
                request.clientTags() == null ? null : map(request.clientTags()),
                request.endpointInformationEpoch(),
                request.shutdownApplication());
    }

    private static Topology topology(StreamsGroupHeartbeatRequestData.Topology topology) {
        return new Topology(
                topology.epoch(),
                topology.subtopologies().stream()
                        .map(StreamsRequests::subtopology)
                        .toList());
    }

    private static Topology.Subtopology subtopology(Subtopology subtopology) {
        return new Topology.Subtopology(
                subtopology.subtopologyId(),
                List.copyOf(subtopology.sourceTopics()),
                topics(subtopology.repartitionSourceTopics()),
                List.copyOf(subtopology.repartitionSinkTopics()),
                topics(subtopology.stateChangelogTopics()),
                subtopology.copartitionGroups().stream()
                        .map(group -> new CopartitionGroup(
                                List.copyOf(group.sourceTopics()), List.copyOf(group.repartitionSourceTopics())))
                        .toList());
    }

    private static List<InternalTopic> topics(List<TopicInfo> topics) {
        return topics.stream()
                .map(topic -> new InternalTopic(
                        topic.name(), topic.partitions(), topic.replicationFactor(), map(topic.topicConfigs())))
                .toList();
    }

    private static Map<String, List<Integer>> tasks(List<TaskIds> tasks) {
        Map<String, List<Integer>> partitions = new TreeMap<>();
        tasks.forEach(ids -> partitions
                .computeIfAbsent(ids.subtopologyId(), id -> new ArrayList<>())
                .addAll(ids.partitions()));
        return partitions;
    }

    private static Map<String, String> map(List<KeyValue> pairs) {
        Map<String, String> map = new TreeMap<>();
        pairs.forEach(pair -> map.put(pair.key(), pair.value()));
        return map;
    }
}
