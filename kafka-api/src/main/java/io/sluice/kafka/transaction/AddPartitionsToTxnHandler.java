/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.transaction;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.PartAnswers;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.wire.ResponseEntries;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;

/** AddPartitionsToTxn: adds all of the partitions or none. From version 4 on, a request has several transactions and may only verify them. */
final class AddPartitionsToTxnHandler
        implements ApiHandler<AddPartitionsToTxnRequestData, AddPartitionsToTxnResponseData> {
    private static final short KEY = 24;
    private static final short FIRST_WITH_FENCED = 2;
    private static final short FIRST_WITH_MANY = 4;
    private static final short FIRST_WITH_ABORTABLE = 5;

    /** A partition of the request and its place in the response. */
    private record Part(NamedPartition named, AddPartitionsToTxnPartitionResult result) {}

    private final LocalCoordinators coordinators;
    private final Node node;

    AddPartitionsToTxnHandler(HandlerServices services) {
        this.coordinators = new LocalCoordinators(services.node());
        this.node = services.node();
    }

    @Override
    public short apiKey() {
        return KEY;
    }

    @Override
    public CompletionStage<AddPartitionsToTxnResponseData> handle(
            RequestContext context, AddPartitionsToTxnRequestData request) {
        AddPartitionsToTxnResponseData response = new AddPartitionsToTxnResponseData();
        PartAnswers<AddPartitionsToTxnResponseData> answers = new PartAnswers<>(response);
        if (context.apiVersion() < FIRST_WITH_MANY) {
            add(context, onlyTransaction(request), response.resultsByTopicV3AndBelow(), answers);
        }
        for (AddPartitionsToTxnTransaction transaction : request.transactions()) {
            AddPartitionsToTxnResult result =
                    ResponseEntries.addPartitionsToTxnResult().setTransactionalId(transaction.transactionalId());
            response.resultsByTransaction().add(result);
            add(context, transaction, result.topicResults(), answers);
        }
        return answers.allAsked();
    }

    private static AddPartitionsToTxnTransaction onlyTransaction(AddPartitionsToTxnRequestData request) {
        return new AddPartitionsToTxnTransaction()
                .setTransactionalId(request.v3AndBelowTransactionalId())
                .setProducerId(request.v3AndBelowProducerId())
                .setProducerEpoch(request.v3AndBelowProducerEpoch())
                .setTopics(request.v3AndBelowTopics());
    }

    private void add(
            RequestContext context,
            AddPartitionsToTxnTransaction transaction,
            Collection<AddPartitionsToTxnTopicResult> results,
            PartAnswers<?> answers) {
        List<Part> parts = resolve(transaction, results);
        if (!parts.stream().allMatch(part -> part.named().isUsable())) {
            return;
        }
        List<TopicPartition> partitions =
                parts.stream().map(part -> part.named().partition()).toList();
        answers.expect();
        coordinators
                .ask(new TransactionRequest.Add(
                        transaction.transactionalId(),
                        transaction.producerId(),
                        transaction.producerEpoch(),
                        partitions,
                        transaction.verifyOnly()))
                .thenAccept(added -> {
                    for (Part part : parts) {
                        ErrorCode error = added.errorOf(part.named().partition());
                        part.result().setPartitionErrorCode(code(error, context));
                    }
                    answers.answered();
                });
    }

    /** Fills in the results for the case that the coordinator is not asked. */
    private List<Part> resolve(
            AddPartitionsToTxnTransaction transaction, Collection<AddPartitionsToTxnTopicResult> results) {
        MetadataImage image = node.metadata();
        List<Part> parts = new ArrayList<>();
        for (AddPartitionsToTxnTopic topic : transaction.topics()) {
            AddPartitionsToTxnTopicResult ofTopic =
                    ResponseEntries.addPartitionsToTxnTopicResult().setName(topic.name());
            results.add(ofTopic);
            boolean isOwned = image.topic(topic.name())
                    .filter(node.internalTopics()::owns)
                    .isPresent();
            for (int index : new LinkedHashSet<>(topic.partitions())) {
                NamedPartition named = isOwned
                        ? new NamedPartition(null, ErrorCode.INVALID_TOPIC_EXCEPTION)
                        : NamedPartition.resolve(image, topic.name(), index);
                ErrorCode error = named.isUsable() ? ErrorCode.OPERATION_NOT_ATTEMPTED : named.error();
                AddPartitionsToTxnPartitionResult result = ResponseEntries.addPartitionsToTxnPartitionResult()
                        .setPartitionIndex(index)
                        .setPartitionErrorCode(error.code());
                ofTopic.resultsByPartition().add(result);
                parts.add(new Part(named, result));
            }
        }
        return parts;
    }

    private static short code(ErrorCode error, RequestContext context) {
        return error == ErrorCode.TRANSACTION_ABORTABLE && context.apiVersion() < FIRST_WITH_ABORTABLE
                ? ErrorCode.INVALID_TXN_STATE.code()
                : LocalCoordinators.code(error, context, FIRST_WITH_FENCED);
    }
}
