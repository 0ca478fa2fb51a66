/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupResponse.EpochGroupDescribed;
import io.sluice.actors.group.GroupResponse.EpochMemberDescribed;
import io.sluice.actors.group.GroupType;
import io.sluice.cluster.metadata.QueueCreation;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.acl.ResourceType;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.TopicPartitions;

/** ShareGroupDescribe: state, epochs, members and their assignments. */
final class ShareGroupDescribeHandler
        implements ApiHandler<ShareGroupDescribeRequestData, ShareGroupDescribeResponseData> {
    private static final EpochGroupDescribed EMPTY =
            new EpochGroupDescribed(ErrorCode.NONE, null, "Empty", 0, 0, "", List.of(), PartitionSet.EMPTY);

    private final Node node;
    private final Coordinators coordinators;

    ShareGroupDescribeHandler(Node node, Coordinators coordinators) {
        this.node = node;
        this.coordinators = coordinators;
    }

    @Override
    public short apiKey() {
        return 77;
    }

    @Override
    public CompletionStage<ShareGroupDescribeResponseData> handle(
            RequestContext context, ShareGroupDescribeRequestData request) {
        return awaitingWorkers(request.groupIds())
                .thenCompose(awaiting -> coordinators.describe(
                        request.groupIds(),
                        GroupType.SHARE,
                        (id, described) -> group(
                                id, awaiting.contains(id) ? EMPTY : described, request.includeAuthorizedOperations())))
                .thenApply(new ShareGroupDescribeResponseData()::setGroups);
    }

    /** The queues that have been created and have no group yet. They keep jobs already, so tools must see them. */
    private CompletionStage<Set<String>> awaitingWorkers(List<String> ids) {
        List<GroupRequest.Describe> created = ids.stream()
                .filter(id -> QueueCreation.of(node.metadata().groupConfig(id)).isPresent())
                .map(GroupRequest.Describe::new)
                .toList();
        return coordinators
                .askAll(created)
                .thenApply(answers -> answers.stream()
                        .filter(answer -> answer.error() == ErrorCode.GROUP_ID_NOT_FOUND)
                        .map(GroupResponse.Described::groupId)
                        .collect(Collectors.toSet()));
    }

    private DescribedGroup group(String id, EpochGroupDescribed described, boolean withOperations) {
        DescribedGroup group = new DescribedGroup()
                .setGroupId(id)
                .setErrorCode(described.error().code())
                .setErrorMessage(described.message())
                .setGroupState(described.state())
                .setGroupEpoch(described.groupEpoch())
                .setAssignmentEpoch(described.assignmentEpoch())
                .setAssignorName(described.assignor());
        described.members().forEach(member -> group.members().add(member(member)));
        return withOperations && described.error() == ErrorCode.NONE
                ? group.setAuthorizedOperations(ResourceType.GROUP.operations())
                : group;
    }

    private Member member(EpochMemberDescribed member) {
        List<TopicPartitions> assigned = TopicNames.named(
                node.metadata(),
                member.assignment(),
                (topic, numbers) -> new TopicPartitions()
                        .setTopicId(TopicNames.kafka(topic.id()))
                        .setTopicName(topic.name())
                        .setPartitions(numbers));
        return new Member()
                .setMemberId(member.memberId())
                .setRackId(member.rackId())
                .setMemberEpoch(member.memberEpoch())
                .setClientId(member.clientId())
                .setClientHost(member.clientHost())
                .setSubscribedTopicNames(member.topics())
                .setAssignment(new Assignment().setTopicPartitions(assigned));
    }
}
