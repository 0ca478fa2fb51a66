/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.CLUSTER_ACTION;
import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.Operation.IDEMPOTENT_WRITE;
import static io.sluice.security.acl.Operation.WRITE;
import static io.sluice.security.acl.ResourceType.TOPIC;
import static io.sluice.security.acl.ResourceType.TRANSACTIONAL_ID;

import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** The requests of idempotent and transactional producers. */
final class TransactionCases {
    /** Not the id of the open transaction, so the coordinator gives the same answer each time. */
    private static final long PRODUCER = 999_999;

    private TransactionCases() {}

    static List<Case> all() {
        Need write = new Need(WRITE, TOPIC);
        return List.of(
                Case.of(ApiRule.LIST_TRANSACTIONS, scene -> new ListTransactionsRequestData())
                        .filtered(),
                Case.of(ApiRule.DESCRIBE_TRANSACTIONS, TRANSACTIONAL_ID, TransactionCases::describe),
                Case.of(ApiRule.DESCRIBE_TRANSACTIONS, TransactionCases::describe)
                        .named("with topics")
                        .needing(new Need(DESCRIBE, TRANSACTIONAL_ID), new Need(DESCRIBE, TOPIC))
                        .filtered(),
                Case.of(
                                ApiRule.FIND_COORDINATOR,
                                scene -> GroupCases.find(scene, "txn").setKeyType((byte) 1))
                        .named("of a transaction")
                        .needing(new Need(DESCRIBE, TRANSACTIONAL_ID))
                        .from(1),
                Case.of(ApiRule.INIT_PRODUCER_ID, scene -> init(scene.newName())),
                Case.of(ApiRule.INIT_PRODUCER_ID, scene -> init(null))
                        .named("by a topic")
                        .needing(write)
                        .refusedWith(31),
                Case.of(ApiRule.INIT_PRODUCER_ID, scene -> init(null))
                        .named("by the cluster")
                        .needing(Need.onCluster(IDEMPOTENT_WRITE)),
                Case.of(ApiRule.PRODUCE, TOPIC, TransactionCases::produce)
                        .named("in a transaction")
                        .needing(new Need(WRITE, TRANSACTIONAL_ID), write),
                Case.of(ApiRule.ADD_PARTITIONS_TO_TXN, TOPIC, TransactionCases::addPartitions)
                        .upTo(3),
                Case.of(ApiRule.ADD_PARTITIONS_TO_TXN, scene -> addPartitionsAsBroker())
                        .needing(Need.onCluster(CLUSTER_ACTION))
                        .from(4),
                Case.of(
                        ApiRule.ADD_OFFSETS_TO_TXN,
                        scene -> new AddOffsetsToTxnRequestData()
                                .setTransactionalId(Scene.TRANSACTION)
                                .setProducerId(PRODUCER)
                                .setGroupId(Scene.GROUP)),
                Case.of(ApiRule.TXN_OFFSET_COMMIT, TOPIC, TransactionCases::commitOffsets),
                Case.of(
                        ApiRule.END_TXN,
                        scene -> new EndTxnRequestData()
                                .setTransactionalId(Scene.TRANSACTION)
                                .setProducerId(PRODUCER)),
                Case.of(ApiRule.WRITE_TXN_MARKERS, TransactionCases::writeMarkers),
                Case.of(ApiRule.WRITE_TXN_MARKERS, TransactionCases::writeMarkers)
                        .named("as a broker")
                        .needing(Need.onCluster(CLUSTER_ACTION)));
    }

    private static ApiMessage describe(Scene scene) {
        return new DescribeTransactionsRequestData().setTransactionalIds(scene.names("txn"));
    }

    static ApiMessage init(String id) {
        return new InitProducerIdRequestData().setTransactionalId(id).setTransactionTimeoutMs(900_000);
    }

    static ProduceRequestData produce(Scene scene) {
        ProduceRequestData request = TopicCases.produce(scene).setTransactionalId(Scene.TRANSACTION);
        var records = MemoryRecords.withTransactionalRecords(
                Compression.NONE, PRODUCER, (short) 0, 0, new SimpleRecord(new byte[1]));
        request.topicData().forEach(topic -> topic.partitionData().get(0).setRecords(records));
        return request;
    }

    static AddPartitionsToTxnRequestData addPartitions(Scene scene) {
        var request = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(Scene.TRANSACTION)
                .setV3AndBelowProducerId(PRODUCER);
        request.v3AndBelowTopics().addAll(scene.topics(TransactionCases::firstPartition));
        return request;
    }

    private static ApiMessage addPartitionsAsBroker() {
        var transaction = new AddPartitionsToTxnTransaction()
                .setTransactionalId(Scene.TRANSACTION)
                .setProducerId(PRODUCER);
        transaction.topics().add(firstPartition(Scene.TOPIC));
        var request = new AddPartitionsToTxnRequestData();
        request.transactions().add(transaction);
        return request;
    }

    private static AddPartitionsToTxnTopic firstPartition(String topic) {
        return new AddPartitionsToTxnTopic().setName(topic).setPartitions(List.of(0));
    }

    private static ApiMessage commitOffsets(Scene scene) {
        var partitions = List.of(new TxnOffsetCommitRequestPartition());
        return new TxnOffsetCommitRequestData()
                .setTransactionalId(Scene.TRANSACTION)
                .setProducerId(PRODUCER)
                .setGroupId(Scene.GROUP)
                .setTopics(scene.topics(
                        name -> new TxnOffsetCommitRequestTopic().setName(name).setPartitions(partitions)));
    }

    private static ApiMessage writeMarkers(Scene scene) {
        var topics =
                scene.topics(name -> new WritableTxnMarkerTopic().setName(name).setPartitionIndexes(List.of(0)));
        return new WriteTxnMarkersRequestData()
                .setMarkers(
                        List.of(new WritableTxnMarker().setProducerId(PRODUCER).setTopics(topics)));
    }
}
