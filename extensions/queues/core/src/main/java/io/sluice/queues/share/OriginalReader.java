/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.read.DamagedOffsets;
import io.sluice.actors.read.IntactBatches;
import io.sluice.actors.replication.RemoteLogs;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.dead.DeadLetters;
import io.sluice.actors.share.dead.Originals;
import io.sluice.actors.subscription.engine.StoredBatches;
import io.sluice.cluster.membership.Leaderships;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Reads failed records from their leader, on this node or another.
 *
 * @param background may wait for the disk
 */
public record OriginalReader(
        LocalPartitions partitions,
        Leaderships leaderships,
        Supplier<RemoteLogs> remote,
        int maxDecodedBytes,
        Executor background) {
    private static final int MAX_READ_BYTES = 1 << 20;

    /** A guess, so that a single failed record does not cause a large read. A whole batch is read in any case. */
    private static final int BYTES_PER_RECORD = 16 << 10;

    /** Completes with an exception if the attempt should be repeated. */
    CompletionStage<Originals> read(DeadLetters letters) {
        if (!letters.copy()) {
            return CompletableFuture.completedFuture(Originals.noneBefore(Long.MAX_VALUE));
        }
        ReplicaKey source =
                new ReplicaKey(letters.source().topicId(), letters.source().partition());
        long offset = letters.firstOffset();
        long records = letters.ranges().stream().mapToLong(AcquiredRange::size).sum();
        int maxBytes = (int) Math.min(MAX_READ_BYTES, records * BYTES_PER_RECORD);
        PartitionHandle local = partitions.leader(source.topicId(), source.partition());
        if (local != null) {
            return CompletableFuture.supplyAsync(() -> fromLog(local, offset, maxBytes), background);
        }
        return remote.get()
                .ask(
                        leaderships.leader(source.topicId(), source.partition()).broker(),
                        new RemoteLogs.Read(source, LogView.Bound.HIGH_WATERMARK, offset, maxBytes))
                .thenApply(answer -> fromAnswer(answer, letters.source(), offset));
    }

    private Originals fromLog(PartitionHandle leader, long offset, int maxBytes) {
        LogView view = leader.view();
        if (offset < view.logStartOffset()) {
            return Originals.noneBefore(view.logStartOffset());
        }
        try {
            ByteBuffer stored = StoredBatches.read(view, offset, maxBytes, LogView.Bound.HIGH_WATERMARK)
                    .bytes();
            return Originals.in(stored, view.highWatermark(), maxDecodedBytes);
        } catch (IOException e) {
            refuse(leader.partition(), DamagedOffsets.report(leader, offset, e));
            throw new UncheckedIOException(e);
        }
    }

    /** A dead letter waits for the repair, because it would otherwise lack its record for good. */
    private static void refuse(TopicPartition source, DamagedOffsets damage) {
        if (damage != null) {
            throw new IllegalStateException(damage.describe(source));
        }
    }

    private Originals fromAnswer(RemoteLogs.Answer answer, TopicPartition source, long offset) {
        try {
            refuse(source, DamagedOffsets.of(answer));
            if (answer.error() == ErrorCode.OFFSET_OUT_OF_RANGE && offset < answer.logStartOffset()) {
                return Originals.noneBefore(answer.logStartOffset());
            } else if (answer.error() != ErrorCode.NONE) {
                throw new IllegalStateException("their leader answered " + answer.error());
            } else if (answer.records() == null) {
                return Originals.noneBefore(answer.endOffset());
            }
            ByteBuffer copy = IntactBatches.copy(answer.records());
            if (!copy.hasRemaining()) {
                refuse(source, DamagedOffsets.near(offset));
            }
            return Originals.in(copy, answer.endOffset(), maxDecodedBytes);
        } finally {
            answer.release().run();
        }
    }
}
