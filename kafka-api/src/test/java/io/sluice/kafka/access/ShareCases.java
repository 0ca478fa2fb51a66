/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.ResourceType.GROUP;
import static io.sluice.security.acl.ResourceType.TOPIC;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/** The requests of share groups. */
final class ShareCases {
    private static final String WITH_MEMBER = Scene.OWN + "-shares";
    private static final String EMPTY = Scene.OWN + "-queue";

    private ShareCases() {}

    static List<Case> all() {
        return List.of(
                Case.of(ApiRule.SHARE_GROUP_HEARTBEAT, TOPIC, scene -> heartbeat(scene.newName(), scene.topics())),
                Case.of(ApiRule.SHARE_GROUP_DESCRIBE, GROUP, ShareCases::describe),
                Case.of(ApiRule.SHARE_FETCH, TOPIC, ShareCases::fetch),
                Case.of(ApiRule.SHARE_ACKNOWLEDGE, TOPIC, ShareCases::acknowledge),
                Case.of(ApiRule.DESCRIBE_SHARE_GROUP_OFFSETS, TOPIC, ShareCases::describeOffsets),
                Case.of(ApiRule.DESCRIBE_SHARE_GROUP_OFFSETS, GROUP, ShareCases::describeAllOffsets)
                        .named("of all")
                        .filtered(),
                Case.of(ApiRule.ALTER_SHARE_GROUP_OFFSETS, TOPIC, ShareCases::alterOffsets),
                Case.of(ApiRule.DELETE_SHARE_GROUP_OFFSETS, TOPIC, ShareCases::deleteOffsets));
    }

    static ShareGroupHeartbeatRequestData heartbeat(String group, List<String> topics) {
        return new ShareGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(Uuid.randomUuid().toString())
                .setSubscribedTopicNames(topics);
    }

    private static ApiMessage describe(Scene scene) {
        return new ShareGroupDescribeRequestData()
                .setGroupIds(scene.names("shares"))
                .setIncludeAuthorizedOperations(true);
    }

    private static ShareFetchRequestData fetch(Scene scene) {
        var request = new ShareFetchRequestData()
                .setGroupId(WITH_MEMBER)
                .setMemberId(Uuid.randomUuid().toString())
                .setMaxRecords(1)
                .setBatchSize(1);
        for (String name : scene.topics()) {
            var topic = new FetchTopic().setTopicId(scene.id(name));
            topic.partitions().add(new ShareFetchRequestData.FetchPartition());
            request.topics().add(topic);
        }
        return request;
    }

    /** Opens a session first. */
    private static ApiMessage acknowledge(Scene scene) {
        ShareFetchRequestData opening = fetch(scene);
        scene.broker().answer(scene, same -> opening);
        var request = new ShareAcknowledgeRequestData()
                .setGroupId(WITH_MEMBER)
                .setMemberId(opening.memberId())
                .setShareSessionEpoch(1);
        var accepted = new ShareAcknowledgeRequestData.AcknowledgementBatch().setAcknowledgeTypes(List.of((byte) 1));
        for (String name : scene.topics()) {
            var topic = new AcknowledgeTopic().setTopicId(scene.id(name));
            topic.partitions().add(new AcknowledgePartition().setAcknowledgementBatches(List.of(accepted)));
            request.topics().add(topic);
        }
        return request;
    }

    private static ApiMessage describeOffsets(Scene scene) {
        var topics = scene.topics(name ->
                new DescribeShareGroupOffsetsRequestTopic().setTopicName(name).setPartitions(List.of(0)));
        var group =
                new DescribeShareGroupOffsetsRequestGroup().setGroupId(EMPTY).setTopics(topics);
        return new DescribeShareGroupOffsetsRequestData().setGroups(List.of(group));
    }

    private static ApiMessage describeAllOffsets(Scene scene) {
        var request = new DescribeShareGroupOffsetsRequestData();
        for (String id : scene.names("queue")) {
            request.groups()
                    .add(new DescribeShareGroupOffsetsRequestGroup()
                            .setGroupId(id)
                            .setTopics(null));
        }
        return request;
    }

    static AlterShareGroupOffsetsRequestData alterOffsets(Scene scene) {
        var request = new AlterShareGroupOffsetsRequestData().setGroupId(EMPTY);
        var partitions =
                List.of(new AlterShareGroupOffsetsRequestPartition().setStartOffset(scene.permitted() ? 1 : 0));
        request.topics()
                .addAll(scene.topics(name -> new AlterShareGroupOffsetsRequestTopic()
                        .setTopicName(name)
                        .setPartitions(partitions)));
        return request;
    }

    private static ApiMessage deleteOffsets(Scene scene) {
        if (scene.permitted()) {
            scene.broker().call(Account.ROOT, alterOffsets(scene), 0);
        }
        return new DeleteShareGroupOffsetsRequestData()
                .setGroupId(EMPTY)
                .setTopics(scene.topics(name -> new DeleteShareGroupOffsetsRequestTopic().setTopicName(name)));
    }
}
