/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import io.sluice.actors.group.GroupRequest.NewOffset;
import io.sluice.actors.group.GroupRequest.TransactionalCommit;
import io.sluice.actors.group.GroupResponse.Committed;
import io.sluice.actors.partition.Enrolment;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;

/** TxnOffsetCommit: writes offsets that take effect when their transaction commits. Partitions that do not exist are refused one by one. */
final class TxnOffsetCommitHandler implements ApiHandler<TxnOffsetCommitRequestData, TxnOffsetCommitResponseData> {
    private static final short KEY = 28;
    private static final int FIRST_WITH_LOAD_IN_PROGRESS = 2;
    private static final int FIRST_WITH_ABORTABLE = 4;
    private static final int FIRST_THAT_ADDS_PARTITION = 5;

    private final Node node;
    private final Coordinators coordinators;

    TxnOffsetCommitHandler(Node node, Coordinators coordinators) {
        this.node = node;
        this.coordinators = coordinators;
    }

    @Override
    public short apiKey() {
        return KEY;
    }

    @Override
    public CompletionStage<TxnOffsetCommitResponseData> handle(
            RequestContext context, TxnOffsetCommitRequestData request) {
        int version = context.apiVersion();
        Enrolment enrolment = new Enrolment(
                request.transactionalId(),
                request.producerId(),
                request.producerEpoch(),
                version >= FIRST_THAT_ADDS_PARTITION ? Enrolment.Mode.ADD : Enrolment.Mode.VERIFY);
        TransactionalCommit commit = new TransactionalCommit(
                request.groupId(),
                enrolment,
                request.generationId(),
                request.memberId(),
                request.groupInstanceId(),
                offsets(request));
        // Asked even without offsets: a producer of the new protocol assumes that this request begins its transaction.
        return coordinators.ask(commit).thenApply(committed -> response(request, committed, version));
    }

    private List<NewOffset> offsets(TxnOffsetCommitRequestData request) {
        List<NewOffset> offsets = new ArrayList<>();
        for (TxnOffsetCommitRequestTopic requested : request.topics()) {
            Optional<TopicInfo> topic = node.metadata().topic(requested.name());
            for (TxnOffsetCommitRequestPartition partition : requested.partitions()) {
                if (OffsetCommitHandler.exists(topic, partition.partitionIndex())) {
                    offsets.add(new NewOffset(
                            topic.get().name(),
                            topic.get().id(),
                            partition.partitionIndex(),
                            partition.committedOffset(),
                            partition.committedLeaderEpoch(),
                            partition.committedMetadata()));
                }
            }
        }
        return offsets;
    }

    private static TxnOffsetCommitResponseData response(
            TxnOffsetCommitRequestData request, Committed committed, int version) {
        TxnOffsetCommitResponseData response = new TxnOffsetCommitResponseData();
        for (TxnOffsetCommitRequestTopic requested : request.topics()) {
            TxnOffsetCommitResponseTopic answer = new TxnOffsetCommitResponseTopic().setName(requested.name());
            for (TxnOffsetCommitRequestPartition partition : requested.partitions()) {
                ErrorCode error = OffsetCommitHandler.outcome(requested.name(), partition.partitionIndex(), committed);
                answer.partitions()
                        .add(new TxnOffsetCommitResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(forVersion(error, version).code()));
            }
            response.topics().add(answer);
        }
        return response;
    }

    /** An error that a producer does not expect is fatal to it. */
    private static ErrorCode forVersion(ErrorCode error, int version) {
        boolean abortable = version >= FIRST_WITH_ABORTABLE;
        return switch (error) {
            case PRODUCER_FENCED -> ErrorCode.INVALID_PRODUCER_EPOCH;
            case TRANSACTION_ABORTABLE -> abortable ? error : ErrorCode.INVALID_TXN_STATE;
            case POLICY_VIOLATION -> abortable ? ErrorCode.TRANSACTION_ABORTABLE : ErrorCode.COORDINATOR_NOT_AVAILABLE;
            case COORDINATOR_LOAD_IN_PROGRESS ->
                version >= FIRST_WITH_LOAD_IN_PROGRESS ? error : ErrorCode.COORDINATOR_NOT_AVAILABLE;
            default -> error;
        };
    }
}
