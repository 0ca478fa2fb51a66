/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.ALTER;
import static io.sluice.security.acl.Operation.CLUSTER_ACTION;
import static io.sluice.security.acl.Operation.CREATE;
import static io.sluice.security.acl.Operation.DELETE;
import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.Operation.DESCRIBE_CONFIGS;
import static io.sluice.security.acl.Operation.READ;

import io.sluice.kafka.wire.ResponseEntries;
import io.sluice.log.ErrorCode;
import io.sluice.security.acl.Resource;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;

/** The guards of the APIs that work on topics and their partitions. */
final class TopicGuards {
    private static final short DELETE_BY_ID_VERSION = 6;

    private TopicGuards() {}

    static Verdict<ListOffsetsResponseData> listOffsets(Check check, ListOffsetsRequestData request) {
        return Verdict.each(
                request.topics(),
                topic -> check.topic(DESCRIBE, topic.name()),
                TopicGuards::refusedOffsets,
                ListOffsetsResponseData::topics);
    }

    private static ListOffsetsTopicResponse refusedOffsets(ListOffsetsTopic topic, Denial denial) {
        var answer = new ListOffsetsTopicResponse().setName(topic.name());
        for (var partition : topic.partitions()) {
            answer.partitions()
                    .add(new ListOffsetsPartitionResponse()
                            .setPartitionIndex(partition.partitionIndex())
                            .setErrorCode(denial.code()));
        }
        return answer;
    }

    static Verdict<CreateTopicsResponseData> create(Check check, CreateTopicsRequestData request) {
        Verdict<CreateTopicsResponseData> verdict = check.hasOnCluster(CREATE)
                        && request.topics().stream().noneMatch(topic -> check.isOfQuery(topic.name()))
                ? Verdict.pass()
                : Verdict.each(
                        request.topics(),
                        topic -> check.on(CREATE, check.access().orCluster(CREATE, Resource.topic(topic.name()))),
                        (topic, denial) -> ResponseEntries.creatableTopicResult()
                                .setName(topic.name())
                                .setErrorCode(denial.code())
                                .setErrorMessage(denial.message()),
                        CreateTopicsResponseData::topics);
        return verdict.editServed(response -> response.topics().forEach(topic -> hideSettings(check, topic)));
    }

    private static void hideSettings(Check check, CreatableTopicResult topic) {
        if (topic.errorCode() == ErrorCode.NONE.code()
                && !check.access().allows(DESCRIBE_CONFIGS, Resource.topic(topic.name()))) {
            topic.setTopicConfigErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                    .setNumPartitions(-1)
                    .setReplicationFactor((short) -1)
                    .setConfigs(List.of());
        }
    }

    static Verdict<DeleteTopicsResponseData> delete(Check check, DeleteTopicsRequestData request) {
        if (check.hasOnCluster(DELETE)
                && request.topicNames().stream().noneMatch(check::isOfQuery)
                && request.topics().stream().noneMatch(topic -> mayBeOfQuery(check, topic))) {
            return Verdict.pass();
        }
        if (check.version() < DELETE_BY_ID_VERSION) {
            return Verdict.each(
                    request.topicNames(),
                    name -> deletion(check, name),
                    (name, denial) -> refusedDeletion(check, new DeleteTopicState().setName(name), denial),
                    DeleteTopicsResponseData::responses);
        }
        return Verdict.each(
                request.topics(),
                topic -> topic.name() == null ? deletion(check, topic.topicId()) : deletion(check, topic.name()),
                (topic, denial) -> refusedDeletion(check, topic, denial),
                DeleteTopicsResponseData::responses);
    }

    /** The handler could find an unknown id in newer metadata. */
    private static boolean mayBeOfQuery(Check check, DeleteTopicState topic) {
        return Optional.ofNullable(topic.name())
                .or(() -> check.topicName(topic.topicId()))
                .map(check::isOfQuery)
                .orElse(true);
    }

    private static Optional<Denial> deletion(Check check, Uuid id) {
        return check.topicName(id).filter(name -> clusterCovers(check, name)).isPresent()
                ? Optional.empty()
                : check.topic(DELETE, id);
    }

    private static boolean clusterCovers(Check check, String name) {
        return !check.isOfQuery(name) && check.hasOnCluster(DELETE);
    }

    /** The answer shows whether the topic exists, so the client must also be allowed to describe it. */
    private static Optional<Denial> deletion(Check check, String name) {
        if (clusterCovers(check, name)) {
            return Optional.empty();
        } else if (!check.hides(Resource.topic(name))
                && check.image().topic(name).isEmpty()) {
            return Optional.of(Denial.UNKNOWN_TOPIC);
        }
        return check.topic(DELETE, name).or(() -> check.topic(DESCRIBE, name));
    }

    private static DeletableTopicResult refusedDeletion(Check check, DeleteTopicState topic, Denial denial) {
        String name = topic.name() != null
                ? topic.name()
                : check.topicName(topic.topicId())
                        .filter(found -> !check.hides(Resource.topic(found)))
                        .orElse(null);
        return ResponseEntries.deletableTopicResult()
                .setName(name)
                .setTopicId(topic.topicId())
                .setErrorCode(denial.code())
                .setErrorMessage(denial.message());
    }

    static Verdict<DeleteRecordsResponseData> deleteRecords(Check check, DeleteRecordsRequestData request) {
        return Verdict.each(
                request.topics(),
                topic -> check.topic(DELETE, topic.name()),
                TopicGuards::refusedRecords,
                DeleteRecordsResponseData::topics);
    }

    private static DeleteRecordsTopicResult refusedRecords(DeleteRecordsTopic topic, Denial denial) {
        var answer = ResponseEntries.deleteRecordsTopicResult().setName(topic.name());
        topic.partitions().stream()
                .map(DeleteRecordsPartition::partitionIndex)
                .distinct()
                .map(partition -> ResponseEntries.deleteRecordsPartitionResult()
                        .setPartitionIndex(partition)
                        .setLowWatermark(-1)
                        .setErrorCode(denial.code()))
                .forEach(answer.partitions()::add);
        return answer;
    }

    static Verdict<OffsetForLeaderEpochResponseData> offsetForLeaderEpoch(
            Check check, OffsetForLeaderEpochRequestData request) {
        if (check.hasOnCluster(CLUSTER_ACTION)) {
            return Verdict.pass();
        }
        return Verdict.each(
                request.topics(),
                topic -> check.topic(DESCRIBE, topic.topic()),
                TopicGuards::refusedEpochs,
                OffsetForLeaderEpochResponseData::topics);
    }

    private static OffsetForLeaderTopicResult refusedEpochs(OffsetForLeaderTopic topic, Denial denial) {
        var answer = ResponseEntries.offsetForLeaderTopicResult().setTopic(topic.topic());
        for (var partition : topic.partitions()) {
            answer.partitions()
                    .add(new EpochEndOffset()
                            .setPartition(partition.partition())
                            .setErrorCode(denial.code()));
        }
        return answer;
    }

    static Verdict<CreatePartitionsResponseData> createPartitions(Check check, CreatePartitionsRequestData request) {
        return Verdict.each(
                request.topics(),
                topic -> check.topic(ALTER, topic.name()),
                (topic, denial) -> new CreatePartitionsTopicResult()
                        .setName(topic.name())
                        .setErrorCode(denial.code())
                        .setErrorMessage(denial.message()),
                CreatePartitionsResponseData::results);
    }

    static Verdict<DescribeProducersResponseData> describeProducers(Check check, DescribeProducersRequestData request) {
        return Verdict.each(
                request.topics(),
                topic -> check.topic(READ, topic.name()),
                TopicGuards::refusedProducers,
                DescribeProducersResponseData::topics);
    }

    private static TopicResponse refusedProducers(TopicRequest topic, Denial denial) {
        var answer = new TopicResponse().setName(topic.name());
        for (int partition : topic.partitionIndexes()) {
            answer.partitions()
                    .add(new PartitionResponse().setPartitionIndex(partition).setErrorCode(denial.code()));
        }
        return answer;
    }
}
