/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.transaction;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.partition.TransactionMarker;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.PartAnswers;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.LinkedHashSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;

/** WriteTxnMarkers: lets an operator end a hanging transaction in a partition. Coordinators send their markers as messages of the cluster instead. */
final class WriteTxnMarkersHandler implements ApiHandler<WriteTxnMarkersRequestData, WriteTxnMarkersResponseData> {
    private static final short KEY = 27;

    private final Node node;

    WriteTxnMarkersHandler(HandlerServices services) {
        this.node = services.node();
    }

    @Override
    public short apiKey() {
        return KEY;
    }

    @Override
    public CompletionStage<WriteTxnMarkersResponseData> handle(
            RequestContext context, WriteTxnMarkersRequestData request) {
        WriteTxnMarkersResponseData response = new WriteTxnMarkersResponseData();
        PartAnswers<WriteTxnMarkersResponseData> answers = new PartAnswers<>(response);
        for (WritableTxnMarker marker : request.markers()) {
            WritableTxnMarkerResult ofMarker = new WritableTxnMarkerResult().setProducerId(marker.producerId());
            response.markers().add(ofMarker);
            for (WritableTxnMarkerTopic topic : marker.topics()) {
                WritableTxnMarkerTopicResult ofTopic = new WritableTxnMarkerTopicResult().setName(topic.name());
                ofMarker.topics().add(ofTopic);
                for (int index : new LinkedHashSet<>(topic.partitionIndexes())) {
                    WritableTxnMarkerPartitionResult result =
                            new WritableTxnMarkerPartitionResult().setPartitionIndex(index);
                    ofTopic.partitions().add(result);
                    answers.expect();
                    write(marker, topic.name(), index, error -> {
                        result.setErrorCode(error.code());
                        answers.answered();
                    });
                }
            }
        }
        return answers.allAsked();
    }

    private void write(WritableTxnMarker asked, String topic, int index, Consumer<ErrorCode> reply) {
        NamedPartition named = NamedPartition.resolve(node.metadata(), topic, index);
        if (asked.producerId() < 0 || asked.producerEpoch() < 0) {
            reply.accept(ErrorCode.INVALID_REQUEST);
        } else if (!named.isUsable()) {
            reply.accept(named.error());
        } else {
            write(asked, named.partition(), reply);
        }
    }

    private void write(WritableTxnMarker asked, TopicPartition partition, Consumer<ErrorCode> reply) {
        PartitionHandle leader = node.leader(partition.topicId(), partition.partition());
        if (leader == null) {
            reply.accept(ErrorCode.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        TransactionMarker marker = new TransactionMarker(
                partition,
                leader.leaderEpoch(),
                asked.producerId(),
                asked.producerEpoch(),
                asked.transactionResult(),
                asked.transactionVersion(),
                asked.coordinatorEpoch(),
                TransactionMarker.BY_OPERATOR);
        node.markers().write(marker, reply);
    }
}
