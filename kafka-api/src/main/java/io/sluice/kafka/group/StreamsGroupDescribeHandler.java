/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import io.sluice.actors.group.GroupRequest.DescribeStreamsGroup;
import io.sluice.actors.group.GroupResponse.StreamsGroupDescribed;
import io.sluice.actors.group.GroupResponse.StreamsMemberDescribed;
import io.sluice.actors.group.streams.StreamsProfile;
import io.sluice.actors.group.streams.Tasks;
import io.sluice.actors.group.streams.Topology;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.security.acl.ResourceType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TopicInfo;

/** StreamsGroupDescribe: state, topology, members and their tasks. */
final class StreamsGroupDescribeHandler
        implements ApiHandler<StreamsGroupDescribeRequestData, StreamsGroupDescribeResponseData> {
    private final Coordinators coordinators;

    StreamsGroupDescribeHandler(Coordinators coordinators) {
        this.coordinators = coordinators;
    }

    @Override
    public short apiKey() {
        return 89;
    }

    @Override
    public CompletionStage<StreamsGroupDescribeResponseData> handle(
            RequestContext context, StreamsGroupDescribeRequestData request) {
        List<DescribeStreamsGroup> wanted = request.groupIds().stream()
                .distinct()
                .map(DescribeStreamsGroup::new)
                .toList();
        return coordinators
                .askAll(wanted)
                .thenApplyAsync(
                        answers -> response(wanted, answers, request.includeAuthorizedOperations()),
                        context.eventLoop());
    }

    private static StreamsGroupDescribeResponseData response(
            List<DescribeStreamsGroup> wanted, List<StreamsGroupDescribed> answers, boolean withOperations) {
        var response = new StreamsGroupDescribeResponseData();
        for (int i = 0; i < wanted.size(); i++) {
            response.groups().add(group(wanted.get(i).groupId(), answers.get(i), withOperations));
        }
        return response;
    }

    private static DescribedGroup group(String id, StreamsGroupDescribed described, boolean withOperations) {
        if (id.isEmpty() && described.error() != ErrorCode.UNSUPPORTED_VERSION) {
            return new DescribedGroup().setErrorCode(ErrorCode.INVALID_GROUP_ID.code());
        }
        DescribedGroup group = new DescribedGroup()
                .setGroupId(id)
                .setErrorCode(described.error().code())
                .setErrorMessage(described.message())
                .setGroupState(described.state())
                .setGroupEpoch(described.groupEpoch())
                .setAssignmentEpoch(described.assignmentEpoch())
                .setTopology(described.topology() == null ? null : topology(described.topology()));
        described.members().forEach(member -> group.members().add(member(member)));
        return withOperations && described.error() == ErrorCode.NONE
                ? group.setAuthorizedOperations(ResourceType.GROUP.operations())
                : group;
    }

    private static StreamsGroupDescribeResponseData.Topology topology(Topology topology) {
        return new StreamsGroupDescribeResponseData.Topology()
                .setEpoch(topology.epoch())
                .setSubtopologies(topology.subtopologies().stream()
                        .map(StreamsGroupDescribeHandler::subtopology)
                        .toList());
    }

    private static Subtopology subtopology(Topology.Subtopology subtopology) {
        return new Subtopology()
                .setSubtopologyId(subtopology.id())
                .setSourceTopics(subtopology.sources())
                .setRepartitionSinkTopics(subtopology.repartitionSinks())
                .setStateChangelogTopics(topics(subtopology.changelogs()))
                .setRepartitionSourceTopics(topics(subtopology.repartitionSources()));
    }

    private static List<TopicInfo> topics(List<Topology.InternalTopic> topics) {
        return topics.stream()
                .map(topic -> new TopicInfo()
                        .setName(topic.name())
                        .setPartitions(topic.partitions())
                        .setReplicationFactor(topic.replicationFactor())
                        .setTopicConfigs(pairs(topic.configs())))
                .toList();
    }

    private static Member member(StreamsMemberDescribed member) {
        StreamsProfile profile = member.profile();
        var endpoint = profile.endpoint();
        return new Member()
                .setMemberId(member.memberId())
                .setMemberEpoch(member.memberEpoch())
                .setInstanceId(member.instanceId())
                .setRackId(member.rackId())
                .setClientId(member.clientId())
                .setClientHost(member.clientHost())
                .setTopologyEpoch(profile.topologyEpoch())
                .setProcessId(profile.processId())
                .setUserEndpoint(
                        endpoint == null
                                ? null
                                : new Endpoint().setHost(endpoint.host()).setPort(endpoint.port()))
                .setClientTags(pairs(profile.tags()))
                .setAssignment(assignment(member.assignment()))
                .setTargetAssignment(assignment(member.target()));
    }

    private static Assignment assignment(Tasks tasks) {
        return new Assignment().setActiveTasks(tasks(tasks.active())).setStandbyTasks(tasks(tasks.standby()));
    }

    private static List<TaskIds> tasks(Map<String, List<Integer>> tasks) {
        return tasks.entrySet().stream()
                .map(entry -> new TaskIds().setSubtopologyId(entry.getKey()).setPartitions(entry.getValue()))
                .toList();
    }

    private static List<KeyValue> pairs(Map<String, String> map) {
        return map.entrySet().stream()
                .map(entry -> new KeyValue().setKey(entry.getKey()).setValue(entry.getValue()))
                .toList();
    }
}
