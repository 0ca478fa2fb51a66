/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import io.sluice.kafka.testing.Batches;
import io.sluice.kafka.testing.RawClient;
import io.sluice.kafka.testing.StreamsJoins;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Requests that are all right, in every version: what the fuzz test damages. */
final class RequestSeeds {
    private final String topic;
    private final Uuid topicId;
    private final List<byte[]> frames = new ArrayList<>();

    /** Versions that can't carry one of the fields. */
    private int skipped;

    private RequestSeeds(String topic, Uuid topicId) {
        this.topic = topic;
        this.topicId = topicId;
    }

    /** Whole frames, with their length. */
    static List<byte[]> of(String topic, Uuid topicId, Iterable<Short> apiKeys) {
        RequestSeeds seeds = new RequestSeeds(topic, topicId);
        seeds.records();
        seeds.metadata();
        seeds.groups();
        seeds.shares();
        seeds.streams();
        seeds.transactions();
        seeds.transactionTools();
        for (short key : apiKeys) {
            seeds.empty(ApiMessageType.fromApiKey(key));
        }
        if (seeds.skipped * 4 > seeds.frames.size()) {
            throw new AssertionError(seeds.skipped + " of the requests can't be written");
        }
        return seeds.frames;
    }

    private void add(ApiMessage request, int from, int to) {
        for (int version = from; version <= to; version++) {
            try {
                ByteBuffer frame = RawClient.frame(request, (short) version, 7, "fuzz");
                byte[] bytes = new byte[frame.remaining()];
                frame.get(bytes);
                frames.add(bytes);
            } catch (UnsupportedVersionException | NullPointerException e) {
                skipped++;
            }
        }
    }

    /** A request of this API without content. */
    private void empty(ApiMessageType type) {
        add(type.newRequest(), type.lowestSupportedVersion(), type.highestSupportedVersion(false));
    }

    private void shares() {
        var fetched = new ShareFetchRequestData.FetchTopic().setTopicId(topicId);
        fetched.partitions().add(new ShareFetchRequestData.FetchPartition());
        var fetch = new ShareFetchRequestData()
                .setGroupId("workers")
                .setMemberId("m")
                .setMaxRecords(10);
        fetch.topics().add(fetched);
        add(fetch, 1, 2);
        var batch = new ShareAcknowledgeRequestData.AcknowledgementBatch()
                .setLastOffset(1)
                .setAcknowledgeTypes(List.of((byte) 1, (byte) 2));
        var acknowledged = new ShareAcknowledgeRequestData.AcknowledgeTopic().setTopicId(topicId);
        acknowledged
                .partitions()
                .add(new ShareAcknowledgeRequestData.AcknowledgePartition().setAcknowledgementBatches(List.of(batch)));
        var acknowledge = new ShareAcknowledgeRequestData()
                .setGroupId("workers")
                .setMemberId("m")
                .setShareSessionEpoch(-1);
        acknowledge.topics().add(acknowledged);
        add(acknowledge, 1, 2);
    }

    private void streams() {
        var writer = StreamsJoins.stateful(topic, StreamsJoins.topic("app-log"))
                .setRepartitionSinkTopics(List.of("app-words"))
                .setCopartitionGroups(List.of(
                        new StreamsGroupHeartbeatRequestData.CopartitionGroup().setSourceTopics(List.of((short) 0))));
        var reader = StreamsJoins.stateless()
                .setSubtopologyId("1")
                .setRepartitionSourceTopics(List.of(StreamsJoins.topic("app-words")));
        var heartbeat =
                StreamsJoins.join("app", writer, reader).setMemberId("m").setProcessId("p");
        add(heartbeat, 0, 0);
        var tasks = new StreamsGroupHeartbeatRequestData.TaskIds()
                .setSubtopologyId("0")
                .setPartitions(List.of(0));
        add(heartbeat.setTopology(null).setMemberEpoch(2).setActiveTasks(List.of(tasks)), 0, 0);
        add(heartbeat.setMemberEpoch(-1), 0, 0);
        add(new StreamsGroupDescribeRequestData().setGroupIds(List.of("app")), 0, 0);
    }

    private void records() {
        for (boolean byId : new boolean[] {false, true}) {
            ProduceRequestData.TopicProduceData produced = new ProduceRequestData.TopicProduceData();
            FetchRequestData.FetchTopic fetched = new FetchRequestData.FetchTopic();
            if (byId) {
                produced.setTopicId(topicId);
                fetched.setTopicId(topicId);
            } else {
                produced.setName(topic);
                fetched.setTopic(topic);
            }
            produced.partitionData()
                    .add(new ProduceRequestData.PartitionProduceData()
                            .setIndex(0)
                            .setRecords(Batches.of("one", "two", "three")));
            fetched.partitions()
                    .add(new FetchRequestData.FetchPartition().setPartition(0).setPartitionMaxBytes(10_000));
            ProduceRequestData produce =
                    new ProduceRequestData().setAcks((short) -1).setTimeoutMs(1_000);
            produce.topicData().add(produced);
            FetchRequestData fetch =
                    new FetchRequestData().setMaxWaitMs(0).setMinBytes(0).setSessionEpoch(0);
            fetch.topics().add(fetched);
            add(produce, byId ? 13 : 3, byId ? 13 : 12);
            add(fetch, byId ? 13 : 4, byId ? 18 : 12);
        }
        ListOffsetsRequestData offsets = new ListOffsetsRequestData()
                .setReplicaId(-1)
                .setTopics(List.of(new ListOffsetsRequestData.ListOffsetsTopic()
                        .setName(topic)
                        .setPartitions(
                                List.of(new ListOffsetsRequestData.ListOffsetsPartition().setTimestamp(1_000)))));
        add(offsets, 1, 11);
        add(new InitProducerIdRequestData().setTransactionalId(null).setTransactionTimeoutMs(1_000), 0, 5);
    }

    private void metadata() {
        add(new ApiVersionsRequestData().setClientSoftwareName("fuzz").setClientSoftwareVersion("1"), 0, 4);
        add(
                new MetadataRequestData()
                        .setAllowAutoTopicCreation(false)
                        .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(topic))),
                0,
                13);
        CreateTopicsRequestData create =
                new CreateTopicsRequestData().setValidateOnly(true).setTimeoutMs(100);
        create.topics()
                .add(new CreateTopicsRequestData.CreatableTopic()
                        .setName("new")
                        .setNumPartitions(1)
                        .setReplicationFactor((short) 1));
        add(create, 2, 7);
        add(
                new DescribeConfigsRequestData()
                        .setResources(List.of(new DescribeConfigsRequestData.DescribeConfigsResource()
                                .setResourceType((byte) 2)
                                .setResourceName(topic))),
                1,
                4);
    }

    private void transactions() {
        add(new FindCoordinatorRequestData().setKey("tx").setKeyType((byte) 1), 1, 3);
        add(new InitProducerIdRequestData().setTransactionalId("tx").setTransactionTimeoutMs(1_000), 0, 5);
        var topics = new AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection();
        topics.add(new AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic()
                .setName(topic)
                .setPartitions(List.of(0)));
        add(
                new AddPartitionsToTxnRequestData()
                        .setV3AndBelowTransactionalId("tx")
                        .setV3AndBelowTopics(topics),
                0,
                3);
        var several = new AddPartitionsToTxnRequestData();
        several.transactions()
                .add(new AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction()
                        .setTransactionalId("tx")
                        .setTopics(topics));
        add(several, 4, 5);
        add(new AddOffsetsToTxnRequestData().setTransactionalId("tx").setGroupId("group"), 0, 4);
        add(
                new TxnOffsetCommitRequestData()
                        .setTransactionalId("tx")
                        .setGroupId("group")
                        .setTopics(List.of(new TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic()
                                .setName(topic)
                                .setPartitions(
                                        List.of(new TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition())))),
                0,
                5);
        add(new EndTxnRequestData().setTransactionalId("tx"), 0, 5);
        var records = MemoryRecords.withTransactionalRecords(
                Compression.NONE, 1, (short) 0, 0, new SimpleRecord(1_000, new byte[1]));
        var produce = new ProduceRequestData().setTransactionalId("tx").setAcks((short) -1);
        produce.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData().setRecords(records))));
        add(produce, 10, 12);
    }

    private void transactionTools() {
        var marker = new WriteTxnMarkersRequestData.WritableTxnMarker()
                .setTopics(List.of(new WriteTxnMarkersRequestData.WritableTxnMarkerTopic()
                        .setName(topic)
                        .setPartitionIndexes(List.of(0))));
        add(new WriteTxnMarkersRequestData().setMarkers(List.of(marker)), 1, 2);
        add(new DescribeTransactionsRequestData().setTransactionalIds(List.of("tx")), 0, 0);
        add(
                new ListTransactionsRequestData()
                        .setStateFilters(List.of("Empty"))
                        .setProducerIdFilters(List.of(1L)),
                0,
                2);
        add(new ListTransactionsRequestData().setTransactionalIdPattern("(t[a-z]{1,3})+"), 2, 2);
    }

    private void groups() {
        add(new FindCoordinatorRequestData().setKey("group"), 0, 3);
        add(new FindCoordinatorRequestData().setCoordinatorKeys(List.of("group")), 4, 6);
        JoinGroupRequestData join = new JoinGroupRequestData()
                .setGroupId("group")
                .setSessionTimeoutMs(6_000)
                .setRebalanceTimeoutMs(1_000)
                .setProtocolType("consumer");
        join.protocols()
                .add(new JoinGroupRequestData.JoinGroupRequestProtocol()
                        .setName("range")
                        .setMetadata(new byte[20]));
        add(join, 0, 9);
        add(
                new OffsetCommitRequestData()
                        .setGroupId("group")
                        .setTopics(List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic()
                                .setName(topic)
                                .setPartitions(List.of(new OffsetCommitRequestData.OffsetCommitRequestPartition())))),
                2,
                9);
        add(
                new OffsetFetchRequestData()
                        .setGroupId("group")
                        .setTopics(List.of(new OffsetFetchRequestData.OffsetFetchRequestTopic()
                                .setName(topic)
                                .setPartitionIndexes(List.of(0)))),
                1,
                7);
    }
}
