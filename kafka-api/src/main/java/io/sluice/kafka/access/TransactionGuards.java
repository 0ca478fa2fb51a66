/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.ALTER;
import static io.sluice.security.acl.Operation.CLUSTER_ACTION;
import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.Operation.IDEMPOTENT_WRITE;
import static io.sluice.security.acl.Operation.READ;
import static io.sluice.security.acl.Operation.WRITE;

import io.sluice.kafka.wire.ResponseEntries;
import io.sluice.log.ErrorCode;
import io.sluice.security.acl.Resource;
import io.sluice.security.acl.ResourceType;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;

/** The guards of the APIs for producer ids and transactions. */
final class TransactionGuards {
    /** From this version on, AddPartitionsToTxn is meant for brokers. */
    private static final short BROKERS_VERSION = 4;

    private TransactionGuards() {}

    static Verdict<InitProducerIdResponseData> initProducerId(Check check, InitProducerIdRequestData request) {
        String id = request.transactionalId();
        if (id == null && check.access().allowsAny(WRITE, ResourceType.TOPIC)) {
            return Verdict.pass();
        }
        return Verdict.whole(
                id == null ? check.cluster(IDEMPOTENT_WRITE) : check.transaction(WRITE, id),
                (response, denial) -> response.setErrorCode(denial.code()).setProducerEpoch((short) -1));
    }

    /** If one topic is denied, none is added. */
    static Verdict<AddPartitionsToTxnResponseData> addPartitions(Check check, AddPartitionsToTxnRequestData request) {
        if (check.version() >= BROKERS_VERSION) {
            return Verdict.whole(
                    check.cluster(CLUSTER_ACTION), (response, denial) -> response.setErrorCode(denial.code()));
        }
        Optional<Denial> transaction = check.transaction(WRITE, request.v3AndBelowTransactionalId());
        Map<String, Short> errors = new HashMap<>();
        for (AddPartitionsToTxnTopic topic : request.v3AndBelowTopics()) {
            transaction
                    .or(() -> check.topic(WRITE, topic.name()))
                    .ifPresent(denial -> errors.put(topic.name(), denial.code()));
        }
        if (transaction.isEmpty() && errors.isEmpty()) {
            return Verdict.pass();
        }
        return Verdict.refuse(response -> {
            for (AddPartitionsToTxnTopic topic : request.v3AndBelowTopics()) {
                short error = errors.getOrDefault(topic.name(), ErrorCode.OPERATION_NOT_ATTEMPTED.code());
                response.resultsByTopicV3AndBelow().add(refusedPartitions(topic, error));
            }
        });
    }

    private static AddPartitionsToTxnTopicResult refusedPartitions(AddPartitionsToTxnTopic topic, short error) {
        var answer = ResponseEntries.addPartitionsToTxnTopicResult().setName(topic.name());
        for (int partition : new LinkedHashSet<>(topic.partitions())) {
            answer.resultsByPartition()
                    .add(ResponseEntries.addPartitionsToTxnPartitionResult()
                            .setPartitionIndex(partition)
                            .setPartitionErrorCode(error));
        }
        return answer;
    }

    static Verdict<AddOffsetsToTxnResponseData> addOffsets(Check check, AddOffsetsToTxnRequestData request) {
        return Verdict.whole(
                offsets(check, request.transactionalId(), request.groupId()),
                (response, denial) -> response.setErrorCode(denial.code()));
    }

    private static Optional<Denial> offsets(Check check, String transactionalId, String group) {
        return check.transaction(WRITE, transactionalId).or(() -> check.group(READ, group));
    }

    static Verdict<TxnOffsetCommitResponseData> commitOffsets(Check check, TxnOffsetCommitRequestData request) {
        Optional<Denial> denial = offsets(check, request.transactionalId(), request.groupId());
        if (denial.isPresent()) {
            return Verdict.refuse(response ->
                    request.topics().forEach(topic -> response.topics().add(refusedCommit(topic, denial.get()))));
        }
        return Verdict.each(
                request.topics(),
                topic -> check.topic(READ, topic.name()),
                TransactionGuards::refusedCommit,
                TxnOffsetCommitResponseData::topics);
    }

    private static TxnOffsetCommitResponseTopic refusedCommit(TxnOffsetCommitRequestTopic topic, Denial denial) {
        var answer = new TxnOffsetCommitResponseTopic().setName(topic.name());
        for (var partition : topic.partitions()) {
            answer.partitions()
                    .add(new TxnOffsetCommitResponsePartition()
                            .setPartitionIndex(partition.partitionIndex())
                            .setErrorCode(denial.code()));
        }
        return answer;
    }

    static Verdict<EndTxnResponseData> end(Check check, EndTxnRequestData request) {
        return Verdict.whole(
                check.transaction(WRITE, request.transactionalId()),
                (response, denial) -> response.setErrorCode(denial.code()));
    }

    static Verdict<WriteTxnMarkersResponseData> writeMarkers(Check check, WriteTxnMarkersRequestData request) {
        if (check.hasOnCluster(CLUSTER_ACTION)) {
            return Verdict.pass();
        }
        return Verdict.whole(
                check.cluster(ALTER),
                (response, denial) ->
                        request.markers().forEach(marker -> response.markers().add(refusedMarker(marker, denial))));
    }

    private static WritableTxnMarkerResult refusedMarker(WritableTxnMarker marker, Denial denial) {
        var answer = new WritableTxnMarkerResult().setProducerId(marker.producerId());
        for (var topic : marker.topics()) {
            var result = new WritableTxnMarkerTopicResult().setName(topic.name());
            for (int partition : topic.partitionIndexes()) {
                result.partitions()
                        .add(new WritableTxnMarkerPartitionResult()
                                .setPartitionIndex(partition)
                                .setErrorCode(denial.code()));
            }
            answer.topics().add(result);
        }
        return answer;
    }

    static Verdict<DescribeTransactionsResponseData> describe(Check check, DescribeTransactionsRequestData request) {
        Verdict<DescribeTransactionsResponseData> verdict = Verdict.each(
                request.transactionalIds(),
                id -> check.transaction(DESCRIBE, id),
                (id, denial) -> new DescribeTransactionsResponseData.TransactionState()
                        .setTransactionalId(id)
                        .setErrorCode(denial.code()),
                DescribeTransactionsResponseData::transactionStates);
        return verdict.editServed(response -> response.transactionStates()
                .forEach(state -> state.topics().removeIf(topic -> check.hides(Resource.topic(topic.topic())))));
    }

    static Verdict<ListTransactionsResponseData> list(Check check, ListTransactionsRequestData request) {
        return Verdict.passAndEdit(response -> response.transactionStates()
                .removeIf(state -> check.hides(Resource.transactionalId(state.transactionalId()))));
    }
}
