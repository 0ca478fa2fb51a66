/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Writes the records of a named producer to one partition, each once, however the producer divides them into requests after a restart.
 *
 * <pre>
 *   append --- all numbers are new ----------------------------------------------> written
 *      ^   \
 *      |    +- some are used ---> the leader compares them with its log ---------> refused, unless they are repeats
 *      +------------------------------- the records after the repeats ---+
 * </pre>
 *
 * New records cost one append and no lookup.
 *
 * @param gapless see {@link ProducerLookup}
 * @param executor computes fingerprints, which a partition's thread must not
 */
record NamedAppend(Leaders.Leader leader, IdempotentProducer producer, boolean gapless, Executor executor)
        implements ProduceRequest.Writer {
    @Override
    public CompletionStage<AppendOutcome> write(PartitionRecords records, Acks acks, int timeoutMs) {
        return leader.appends()
                .apply(new RemoteAppends.Append(records.batches(true), null, acks.number(), timeoutMs))
                .thenCompose(result -> numbersAreUsed(result)
                        ? lookUp(records, timeoutMs)
                                .thenComposeAsync(found -> writeRest(records, found, acks, timeoutMs), executor)
                        : CompletableFuture.completedFuture(AppendOutcome.of(result)));
    }

    private static boolean numbersAreUsed(AppendResult result) {
        return result instanceof AppendResult.Duplicate
                || (result instanceof AppendResult.Rejected rejected
                        && (rejected.error() == ErrorCode.DUPLICATE_SEQUENCE_NUMBER
                                || rejected.error() == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER));
    }

    private CompletionStage<ProducerLookup.Result> lookUp(PartitionRecords records, int timeoutMs) {
        return CompletableFuture.supplyAsync(
                        () -> new ProducerLookup(
                                ProducerLookup.Kind.REPEATS, producer.id(), gapless, timeoutMs, fingerprints(records)),
                        executor)
                .thenCompose(leader.lookups());
    }

    private List<Fingerprint> fingerprints(PartitionRecords records) {
        return records.places().stream()
                .map(place -> Fingerprint.of(
                        producer.sequenceAt(place), records.request().get(place)))
                .toList();
    }

    private CompletionStage<AppendOutcome> writeRest(
            PartitionRecords records, ProducerLookup.Result found, Acks acks, int timeoutMs) {
        if (found.failure() != null) {
            return CompletableFuture.completedFuture(AppendOutcome.refused(found.failure()));
        } else if (found.repeated().isEmpty()) {
            // The batch that used the numbers is not in the log yet, or the producer has just been forgotten.
            return CompletableFuture.completedFuture(AppendOutcome.refused(new ProduceException(
                    ErrorCode.REQUEST_TIMED_OUT, "An earlier write of the producer has not ended: try again.")));
        }
        PartitionRecords rest = records.withoutFirst(
                found.repeated().stream().mapToInt(AppendOutcome.Batch::records).sum());
        if (rest.places().isEmpty()) {
            return CompletableFuture.completedFuture(AppendOutcome.inBatches(found.repeated()));
        }
        return write(rest, acks, timeoutMs).thenApply(written -> {
            if (written.failure() != null) {
                return written;
            }
            List<AppendOutcome.Batch> all = new ArrayList<>(found.repeated());
            all.addAll(written.batches());
            if (written.batches().isEmpty()) {
                all.add(new AppendOutcome.Batch(rest.places().size(), written.baseOffset(), false));
            }
            return AppendOutcome.inBatches(all);
        });
    }
}
