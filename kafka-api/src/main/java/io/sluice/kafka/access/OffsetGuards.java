/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.DELETE;
import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.Operation.READ;

import io.sluice.kafka.wire.ResponseEntries;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;

/** The guards of the APIs for the committed offsets of consumer groups. */
final class OffsetGuards {
    private static final short GROUP_ERROR_VERSION = 2;
    private static final short MANY_GROUPS_VERSION = 8;
    private static final short TOPIC_IDS_VERSION = 10;

    private OffsetGuards() {}

    static Verdict<OffsetCommitResponseData> commit(Check check, OffsetCommitRequestData request) {
        Optional<Denial> group = check.group(READ, request.groupId());
        if (group.isPresent()) {
            return Verdict.refuse(response ->
                    request.topics().forEach(topic -> response.topics().add(refusedCommit(topic, group.get()))));
        }
        return Verdict.each(
                request.topics(),
                topic -> topic(check, READ, topic.name(), topic.topicId()),
                OffsetGuards::refusedCommit,
                OffsetCommitResponseData::topics);
    }

    private static Optional<Denial> topic(Check check, Operation operation, String name, Uuid id) {
        return check.version() >= TOPIC_IDS_VERSION ? check.topic(operation, id) : check.topic(operation, name);
    }

    private static OffsetCommitResponseTopic refusedCommit(OffsetCommitRequestTopic topic, Denial denial) {
        var answer = new OffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
        for (var partition : topic.partitions()) {
            answer.partitions()
                    .add(new OffsetCommitResponsePartition()
                            .setPartitionIndex(partition.partitionIndex())
                            .setErrorCode(denial.code()));
        }
        return answer;
    }

    static Verdict<OffsetFetchResponseData> fetch(Check check, OffsetFetchRequestData request) {
        if (check.version() < MANY_GROUPS_VERSION) {
            return fetchSingleGroup(check, request);
        }
        Verdict<OffsetFetchResponseData> groups = Verdict.each(
                request.groups(),
                group -> check.group(DESCRIBE, group.groupId()),
                (group, denial) -> new OffsetFetchResponseGroup()
                        .setGroupId(group.groupId())
                        .setErrorCode(denial.code()),
                OffsetFetchResponseData::groups);
        return groups.within(request.groups(), group -> fetchTopics(check, group), OffsetFetchResponseData::groups);
    }

    private static Verdict<OffsetFetchResponseGroup> fetchTopics(Check check, OffsetFetchRequestGroup group) {
        if (group.topics() == null) {
            return Verdict.passAndEdit(answer -> answer.topics().removeIf(topic -> isHidden(check, topic)));
        }
        return Verdict.each(
                group.topics(),
                topic -> topic(check, DESCRIBE, topic.name(), topic.topicId()),
                OffsetGuards::refusedFetch,
                OffsetFetchResponseGroup::topics);
    }

    private static boolean isHidden(Check check, OffsetFetchResponseTopics topic) {
        Optional<String> name =
                check.version() >= TOPIC_IDS_VERSION ? check.topicName(topic.topicId()) : Optional.of(topic.name());
        return name.isEmpty() || check.hides(Resource.topic(name.get()));
    }

    private static OffsetFetchResponseTopics refusedFetch(OffsetFetchRequestTopics topic, Denial denial) {
        var answer = new OffsetFetchResponseTopics().setName(topic.name()).setTopicId(topic.topicId());
        for (int partition : topic.partitionIndexes()) {
            answer.partitions()
                    .add(new OffsetFetchResponsePartitions()
                            .setPartitionIndex(partition)
                            .setCommittedOffset(-1)
                            .setErrorCode(denial.code()));
        }
        return answer;
    }

    private static Verdict<OffsetFetchResponseData> fetchSingleGroup(Check check, OffsetFetchRequestData request) {
        Optional<Denial> group = check.group(DESCRIBE, request.groupId());
        if (group.isPresent()) {
            return Verdict.refuse(response -> refuseSingleGroup(check, request, response, group.get()));
        }
        if (request.topics() == null) {
            return Verdict.passAndEdit(
                    response -> response.topics().removeIf(topic -> check.hides(Resource.topic(topic.name()))));
        }
        return Verdict.each(
                request.topics(),
                topic -> check.topic(DESCRIBE, topic.name()),
                OffsetGuards::refusedInSingleGroup,
                OffsetFetchResponseData::topics);
    }

    private static void refuseSingleGroup(
            Check check, OffsetFetchRequestData request, OffsetFetchResponseData response, Denial denial) {
        if (check.version() >= GROUP_ERROR_VERSION) {
            response.setErrorCode(denial.code());
        } else if (request.topics() != null) {
            request.topics().forEach(topic -> response.topics().add(refusedInSingleGroup(topic, denial)));
        }
    }

    private static OffsetFetchResponseTopic refusedInSingleGroup(OffsetFetchRequestTopic topic, Denial denial) {
        var answer = new OffsetFetchResponseTopic().setName(topic.name());
        for (int partition : topic.partitionIndexes()) {
            answer.partitions()
                    .add(new OffsetFetchResponsePartition()
                            .setPartitionIndex(partition)
                            .setCommittedOffset(-1)
                            .setErrorCode(denial.code()));
        }
        return answer;
    }

    static Verdict<OffsetDeleteResponseData> delete(Check check, OffsetDeleteRequestData request) {
        Optional<Denial> group = check.group(DELETE, request.groupId());
        if (group.isPresent()) {
            return Verdict.refuse(response -> response.setErrorCode(group.get().code()));
        }
        return Verdict.each(
                request.topics(),
                topic -> check.topic(READ, topic.name()),
                OffsetGuards::refusedDeletion,
                OffsetDeleteResponseData::topics);
    }

    private static OffsetDeleteResponseTopic refusedDeletion(OffsetDeleteRequestTopic topic, Denial denial) {
        var answer = ResponseEntries.offsetDeleteResponseTopic().setName(topic.name());
        topic.partitions().stream()
                .map(OffsetDeleteRequestPartition::partitionIndex)
                .distinct()
                .map(partition -> ResponseEntries.offsetDeleteResponsePartition()
                        .setPartitionIndex(partition)
                        .setErrorCode(denial.code()))
                .forEach(answer.partitions()::add);
        return answer;
    }
}
