/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.GroupResponse.EpochGroupDescribed;
import io.sluice.actors.group.GroupResponse.EpochMemberDescribed;
import io.sluice.actors.group.GroupType;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.acl.ResourceType;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.TopicPartitions;

/** ConsumerGroupDescribe. A classic group is {@code GROUP_ID_NOT_FOUND}, after which tools use DescribeGroups. */
final class ConsumerGroupDescribeHandler
        implements ApiHandler<ConsumerGroupDescribeRequestData, ConsumerGroupDescribeResponseData> {
    private static final byte CLASSIC_MEMBER = 0;
    private static final byte CONSUMER_MEMBER = 1;

    private final Node node;
    private final Coordinators coordinators;

    ConsumerGroupDescribeHandler(Node node, Coordinators coordinators) {
        this.node = node;
        this.coordinators = coordinators;
    }

    @Override
    public short apiKey() {
        return 69;
    }

    @Override
    public CompletionStage<ConsumerGroupDescribeResponseData> handle(
            RequestContext context, ConsumerGroupDescribeRequestData request) {
        return coordinators
                .describe(
                        request.groupIds(),
                        GroupType.CONSUMER,
                        (id, described) -> group(id, described, request.includeAuthorizedOperations()))
                .thenApply(new ConsumerGroupDescribeResponseData()::setGroups);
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
        return new Member()
                .setMemberId(member.memberId())
                .setInstanceId(member.instanceId())
                .setRackId(member.rackId())
                .setMemberEpoch(member.memberEpoch())
                .setClientId(member.clientId())
                .setClientHost(member.clientHost())
                .setSubscribedTopicNames(member.topics())
                .setSubscribedTopicRegex(member.regex())
                .setAssignment(assignment(member.assignment()))
                .setTargetAssignment(assignment(member.target()))
                .setMemberType(member.classic() ? CLASSIC_MEMBER : CONSUMER_MEMBER);
    }

    private Assignment assignment(PartitionSet partitions) {
        return new Assignment()
                .setTopicPartitions(TopicNames.named(
                        node.metadata(),
                        partitions,
                        (topic, numbers) -> new TopicPartitions()
                                .setTopicId(TopicNames.kafka(topic.id()))
                                .setTopicName(topic.name())
                                .setPartitions(numbers)));
    }
}
