/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.actors.download.Downloads;
import io.sluice.actors.partition.DataWaiter;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.read.DamagedOffsets;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogView;
import io.sluice.log.NotCachedException;
import io.sluice.log.batch.Decompressor;
import io.sluice.log.producer.BatchMetadata;
import io.sluice.log.producer.Sequences;
import io.sluice.node.produce.ProducerLog.Header;
import io.sluice.node.produce.ProducerLookup.Kind;
import io.sluice.node.produce.ProducerLookup.Result;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Answers a {@link ProducerLookup} for the partitions that this node leads. Only committed records count, because a failover may lose the others. Any thread. */
public final class ProducerLookups {
    static final Result NOT_LEADER =
            Result.failed(ErrorCode.NOT_LEADER_OR_FOLLOWER, "The partition's leader has changed: try again.");
    private static final Result NOT_COMMITTED = Result.failed(
            ErrorCode.REQUEST_TIMED_OUT, "The producer's last records have not reached enough replicas: try again.");
    private static final Result NOT_DOWNLOADED = Result.failed(
            ErrorCode.REQUEST_TIMED_OUT,
            "The producer's earlier records have not arrived from the object store: try again.");

    private final Executor blocking;
    private final int decompressedBytesMax;
    private final Counter refused;
    private final Counter limited;

    /** @param blocking reads logs */
    public ProducerLookups(Executor blocking, int decompressedBytesMax, MeterRegistry meters) {
        this.blocking = blocking;
        this.decompressedBytesMax = decompressedBytesMax;
        this.refused = Counter.builder("sluice.log.producers.lookups.refused")
                .description("times that a named producer's used numbers were not found with the same records")
                .register(meters);
        this.limited = Counter.builder("sluice.log.producers.lookups.limited")
                .description("searches for a named producer's records that were given up")
                .register(meters);
    }

    /** The stage never fails. */
    public CompletionStage<Result> answer(PartitionHandle leader, ProducerLookup lookup) {
        CompletableFuture<BatchMetadata> lastBatch = new CompletableFuture<>();
        leader.describeProducers(producers -> lastBatch.complete(producers.stream()
                .filter(producer -> producer.producerId() == lookup.producerId())
                .findFirst()
                .map(PartitionHandle.ProducerInfo::lastBatch)
                .orElse(null)));
        return lastBatch
                .thenCompose(last -> answerFrom(leader, last, lookup))
                .exceptionally(failure ->
                        Result.failed(ErrorCode.UNKNOWN_SERVER_ERROR, "The producer was not looked up: " + failure));
    }

    /** @param last null if the partition does not know the producer */
    private CompletionStage<Result> answerFrom(PartitionHandle leader, BatchMetadata last, ProducerLookup lookup) {
        if (last == null && leader.isClosed()) {
            // A leader that has resigned knows no producers either.
            return CompletableFuture.completedFuture(NOT_LEADER);
        } else if (lookup.kind() == Kind.LAST_NUMBER || (last == null && lookup.kind() != Kind.COPIES)) {
            return CompletableFuture.completedFuture(result(last, lookup, List.of()));
        } else if (last == null) {
            return search(leader, null, lookup);
        }
        return committed(leader, last.lastOffset(), lookup.timeoutMs())
                .thenCompose(done -> search(leader, last, lookup));
    }

    private CompletionStage<Result> search(PartitionHandle leader, BatchMetadata last, ProducerLookup lookup) {
        return Downloads.retry(blocking, lookup.timeoutMs(), () -> read(leader, last, lookup))
                .exceptionallyCompose(failure -> failure instanceof NotCachedException
                        ? CompletableFuture.completedFuture(NOT_DOWNLOADED)
                        : CompletableFuture.failedFuture(failure));
    }

    /** Also completes when the time or the leadership is over. */
    private static CompletableFuture<Void> committed(PartitionHandle leader, long offset, int timeoutMs) {
        CompletableFuture<Void> woken = new CompletableFuture<>();
        DataWaiter waiter = partition -> woken.complete(null);
        leader.await(waiter, offset, LogView.Bound.HIGH_WATERMARK);
        return woken.isDone()
                ? woken
                : woken.completeOnTimeout(null, timeoutMs, TimeUnit.MILLISECONDS)
                        .thenRun(() -> leader.cancel(waiter));
    }

    private Result read(PartitionHandle leader, BatchMetadata last, ProducerLookup lookup) throws NotCachedException {
        LogView view = leader.view();
        if (last != null && view.highWatermark() <= last.lastOffset()) {
            return leader.isClosed() ? NOT_LEADER : NOT_COMMITTED;
        }
        Header start = last == null ? endOfLog(view, lookup.records()) : Header.of(last);
        ProducerLog log = new ProducerLog(view, lookup.producerId(), start, new Decompressor(decompressedBytesMax));
        try {
            List<AppendOutcome.Batch> repeated = List.of();
            switch (lookup.kind()) {
                case COPIES -> new CopySearch(log, lookup.records()).refuseCopies();
                case REST_OF_LAST_BATCH -> new CopySearch(log, lookup.records()).refuseRestOfLastBatch();
                default -> repeated = new RepeatCheck(log, lookup).repeated();
            }
            return result(last, lookup, repeated);
        } catch (ProduceException undecided) {
            (log.isExhausted() ? limited : refused).increment();
            // The search for a record that is really missing ends like this in every long log, and it must be written.
            return log.isExhausted() && lookup.kind() == Kind.COPIES
                    ? result(last, lookup, List.of())
                    : new Result(-1, true, List.of(), undecided);
        } catch (NotCachedException download) {
            if (leader.isClosed()) {
                return NOT_LEADER;
            }
            throw download;
        } catch (IOException e) {
            return leader.isClosed() ? NOT_LEADER : unreadable(leader, log.readOffset(), e);
        }
    }

    private static Result unreadable(PartitionHandle leader, long offset, IOException failure) {
        DamagedOffsets damage = DamagedOffsets.report(leader, offset, failure);
        if (damage == null) {
            return Result.failed(ErrorCode.KAFKA_STORAGE_ERROR, "The log can't be read: " + failure.getMessage());
        }
        return Result.failed(
                damage.lost() ? ErrorCode.KAFKA_STORAGE_ERROR : ErrorCode.NOT_LEADER_OR_FOLLOWER,
                "The producer's earlier records can't be compared: " + damage.describe(leader.partition()) + ".");
    }

    /** Stands for the last batch of a producer that the partition may have forgotten. */
    private static Header endOfLog(LogView view, List<Fingerprint> records) {
        return new Header(Sequences.plus(records.get(records.size() - 1).sequence(), 1), view.highWatermark(), 0);
    }

    private static Result result(BatchMetadata last, ProducerLookup lookup, List<AppendOutcome.Batch> repeated) {
        if (last == null) {
            return Result.UNKNOWN_PRODUCER;
        }
        boolean exact = lookup.gapless() || last.baseSequence() == last.lastSequence();
        return new Result(last.lastSequence(), exact, repeated, null);
    }
}
