/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.log.ErrorCode;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.producer.Sequences;
import io.sluice.log.retention.Expiry;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Refuses the records for one partition if the topic's retention has already expired one of them. A retry passes,
 * because its first attempt may have come in time.
 *
 * @param lookups ask the partition's leader
 */
record ExpiryCheck(
        String topic,
        Expiry expiry,
        Function<ProducerLookup, CompletionStage<ProducerLookup.Result>> lookups,
        Executor executor) {
    /** The last expired record or batch. If the partition has its sequence number, it has those of the others too. */
    private record Expired(String name, long timestampMs, long producerId, int sequence) {}

    ProduceRequest.Writer before(ProduceRequest.Writer writer) {
        return (records, acks, timeoutMs) ->
                check(lastExpired(records), timeoutMs, () -> writer.write(records, acks, timeoutMs));
    }

    PartitionSink before(PartitionSink sink, long nowMs) {
        return (batches, enrolment, acks, timeoutMs) ->
                check(lastExpired(batches, nowMs), timeoutMs, () -> sink.append(batches, enrolment, acks, timeoutMs));
    }

    /** Null if there is none. */
    private Expired lastExpired(PartitionRecords records) {
        for (int index = records.places().size() - 1; index >= 0; index--) {
            int place = records.places().get(index);
            long timestampMs = records.request().get(place).timestampMs();
            if (expiry.covers(timestampMs, records.nowMs())) {
                return records.producer() instanceof IdempotentProducer named
                        ? new Expired("Record " + index, timestampMs, named.id(), named.sequenceAt(place))
                        : new Expired("Record " + index, timestampMs, BatchHeader.NO_PRODUCER_ID, -1);
            }
        }
        return null;
    }

    /** Null if there is none. Batches are not unpacked here, so their newest timestamps decide. */
    private Expired lastExpired(ByteBuffer batches, long nowMs) {
        List<ByteBuffer> each = IdempotentBatches.split(batches);
        for (int index = each.size() - 1; index >= 0; index--) {
            ByteBuffer batch = each.get(index);
            if (batch.remaining() >= BatchHeader.SIZE && expiry.covers(BatchHeader.maxTimestamp(batch, 0), nowMs)) {
                return new Expired(
                        "Batch " + index,
                        BatchHeader.maxTimestamp(batch, 0),
                        BatchHeader.producerId(batch, 0),
                        BatchHeader.baseSequence(batch, 0));
            }
        }
        return null;
    }

    private CompletionStage<AppendOutcome> check(
            Expired expired, int timeoutMs, Supplier<CompletionStage<AppendOutcome>> write) {
        if (expired == null) {
            return write.get();
        }
        var refusal = new ProduceException(
                ErrorCode.INVALID_TIMESTAMP,
                expired.name() + " is refused: " + expiry.refusal(topic, expired.timestampMs()));
        if (expired.producerId() == BatchHeader.NO_PRODUCER_ID) {
            return refused(refusal);
        }
        var lookup =
                new ProducerLookup(ProducerLookup.Kind.LAST_NUMBER, expired.producerId(), false, timeoutMs, List.of());
        // The answer arrives on the partition's thread, which must not build batches.
        return lookups.apply(lookup)
                .thenComposeAsync(
                        last -> {
                            if (last.failure() != null) {
                                return refused(last.failure());
                            }
                            boolean isRetry = last.lastSequence() >= 0
                                    && Sequences.difference(last.lastSequence(), expired.sequence()) <= 0;
                            return isRetry ? write.get() : refused(refusal);
                        },
                        executor);
    }

    private static CompletionStage<AppendOutcome> refused(ProduceException failure) {
        return CompletableFuture.completedFuture(AppendOutcome.refused(failure));
    }
}
