/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupResponse.Assigned;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.TopicRights;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.RequestContext;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.TopicPartitions;

/** ConsumerGroupHeartbeat: a consumer joins, receives and confirms its assignment, and leaves (KIP-848). */
final class ConsumerGroupHeartbeatHandler
        implements ApiHandler<ConsumerGroupHeartbeatRequestData, ConsumerGroupHeartbeatResponseData> {
    private static final int FIRST_WITH_OWN_MEMBER_ID = 1;

    private final Coordinators coordinators;

    ConsumerGroupHeartbeatHandler(Coordinators coordinators) {
        this.coordinators = coordinators;
    }

    @Override
    public short apiKey() {
        return 68;
    }

    @Override
    public CompletionStage<ConsumerGroupHeartbeatResponseData> handle(
            RequestContext context, ConsumerGroupHeartbeatRequestData request) {
        EpochHeartbeat heartbeat = new EpochHeartbeat(
                GroupType.CONSUMER,
                request.groupId(),
                request.memberId(),
                request.memberEpoch(),
                request.instanceId(),
                request.rackId(),
                Clients.id(context),
                Clients.host(context),
                request.rebalanceTimeoutMs(),
                request.subscribedTopicNames() == null ? null : new HashSet<>(request.subscribedTopicNames()),
                request.subscribedTopicRegex(),
                request.serverAssignor(),
                owned(request),
                rights(context.access()));
        return coordinators
                .heartbeat(heartbeat, context.apiVersion() >= FIRST_WITH_OWN_MEMBER_ID)
                .thenApply(ConsumerGroupHeartbeatHandler::response);
    }

    private static TopicRights rights(Access access) {
        return access.isUnrestricted()
                ? TopicRights.ALL
                : new TopicRights(
                        List.of(access.session(), access.version()),
                        topic -> access.allows(Operation.DESCRIBE, Resource.topic(topic)));
    }

    private static PartitionSet owned(ConsumerGroupHeartbeatRequestData request) {
        if (request.topicPartitions() == null) {
            return null;
        }
        PartitionSet.Builder owned = new PartitionSet.Builder();
        request.topicPartitions().forEach(topic -> owned.addAll(TopicNames.java(topic.topicId()), topic.partitions()));
        return owned.build();
    }

    private static ConsumerGroupHeartbeatResponseData response(Assigned assigned) {
        ConsumerGroupHeartbeatResponseData response = new ConsumerGroupHeartbeatResponseData()
                .setErrorCode(assigned.error().code())
                .setErrorMessage(assigned.message())
                .setMemberId(assigned.memberId())
                .setMemberEpoch(assigned.memberEpoch())
                .setHeartbeatIntervalMs(assigned.heartbeatIntervalMs());
        if (assigned.assignment() != null) {
            List<TopicPartitions> topics = new ArrayList<>();
            assigned.assignment()
                    .byTopic()
                    .forEach((id, partitions) -> topics.add(new TopicPartitions()
                            .setTopicId(TopicNames.kafka(id))
                            .setPartitions(partitions)));
            response.setAssignment(new Assignment().setTopicPartitions(topics));
        }
        return response;
    }
}
