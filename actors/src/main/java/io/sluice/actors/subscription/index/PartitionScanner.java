/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.index;

import io.sluice.actors.partition.DataWaiter;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.subscription.PartitionRead;
import io.sluice.actors.subscription.PartitionReader;
import io.sluice.actors.subscription.ReaderSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reads the new records of a partition into a {@link SubscriberIndex}. Whatever is not a plain read closes the index: its members then meet the same
 * in the log, and each deals with it as any subscriber does.
 */
final class PartitionScanner implements DataWaiter {
    private static final int READ_BYTES = 256 << 10;

    /** A replica at which too many wait calls at once, so it is asked again only after this pause. */
    private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    /** Progress gathers for so long, or each batch would cost a wake-up for all who get nothing of it. */
    private static final long PROGRESS_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final ReaderSource source;
    private final Scanners.Timing timing;
    private final AtomicBoolean reportScheduled = new AtomicBoolean();
    private SubscriberIndex index;
    /** Null before the start and after the end. */
    private PartitionReader reader;

    PartitionScanner(ReaderSource source, Scanners.Timing timing) {
        this.source = source;
        this.timing = timing;
    }

    synchronized void start(SubscriberIndex into) {
        index = into;
        if (!index.isClosed()) {
            reader = source.open();
            scanAfter(0, false);
        }
    }

    synchronized void stop() {
        if (reader != null) {
            reader.close(this);
            reader = null;
        }
    }

    @Override
    public void dataAvailable(TopicPartition partition) {
        scanAfter(0, true);
    }

    private void scanAfter(long nanos, boolean woken) {
        timing.after(
                nanos,
                () -> CompletableFuture.completedStage(this)
                        .thenCompose(PartitionScanner::read)
                        .thenAccept(read -> route(read, woken))
                        .exceptionally(failure -> {
                            index.close();
                            return null;
                        }));
    }

    private synchronized CompletionStage<PartitionRead> read() {
        return reader == null
                ? CompletableFuture.completedFuture(PartitionRead.Moved.INSTANCE)
                : reader.read(index.position(), READ_BYTES);
    }

    private void route(PartitionRead read, boolean woken) {
        if (!(read instanceof PartitionRead.Batches found)) {
            index.close();
            return;
        }
        found.batches().forEach(index::route);
        if (!found.batches().isEmpty() && !reportScheduled.getAndSet(true)) {
            timing.after(PROGRESS_NANOS, () -> {
                reportScheduled.set(false);
                index.reportProgress();
            });
        }
        long pause = found.batches().isEmpty() ? (woken ? RECHECK_NANOS : 0) : timing.pauseNanos(index.size());
        if (!found.endReached()) {
            scanAfter(0, false);
        } else if (pause > 0) {
            scanAfter(pause, false);
        } else {
            await();
        }
    }

    private synchronized void await() {
        if (reader != null) {
            reader.await(this, index.position());
        }
    }
}
