/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.engine;

import io.sluice.actors.download.Downloads;
import io.sluice.actors.partition.DataWaiter;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.read.DamagedOffsets;
import io.sluice.actors.subscription.DecodedBatch;
import io.sluice.actors.subscription.Isolation;
import io.sluice.actors.subscription.PartitionRead;
import io.sluice.actors.subscription.PartitionReader;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.SubscriptionSettings;
import io.sluice.log.LogView;
import io.sluice.log.NotCachedException;
import io.sluice.log.OffsetOutOfRangeException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/** Reads a replica of this node through its published view. */
final class LocalPartitionReader implements PartitionReader {
    private final PartitionHandle handle;
    private final Isolation isolation;
    private final BatchDecoder decoder;
    private final Executor blocking;
    private final Executor coldReads;
    private final SharedBatches.Readers shared;
    private final AtomicLong readAt = new AtomicLong();
    private final LongFunction<CompletionStage<PartitionRead>> leader;
    private volatile Wakeups wakeups;
    private volatile boolean left;

    /**
     * @param coldReads takes the reads that may wait for the disk, so that they hold up no reader of new records
     * @param leader see {@link LeaderEnds#check}
     */
    LocalPartitionReader(
            PartitionHandle handle,
            Isolation isolation,
            BatchDecoder decoder,
            Executor blocking,
            Executor coldReads,
            SharedBatches shared,
            LongFunction<CompletionStage<PartitionRead>> leader) {
        this.leader = leader;
        this.handle = handle;
        this.isolation = isolation;
        this.decoder = decoder;
        this.blocking = blocking;
        this.coldReads = coldReads;
        this.shared = shared.join(handle.partition(), handle.leaderEpoch(), isolation, readAt);
    }

    @Override
    public boolean isClosed() {
        return handle.isClosed();
    }

    @Override
    public CompletionStage<Long> offsetOf(StartPosition position) {
        LogView view = handle.view();
        if (handle.isClosed()) {
            return CompletableFuture.completedFuture(null);
        }
        if (position instanceof StartPosition.Timestamp timestamp) {
            return onDisk(coldReads, () -> offsetOf(timestamp.timestampMs()));
        }
        return CompletableFuture.completedFuture(
                position == StartPosition.Earliest.INSTANCE ? view.logStartOffset() : endOf(view));
    }

    private Long offsetOf(long timestampMs) throws NotCachedException {
        LogView view = handle.view();
        try {
            LogView.TimestampedOffset found = view.offsetForTimestamp(timestampMs, isolation.bound());
            return found == null ? endOf(view) : found.offset();
        } catch (OffsetOutOfRangeException deletedMeanwhile) {
            return null;
        } catch (NotCachedException download) {
            if (left || handle.isClosed()) {
                return null;
            }
            throw download;
        } catch (IOException failure) {
            if (handle.isClosed()) {
                return null;
            }
            throw report("finding timestamp " + timestampMs, view.logStartOffset(), failure);
        }
    }

    @Override
    public CompletionStage<PartitionRead> read(long offset, int maxBytes) {
        readAt.set(offset);
        return readShared(offset, maxBytes);
    }

    private CompletionStage<PartitionRead> readShared(long offset, int maxBytes) {
        Wakeups rounds = wakeups();
        PartitionRead known = withoutDisk(offset, maxBytes, rounds);
        if (known instanceof PartitionRead.BeyondEnd) {
            return handle.leads() ? unlessALaterLeaderHasIt(known) : leader.apply(offset);
        } else if (known != null) {
            return CompletableFuture.completedFuture(known);
        }
        Executor executor = handle.view().isCached(offset, maxBytes) ? blocking : coldReads;
        return shared.read(offset, () -> onDisk(executor, () -> readNow(offset, maxBytes, rounds)));
    }

    /** Those of all readers of this replica. */
    private Wakeups wakeups() {
        Wakeups known = wakeups;
        if (known == null) {
            known = shared.wakeups(handle, Rounds::new);
            wakeups = known;
        }
        return known;
    }

    /** Serves all readers of the replica, also when this one is closed. */
    private final class Rounds implements Wakeups.Replica {
        @Override
        public long end() {
            return endOf(handle.view());
        }

        @Override
        public boolean isClosed() {
            return handle.isClosed();
        }

        @Override
        public void await(DataWaiter waiter, long offset) {
            handle.await(waiter, offset, isolation.bound());
        }

        @Override
        public void cancel(DataWaiter waiter) {
            handle.cancel(waiter);
        }

        @Override
        public CompletionStage<?> readAhead(long offset) {
            return readShared(offset, SubscriptionSettings.GATHERED_BYTES);
        }
    }

    private CompletionStage<PartitionRead> unlessALaterLeaderHasIt(PartitionRead beyondEnd) {
        CompletableFuture<PartitionRead> certain = new CompletableFuture<>();
        handle.confirmLeads(leads -> certain.complete(leads ? beyondEnd : PartitionRead.Moved.INSTANCE));
        return certain;
    }

    /** Null if only the log can tell. */
    private PartitionRead withoutDisk(long offset, int maxBytes, Wakeups rounds) {
        LogView view = handle.view();
        if (handle.isClosed()) {
            return PartitionRead.Moved.INSTANCE;
        }
        if (offset < view.logStartOffset()) {
            return new PartitionRead.BelowStart(view.logStartOffset());
        }
        long end = endOf(view);
        if (offset >= end) {
            // A follower may still have to truncate what is not committed.
            boolean unknown = offset > (handle.leads() ? view.logEndOffset() : view.highWatermark());
            return unknown ? new PartitionRead.BeyondEnd(view.logEndOffset()) : PartitionRead.Batches.NOTHING_NEW;
        }
        long shown = rounds.shown(end);
        if (offset >= shown) {
            return PartitionRead.Batches.NOTHING_NEW;
        }
        List<DecodedBatch> kept = shared.find(offset, shown, maxBytes);
        return kept.isEmpty() ? null : PartitionRead.Batches.upTo(shown, kept);
    }

    private PartitionRead readNow(long offset, int maxBytes, Wakeups rounds) {
        LogView view = handle.view();
        try {
            StoredBatches stored = StoredBatches.read(view, offset, maxBytes, isolation.bound());
            long end = rounds.shown(endOf(view));
            // Nothing is stored up to the end where compaction has removed all that was left.
            return stored.bytes().hasRemaining()
                    ? decoder.read(handle.partition(), stored, offset, end, maxBytes)
                    : PartitionRead.Batches.allRemoved(offset, end);
        } catch (OffsetOutOfRangeException deletedMeanwhile) {
            long start = handle.view().logStartOffset();
            return offset < start ? new PartitionRead.BelowStart(start) : PartitionRead.Moved.INSTANCE;
        } catch (NotCachedException download) {
            return new PartitionRead.Downloading(Downloads.await(download));
        } catch (IOException failure) {
            if (handle.isClosed()) {
                return PartitionRead.Moved.INSTANCE;
            }
            throw report("reading at offset " + offset, offset, failure);
        }
    }

    @Override
    public void await(DataWaiter waiter, long offset) {
        wakeups().await(waiter, offset);
    }

    @Override
    public void close(DataWaiter waiter) {
        left = true;
        Wakeups known = wakeups;
        if (known != null) {
            known.forget(waiter);
        }
        shared.leave(readAt);
    }

    private <T> CompletionStage<T> onDisk(Executor executor, Downloads.Read<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        CompletableFuture<T> unused = Downloads.retry(executor, Long.MAX_VALUE, task)
                .whenComplete((value, failure) -> {
                    if (failure == null) {
                        result.complete(value);
                    } else {
                        result.completeExceptionally(
                                failure instanceof SubscriptionException ? failure : failed("reading", failure));
                    }
                });
        return result;
    }

    private SubscriptionException report(String doing, long offset, IOException failure) {
        DamagedOffsets damage = DamagedOffsets.report(handle, offset, failure);
        return damage == null ? failed(doing, failure) : new SubscriptionException(handle.partition(), damage);
    }

    private SubscriptionException failed(String doing, Throwable cause) {
        return new SubscriptionException(
                SubscriptionException.Code.READ_FAILED,
                handle.partition() + ": " + doing + " failed: " + cause.getMessage(),
                cause);
    }

    private long endOf(LogView view) {
        return view.end(isolation.bound());
    }
}
