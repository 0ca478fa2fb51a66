/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.engine;

import io.sluice.actors.download.Downloads;
import io.sluice.actors.partition.DataWaiter;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.read.DamagedOffsets;
import io.sluice.actors.read.IntactBatches;
import io.sluice.actors.replication.RemoteLogs;
import io.sluice.actors.replication.RemoteLogs.Answer;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.subscription.Isolation;
import io.sluice.actors.subscription.PartitionDirectory;
import io.sluice.actors.subscription.PartitionRead;
import io.sluice.actors.subscription.PartitionReader;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscribedPartition;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.log.ErrorCode;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reads a partition from the broker that leads it. It is of one term of that leader: an answer of another one, or none, closes it.
 *
 * <p>Subscribers of this node that read the same partition share what comes, as they do with a local one.
 */
final class RemotePartitionReader implements PartitionReader {
    /** While the leader downloads, it is asked again after pauses that double from this one. */
    private static final long MIN_PAUSE_MS = 10;

    private final TopicPartition partition;
    private final ReplicaKey key;
    private final Isolation isolation;
    private final PartitionDirectory.Leader leader;
    private final RemoteLogs logs;
    private final BatchDecoder decoder;
    private final Executor blocking;
    private final SharedBatches.Readers shared;
    private final AtomicLong readAt = new AtomicLong();
    private volatile boolean closed;

    /** Up to where it is known that may be read. */
    private volatile long end = -1;

    private volatile long pauseMs = MIN_PAUSE_MS;
    private volatile boolean left;
    private CompletableFuture<Answer> waiting;

    /** @param blocking decodes */
    RemotePartitionReader(
            SubscribedPartition partition,
            Isolation isolation,
            PartitionDirectory.Leader leader,
            RemoteLogs logs,
            BatchDecoder decoder,
            Executor blocking,
            SharedBatches shared) {
        this.partition = new TopicPartition(
                partition.topicId(), partition.name().topic(), partition.name().partition());
        this.key = new ReplicaKey(partition.topicId(), partition.name().partition());
        this.isolation = isolation;
        this.leader = leader;
        this.logs = logs;
        this.decoder = decoder;
        this.blocking = blocking;
        this.shared = shared.join(this.partition, leader.epoch(), isolation, readAt);
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    public CompletionStage<Long> offsetOf(StartPosition position) {
        RemoteLogs.Question question = position instanceof StartPosition.Timestamp timestamp
                ? new RemoteLogs.Find(key, isolation.bound(), timestamp.timestampMs())
                : new RemoteLogs.Read(key, isolation.bound(), 0, 0);
        CompletableFuture<Long> offset = new CompletableFuture<>();
        find(question, position, offset);
        return offset;
    }

    private void find(RemoteLogs.Question question, StartPosition position, CompletableFuture<Long> offset) {
        CompletableFuture<?> unused = ask(question)
                .thenAccept(answer -> {
                    answer.release().run();
                    if (answer.error() == Answer.DOWNLOADING && !closed && !left) {
                        pause().thenRun(() -> find(question, position, offset));
                    } else {
                        offset.complete(placed(position, answer));
                    }
                })
                .whenComplete((nothing, failure) -> {
                    if (failure != null) {
                        offset.completeExceptionally(failure);
                    }
                });
    }

    private CompletionStage<Void> pause() {
        long ms = pauseMs;
        pauseMs = Math.min(2 * ms, Downloads.MAX_WAIT_MS);
        return new CompletableFuture<Void>().completeOnTimeout(null, ms, TimeUnit.MILLISECONDS);
    }

    private Long placed(StartPosition position, Answer answer) {
        requireReadable(answer, "finding the start offset");
        if (!isOfThisTerm(answer) || answer.error() != ErrorCode.NONE) {
            return null;
        } else if (position == StartPosition.Earliest.INSTANCE) {
            return answer.logStartOffset();
        }
        return answer.found() == Answer.NOT_FOUND ? answer.endOffset() : answer.found();
    }

    @Override
    public CompletionStage<PartitionRead> read(long offset, int maxBytes) {
        if (closed) {
            return CompletableFuture.completedFuture(PartitionRead.Moved.INSTANCE);
        }
        readAt.set(offset);
        long known = end;
        PartitionRead.Batches kept =
                offset < known ? PartitionRead.Batches.upTo(known, shared.find(offset, known, maxBytes)) : null;
        if (kept != null && !kept.batches().isEmpty()) {
            return CompletableFuture.completedFuture(kept);
        }
        return shared.read(
                offset,
                () -> ask(new RemoteLogs.Read(key, isolation.bound(), offset, maxBytes))
                        .thenCompose(answer -> answered(answer, offset, maxBytes)));
    }

    private CompletionStage<PartitionRead> answered(Answer answer, long offset, int maxBytes) {
        if (answer.records() == null) {
            answer.release().run();
            return CompletableFuture.completedFuture(withoutRecords(answer, offset));
        }
        return CompletableFuture.supplyAsync(() -> decoded(answer, offset, maxBytes), blocking);
    }

    private PartitionRead withoutRecords(Answer answer, long offset) {
        requireReadable(answer, "reading at offset " + offset);
        if (!isOfThisTerm(answer)) {
            return PartitionRead.Moved.INSTANCE;
        } else if (answer.error() == Answer.DOWNLOADING) {
            return new PartitionRead.Downloading(pause());
        } else if (answer.error() == ErrorCode.OFFSET_OUT_OF_RANGE) {
            return offset < answer.logStartOffset()
                    ? new PartitionRead.BelowStart(answer.logStartOffset())
                    : new PartitionRead.BeyondEnd(answer.logEndOffset());
        }
        return offset >= answer.endOffset()
                ? PartitionRead.Batches.NOTHING_NEW
                : PartitionRead.Batches.allRemoved(offset, answer.endOffset());
    }

    private PartitionRead decoded(Answer answer, long offset, int maxBytes) {
        try {
            ByteBuffer stored = IntactBatches.copy(answer.records());
            if (!stored.hasRemaining()) {
                throw new SubscriptionException(partition, DamagedOffsets.near(offset));
            }
            return isOfThisTerm(answer)
                    ? decoder.read(
                            partition,
                            new StoredBatches(stored, answer.aborted()),
                            offset,
                            answer.endOffset(),
                            maxBytes)
                    : PartitionRead.Moved.INSTANCE;
        } finally {
            answer.release().run();
        }
    }

    /** Whether it says something about the log that this reader reads. */
    private boolean isOfThisTerm(Answer answer) {
        boolean told = answer.error() == ErrorCode.NONE
                || answer.error() == ErrorCode.OFFSET_OUT_OF_RANGE
                || answer.error() == Answer.DOWNLOADING;
        return told && answer.leaderEpoch() == leader.epoch();
    }

    private CompletableFuture<Answer> ask(RemoteLogs.Question question) {
        return logs.ask(leader.broker(), question).whenComplete((answer, never) -> noted(answer));
    }

    private void noted(Answer answer) {
        if (answer.error() != Answer.DOWNLOADING) {
            pauseMs = MIN_PAUSE_MS;
        }
        if (isOfThisTerm(answer)) {
            end = answer.endOffset();
        } else if (answer.error() != ErrorCode.KAFKA_STORAGE_ERROR) {
            closed = true;
        }
    }

    private void requireReadable(Answer answer, String doing) {
        DamagedOffsets damage = DamagedOffsets.of(answer);
        if (damage != null) {
            throw new SubscriptionException(partition, damage);
        } else if (answer.error() == ErrorCode.KAFKA_STORAGE_ERROR) {
            throw new SubscriptionException(
                    SubscriptionException.Code.READ_FAILED,
                    partition + ": " + doing + " failed on broker " + leader.broker() + "; see that broker's log");
        }
    }

    @Override
    public void await(DataWaiter waiter, long offset) {
        forgetWaiting();
        if (closed || offset < end) {
            waiter.dataAvailable(partition);
            return;
        }
        waiting = logs.ask(leader.broker(), new RemoteLogs.Await(key, isolation.bound(), offset));
        CompletableFuture<Void> unused = waiting.thenAccept(answer -> {
            answer.release().run();
            noted(answer);
            waiter.dataAvailable(partition);
        });
    }

    private void forgetWaiting() {
        if (waiting != null) {
            waiting.cancel(false);
            waiting = null;
        }
    }

    @Override
    public void close(DataWaiter waiter) {
        left = true;
        forgetWaiting();
        shared.leave(readAt);
    }
}
