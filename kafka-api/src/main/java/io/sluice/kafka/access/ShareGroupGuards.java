/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.DELETE;
import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.Operation.READ;

import io.sluice.kafka.wire.ResponseEntries;
import io.sluice.security.acl.Resource;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;

/** The guards of the APIs for the members and offsets of share groups (KIP-932). */
final class ShareGroupGuards {
    private ShareGroupGuards() {}

    static Verdict<ShareGroupHeartbeatResponseData> heartbeat(Check check, ShareGroupHeartbeatRequestData request) {
        return Verdict.whole(
                check.membership(request.groupId(), request.subscribedTopicNames()),
                (response, denial) -> response.setErrorCode(denial.code()).setErrorMessage(denial.message()));
    }

    static Verdict<ShareGroupDescribeResponseData> describe(Check check, ShareGroupDescribeRequestData request) {
        Verdict<ShareGroupDescribeResponseData> verdict = Verdict.each(
                request.groupIds(),
                id -> check.group(DESCRIBE, id),
                ShareGroupGuards::refusedGroup,
                ShareGroupDescribeResponseData::groups);
        return verdict.editServed(response -> response.groups().replaceAll(group -> visible(check, group)));
    }

    private static DescribedGroup visible(Check check, DescribedGroup group) {
        Stream<String> assigned = group.members().stream()
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .map(topic -> topic.topicName());
        group.setAuthorizedOperations(check.groupOperations(group.groupId(), group.authorizedOperations()));
        return check.topics(DESCRIBE, assigned)
                .map(denial -> refusedGroup(group.groupId(), denial))
                .orElse(group);
    }

    private static DescribedGroup refusedGroup(String id, Denial denial) {
        return new DescribedGroup().setGroupId(id).setErrorCode(denial.code()).setErrorMessage(denial.message());
    }

    static Verdict<DescribeShareGroupOffsetsResponseData> describeOffsets(
            Check check, DescribeShareGroupOffsetsRequestData request) {
        Verdict<DescribeShareGroupOffsetsResponseData> groups = Verdict.each(
                request.groups(),
                group -> check.group(DESCRIBE, group.groupId()),
                (group, denial) -> new DescribeShareGroupOffsetsResponseGroup()
                        .setGroupId(group.groupId())
                        .setErrorCode(denial.code())
                        .setErrorMessage(denial.message()),
                DescribeShareGroupOffsetsResponseData::groups);
        return groups.within(
                request.groups(), group -> describeTopics(check, group), DescribeShareGroupOffsetsResponseData::groups);
    }

    private static Verdict<DescribeShareGroupOffsetsResponseGroup> describeTopics(
            Check check, DescribeShareGroupOffsetsRequestGroup group) {
        if (group.topics() == null) {
            return Verdict.passAndEdit(
                    answer -> answer.topics().removeIf(topic -> check.hides(Resource.topic(topic.topicName()))));
        }
        return Verdict.each(
                group.topics(),
                topic -> check.topic(DESCRIBE, topic.topicName()),
                ShareGroupGuards::refusedOffsets,
                DescribeShareGroupOffsetsResponseGroup::topics);
    }

    private static DescribeShareGroupOffsetsResponseTopic refusedOffsets(
            DescribeShareGroupOffsetsRequestTopic topic, Denial denial) {
        var answer = new DescribeShareGroupOffsetsResponseTopic().setTopicName(topic.topicName());
        for (int partition : topic.partitions()) {
            answer.partitions()
                    .add(new DescribeShareGroupOffsetsResponsePartition()
                            .setPartitionIndex(partition)
                            .setStartOffset(-1)
                            .setErrorCode(denial.code()));
        }
        return answer;
    }

    static Verdict<AlterShareGroupOffsetsResponseData> alterOffsets(
            Check check, AlterShareGroupOffsetsRequestData request) {
        Optional<Denial> group = check.group(READ, request.groupId());
        if (group.isPresent()) {
            return Verdict.whole(
                    group,
                    (response, denial) -> response.setErrorCode(denial.code()).setErrorMessage(denial.message()));
        }
        return Verdict.each(
                request.topics(),
                topic -> check.topic(READ, topic.topicName()),
                ShareGroupGuards::refusedChange,
                AlterShareGroupOffsetsResponseData::responses);
    }

    private static AlterShareGroupOffsetsResponseTopic refusedChange(
            AlterShareGroupOffsetsRequestTopic topic, Denial denial) {
        var answer = ResponseEntries.alterShareGroupOffsetsResponseTopic().setTopicName(topic.topicName());
        for (var partition : topic.partitions()) {
            answer.partitions()
                    .add(new AlterShareGroupOffsetsResponsePartition()
                            .setPartitionIndex(partition.partitionIndex())
                            .setErrorCode(denial.code()));
        }
        return answer;
    }

    static Verdict<DeleteShareGroupOffsetsResponseData> deleteOffsets(
            Check check, DeleteShareGroupOffsetsRequestData request) {
        Optional<Denial> group = check.group(DELETE, request.groupId());
        if (group.isPresent()) {
            return Verdict.whole(
                    group,
                    (response, denial) -> response.setErrorCode(denial.code()).setErrorMessage(denial.message()));
        }
        return Verdict.each(
                request.topics(),
                topic -> check.topic(READ, topic.topicName()),
                (topic, denial) -> new DeleteShareGroupOffsetsResponseTopic()
                        .setTopicName(topic.topicName())
                        .setErrorCode(denial.code())
                        .setErrorMessage(denial.message()),
                DeleteShareGroupOffsetsResponseData::responses);
    }
}
