/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.ResourceType.GROUP;
import static io.sluice.security.acl.ResourceType.TOPIC;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/** The requests of consumer groups, in both protocols. */
final class GroupCases {
    private GroupCases() {}

    static List<Case> all() {
        return List.of(
                Case.of(ApiRule.OFFSET_COMMIT, TOPIC, GroupCases::commit),
                Case.of(ApiRule.OFFSET_FETCH, TOPIC, GroupCases::fetch),
                Case.of(ApiRule.OFFSET_FETCH, GroupCases::fetchAll)
                        .named("of all")
                        .filtered()
                        .from(2)
                        .upTo(7),
                Case.of(ApiRule.OFFSET_FETCH, GROUP, GroupCases::fetchAll)
                        .named("of all")
                        .filtered()
                        .from(8),
                Case.of(ApiRule.FIND_COORDINATOR, scene -> find(scene, "group")).upTo(3),
                Case.of(ApiRule.FIND_COORDINATOR, GROUP, scene -> find(scene, "group"))
                        .from(4),
                Case.of(ApiRule.LIST_GROUPS, scene -> new ListGroupsRequestData())
                        .filtered(),
                Case.of(ApiRule.LIST_GROUPS, scene -> new ListGroupsRequestData())
                        .named("by the cluster")
                        .needing(Need.onCluster(DESCRIBE))
                        .filtered(),
                Case.of(ApiRule.JOIN_GROUP, GroupCases::join),
                Case.of(
                        ApiRule.HEARTBEAT,
                        scene -> new HeartbeatRequestData()
                                .setGroupId(Scene.GROUP)
                                .setMemberId("m")),
                Case.of(ApiRule.LEAVE_GROUP, GroupCases::leave),
                Case.of(ApiRule.SYNC_GROUP, GroupCases::sync),
                Case.of(ApiRule.DESCRIBE_GROUPS, GROUP, GroupCases::describe),
                Case.of(
                        ApiRule.DELETE_GROUPS,
                        GROUP,
                        scene -> new DeleteGroupsRequestData().setGroupsNames(scene.spare("group"))),
                Case.of(ApiRule.OFFSET_DELETE, TOPIC, GroupCases::deleteOffsets),
                Case.of(ApiRule.CONSUMER_GROUP_HEARTBEAT, TOPIC, scene -> heartbeat(scene.newName(), scene.topics())),
                Case.of(ApiRule.CONSUMER_GROUP_DESCRIBE, GROUP, GroupCases::describeConsumers));
    }

    static OffsetCommitRequestData commit(Scene scene) {
        var partitions = List.of(new OffsetCommitRequestPartition().setCommittedOffset(scene.permitted() ? 1 : 0));
        return new OffsetCommitRequestData()
                .setGroupId(Scene.GROUP)
                .setTopics(scene.topics(name -> new OffsetCommitRequestTopic()
                        .setName(name)
                        .setTopicId(scene.id(name))
                        .setPartitions(partitions)));
    }

    private static ApiMessage fetch(Scene scene) {
        var request = new OffsetFetchRequestData();
        if (scene.version() < 8) {
            return request.setGroupId(Scene.GROUP)
                    .setTopics(scene.topics(
                            name -> new OffsetFetchRequestTopic().setName(name).setPartitionIndexes(List.of(0))));
        }
        var topics = scene.topics(name -> new OffsetFetchRequestTopics()
                .setName(name)
                .setTopicId(scene.id(name))
                .setPartitionIndexes(List.of(0)));
        return request.setGroups(
                List.of(new OffsetFetchRequestGroup().setGroupId(Scene.GROUP).setTopics(topics)));
    }

    private static ApiMessage fetchAll(Scene scene) {
        var request = new OffsetFetchRequestData();
        if (scene.version() < 8) {
            return request.setGroupId(Scene.GROUP).setTopics(null);
        }
        for (String id : scene.names("group")) {
            request.groups().add(new OffsetFetchRequestGroup().setGroupId(id).setTopics(null));
        }
        return request;
    }

    static FindCoordinatorRequestData find(Scene scene, String kind) {
        var request = new FindCoordinatorRequestData();
        List<String> keys = scene.names(kind);
        return scene.version() < 4 ? request.setKey(keys.get(0)) : request.setCoordinatorKeys(keys);
    }

    private static ApiMessage join(Scene scene) {
        var request = new JoinGroupRequestData()
                .setGroupId(scene.newName())
                .setSessionTimeoutMs(60_000)
                .setRebalanceTimeoutMs(60_000)
                .setProtocolType("test");
        request.protocols().add(new JoinGroupRequestProtocol().setName("test"));
        return request;
    }

    private static ApiMessage leave(Scene scene) {
        var request = new LeaveGroupRequestData().setGroupId(Scene.GROUP);
        return scene.version() < 3
                ? request.setMemberId("m")
                : request.setMembers(List.of(new LeaveGroupRequestData.MemberIdentity().setMemberId("m")));
    }

    private static ApiMessage sync(Scene scene) {
        return new SyncGroupRequestData()
                .setGroupId(Scene.GROUP)
                .setMemberId(scene.newName())
                .setProtocolType("test")
                .setProtocolName("test");
    }

    private static ApiMessage describe(Scene scene) {
        return new DescribeGroupsRequestData()
                .setGroups(scene.names("group"))
                .setIncludeAuthorizedOperations(scene.version() >= 3);
    }

    private static ApiMessage deleteOffsets(Scene scene) {
        var request = new OffsetDeleteRequestData().setGroupId(Scene.GROUP);
        var partitions = List.of(new OffsetDeleteRequestPartition());
        request.topics()
                .addAll(scene.topics(
                        name -> new OffsetDeleteRequestTopic().setName(name).setPartitions(partitions)));
        return request;
    }

    static ConsumerGroupHeartbeatRequestData heartbeat(String group, List<String> topics) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(Uuid.randomUuid().toString())
                .setRebalanceTimeoutMs(60_000)
                .setSubscribedTopicNames(topics)
                .setTopicPartitions(List.of());
    }

    private static ApiMessage describeConsumers(Scene scene) {
        return new ConsumerGroupDescribeRequestData()
                .setGroupIds(scene.names("consumers"))
                .setIncludeAuthorizedOperations(true);
    }
}
