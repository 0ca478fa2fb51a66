/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.CLUSTER_ACTION;
import static io.sluice.security.acl.Operation.CREATE;
import static io.sluice.security.acl.Operation.DELETE;
import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.ResourceType.TOPIC;

import io.sluice.kafka.testing.Batches;
import java.util.List;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiMessage;

/** The requests for topics and their records. */
final class TopicCases {
    static final int TIMEOUT_MS = 80_000;

    private TopicCases() {}

    static List<Case> all() {
        Need describe = new Need(DESCRIBE, TOPIC);
        return List.of(
                Case.of(ApiRule.PRODUCE, TOPIC, TopicCases::produce),
                Case.of(ApiRule.FETCH, TOPIC, TopicCases::fetch),
                Case.of(ApiRule.LIST_OFFSETS, TOPIC, TopicCases::listOffsets),
                Case.of(ApiRule.METADATA, TOPIC, scene -> metadata(scene, scene.topics())),
                Case.of(ApiRule.METADATA, TOPIC, TopicCases::metadataById)
                        .named("by id")
                        .from(12),
                Case.of(ApiRule.METADATA, TopicCases::allMetadata)
                        .named("of all")
                        .filtered(),
                Case.of(ApiRule.DESCRIBE_TOPIC_PARTITIONS, TOPIC, TopicCases::describePartitions),
                Case.of(ApiRule.DESCRIBE_TOPIC_PARTITIONS, scene -> new DescribeTopicPartitionsRequestData())
                        .named("of all")
                        .filtered(),
                Case.of(ApiRule.METADATA, scene -> metadata(scene, scene.newTopics()))
                        .named("creating")
                        .needing(describe, new Need(CREATE, TOPIC))
                        .from(12),
                Case.of(ApiRule.METADATA, scene -> metadata(scene, scene.newTopics()))
                        .named("creating by the cluster")
                        .needing(describe, Need.onCluster(CREATE))
                        .refusedWith(29)
                        .upTo(0),
                Case.of(ApiRule.CREATE_TOPICS, TOPIC, scene -> create(scene.newTopics())),
                Case.of(ApiRule.CREATE_TOPICS, scene -> create(scene.newTopics()))
                        .named("by the cluster")
                        .needing(Need.onCluster(CREATE))
                        .refusedWith(29)
                        .from(7),
                Case.of(ApiRule.DELETE_TOPICS, TOPIC, TopicCases::delete),
                Case.of(ApiRule.DELETE_TOPICS, TOPIC, TopicCases::deleteById)
                        .named("by id")
                        .from(6),
                Case.of(ApiRule.DELETE_TOPICS, TopicCases::delete)
                        .named("by the cluster")
                        .needing(Need.onCluster(DELETE))
                        .refusedWith(29)
                        .from(6),
                Case.of(ApiRule.OFFSET_FOR_LEADER_EPOCH, TOPIC, TopicCases::epochs),
                Case.of(ApiRule.OFFSET_FOR_LEADER_EPOCH, TopicCases::epochs)
                        .named("by the cluster")
                        .needing(Need.onCluster(CLUSTER_ACTION))
                        .refusedWith(29),
                Case.of(ApiRule.DELETE_RECORDS, TOPIC, TopicCases::deleteRecords),
                Case.of(ApiRule.CREATE_PARTITIONS, TOPIC, TopicCases::createPartitions),
                Case.of(ApiRule.DESCRIBE_PRODUCERS, TOPIC, TopicCases::describeProducers));
    }

    static ProduceRequestData produce(Scene scene) {
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MS);
        for (String name : scene.topics()) {
            var partition = new PartitionProduceData().setRecords(Batches.of("value"));
            request.topicData()
                    .add(new TopicProduceData()
                            .setName(name)
                            .setTopicId(scene.id(name))
                            .setPartitionData(List.of(partition)));
        }
        return request;
    }

    private static ApiMessage fetch(Scene scene) {
        var partitions = List.of(new FetchRequestData.FetchPartition().setPartitionMaxBytes(1000));
        return new FetchRequestData()
                .setTopics(scene.topics(name -> new FetchTopic()
                        .setTopic(name)
                        .setTopicId(scene.id(name))
                        .setPartitions(partitions)));
    }

    private static ApiMessage listOffsets(Scene scene) {
        var partitions = List.of(new ListOffsetsPartition().setTimestamp(-1));
        return new ListOffsetsRequestData()
                .setReplicaId(-1)
                .setTopics(scene.topics(
                        name -> new ListOffsetsTopic().setName(name).setPartitions(partitions)));
    }

    private static MetadataRequestData metadata(Scene scene, List<String> names) {
        return new MetadataRequestData()
                .setTopics(names.stream()
                        .map(name -> new MetadataRequestTopic().setName(name))
                        .toList())
                .setIncludeTopicAuthorizedOperations(scene.version() >= 8)
                .setIncludeClusterAuthorizedOperations(scene.version() >= 8 && scene.version() <= 10);
    }

    private static ApiMessage metadataById(Scene scene) {
        return metadata(scene, List.of())
                .setTopics(scene.topics(
                        name -> new MetadataRequestTopic().setName(null).setTopicId(scene.id(name))));
    }

    private static ApiMessage allMetadata(Scene scene) {
        return metadata(scene, List.of()).setTopics(scene.version() == 0 ? List.of() : null);
    }

    private static ApiMessage describePartitions(Scene scene) {
        return new DescribeTopicPartitionsRequestData()
                .setTopics(scene.topics(name -> new DescribeTopicPartitionsRequestData.TopicRequest().setName(name)));
    }

    static ApiMessage create(List<String> names) {
        var request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        for (String name : names) {
            request.topics()
                    .add(new CreatableTopic().setName(name).setNumPartitions(1).setReplicationFactor((short) 1));
        }
        return request;
    }

    private static ApiMessage delete(Scene scene) {
        var request = new DeleteTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        if (scene.version() < 6) {
            return request.setTopicNames(scene.spareTopics());
        }
        scene.spareTopics().forEach(name -> request.topics().add(new DeleteTopicState().setName(name)));
        return request;
    }

    private static ApiMessage deleteById(Scene scene) {
        var request = new DeleteTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        scene.spareTopics().forEach(name -> request.topics().add(new DeleteTopicState().setTopicId(scene.id(name))));
        return request;
    }

    private static ApiMessage deleteRecords(Scene scene) {
        var partitions = List.of(new DeleteRecordsPartition().setOffset(1));
        return new DeleteRecordsRequestData()
                .setTimeoutMs(TIMEOUT_MS)
                .setTopics(scene.topics(
                        name -> new DeleteRecordsTopic().setName(name).setPartitions(partitions)));
    }

    private static ApiMessage epochs(Scene scene) {
        var request = new OffsetForLeaderEpochRequestData();
        var partitions = List.of(new OffsetForLeaderPartition());
        request.topics()
                .addAll(scene.topics(
                        name -> new OffsetForLeaderTopic().setTopic(name).setPartitions(partitions)));
        return request;
    }

    private static ApiMessage createPartitions(Scene scene) {
        var request = new CreatePartitionsRequestData().setTimeoutMs(TIMEOUT_MS);
        for (String name : scene.spareTopics()) {
            request.topics()
                    .add(new CreatePartitionsTopic().setName(name).setCount(2).setAssignments(null));
        }
        return request;
    }

    private static ApiMessage describeProducers(Scene scene) {
        return new DescribeProducersRequestData()
                .setTopics(scene.topics(name -> new DescribeProducersRequestData.TopicRequest()
                        .setName(name)
                        .setPartitionIndexes(List.of(0))));
    }
}
