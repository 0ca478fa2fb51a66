/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.produce;

import io.sluice.actors.partition.Enrolment;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import java.nio.ByteBuffer;

/** Appends the transactional batches of one Produce request, and translates a coordinator's errors into those that the client knows (KIP-890). */
final class TransactionalProduce {
    private static final short FIRST_WITH_ABORTABLE = 11;
    private static final short FIRST_THAT_ADDS = 12;

    private final ProduceRequest request;
    private final short version;

    /** Of the first batch; all others must have the same. */
    private long producerId = BatchHeader.NO_PRODUCER_ID;

    private TransactionalProduce(ProduceRequest request, short version) {
        this.request = request;
        this.version = version;
    }

    /** Returns null if the request has no transactional id. */
    static TransactionalProduce of(ProduceRequest request, short version) {
        return request.transactionalId() == null ? null : new TransactionalProduce(request, version);
    }

    void append(PartitionHandle leader, ByteBuffer records, PartitionProduce answer) {
        Batch batch = new Batch(records, records.position());
        if (producerId != BatchHeader.NO_PRODUCER_ID && producerId != batch.producerId()) {
            answer.refuse(ErrorCode.INVALID_PRODUCER_ID_MAPPING, "the request has more than one producer id");
        } else {
            producerId = batch.producerId();
            Enrolment.Mode mode = version >= FIRST_THAT_ADDS ? Enrolment.Mode.ADD : Enrolment.Mode.VERIFY;
            Enrolment enrolment = new Enrolment(request.transactionalId(), producerId, batch.producerEpoch(), mode);
            leader.append(
                    records,
                    enrolment,
                    request.acks(),
                    request.timeoutMs(),
                    result -> answer.onAppended(forClient(result)));
        }
    }

    private AppendResult forClient(AppendResult result) {
        if (result instanceof AppendResult.Rejected rejected) {
            return new AppendResult.Rejected(
                    forClient(rejected.error(), version),
                    rejected.message(),
                    rejected.recordErrors(),
                    rejected.logStartOffset());
        }
        return result;
    }

    /** {@code NOT_ENOUGH_REPLICAS} stands for every temporary problem, because all clients retry after it. */
    static ErrorCode forClient(ErrorCode error, short version) {
        return switch (error) {
            case PRODUCER_FENCED -> ErrorCode.INVALID_PRODUCER_EPOCH;
            case TRANSACTION_ABORTABLE -> version >= FIRST_WITH_ABORTABLE ? error : ErrorCode.INVALID_TXN_STATE;
            case CONCURRENT_TRANSACTIONS -> version >= FIRST_THAT_ADDS ? error : ErrorCode.NOT_ENOUGH_REPLICAS;
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS ->
                ErrorCode.NOT_ENOUGH_REPLICAS;
            default -> error;
        };
    }
}
