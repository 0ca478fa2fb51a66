/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.index;

import io.sluice.actors.partition.DataWaiter;
import io.sluice.actors.subscription.DecodedBatch;
import io.sluice.actors.subscription.PartitionRead;
import io.sluice.actors.subscription.PartitionReader;
import io.sluice.actors.subscription.ReaderSource;
import io.sluice.actors.subscription.RecordField;
import io.sluice.actors.subscription.RequiredValues;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Reads the log until it reaches the end, and from then on only what a {@link SubscriberIndex} queues for it. Every offset that the index does not
 * cover comes from the log.
 *
 * <pre>
 *     log      |      log      |       queue       |    log
 *  ------------+---------------+-------------------+----------
 *          attaches     the index was here     is detached
 * </pre>
 */
public final class IndexedReader implements PartitionReader {
    /** To attach costs time for each followed key, so an attempt that was in vain is not repeated at once. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Scanners scanners;
    private final ReaderSource source;
    private final RequiredValues required;
    private final Supplier<Optional<Collection<ByteBuffer>>> followedKeys;
    private final MemoryBudget budget;

    /** Null while the index serves it, because batches are cached as long as a partition has several readers. */
    private volatile PartitionReader log;

    private volatile SubscriberIndex.Member member;
    private boolean followsKeys;
    /** The log had a key to follow that the index does not know. */
    private volatile boolean missedKey;

    /** The offsets of the last read. A read that begins outside them is a seek. */
    private long readFrom;

    private volatile long readTo;
    private long attachAtNanos;
    private long urgentUpTo;
    private boolean defersProgress;

    IndexedReader(
            Scanners scanners,
            ReaderSource source,
            RequiredValues required,
            Supplier<Optional<Collection<ByteBuffer>>> followedKeys,
            MemoryBudget budget) {
        this.scanners = scanners;
        this.source = source;
        this.log = source.open();
        this.required = required;
        this.followedKeys = followedKeys;
        this.budget = budget;
        this.attachAtNanos = scanners.nanoTime();
    }

    /** Whether the last read was answered by the index. */
    public boolean readsIndex() {
        return member != null && readFrom >= member.from();
    }

    /** Whether the current wait ends only for a record. A read then tells the progress. */
    public boolean defersProgress() {
        return defersProgress;
    }

    /** Later waits before this offset also end for mere progress. */
    public void reportProgressUpTo(long offset) {
        urgentUpTo = offset;
    }

    long advance(long offset) {
        SubscriberIndex.Member current = member;
        return current == null || missedKey ? offset : current.advance(offset);
    }

    @Override
    public boolean isClosed() {
        PartitionReader current = log;
        return member == null && current != null && current.isClosed();
    }

    @Override
    public CompletionStage<Long> offsetOf(StartPosition position) {
        return log().offsetOf(position);
    }

    @Override
    public CompletionStage<PartitionRead> read(long offset, int maxBytes) {
        moveTo(offset);
        if (readsIndex()) {
            PartitionRead.Batches queued = member.read(offset, maxBytes);
            if (queued != null) {
                return CompletableFuture.completedFuture(note(queued, false));
            }
            leave();
        }
        boolean watchesKeys = member != null && followsKeys;
        return log().read(offset, maxBytes).thenApply(read -> note(read, watchesKeys));
    }

    private PartitionRead note(PartitionRead read, boolean watchesKeys) {
        if (read instanceof PartitionRead.Batches found) {
            for (DecodedBatch batch : found.batches()) {
                readTo = batch.nextOffset();
                if (watchesKeys && batch.records().stream().anyMatch(this::mayMatch)) {
                    missedKey = true;
                }
            }
        }
        return read;
    }

    private boolean mayMatch(Record record) {
        Object value = required.field().valueOf(record);
        return RecordField.UNKNOWN.equals(value) || required.values().contains(value);
    }

    @Override
    public void await(DataWaiter waiter, long offset) {
        moveTo(offset);
        if (member == null && scanners.nanoTime() - attachAtNanos >= 0) {
            attach(offset);
        }
        if (readsIndex()) {
            closeLog(waiter);
            defersProgress = !member.await(() -> waiter.dataAvailable(source.partition()), offset, offset < urgentUpTo);
        } else {
            log().await(waiter, offset);
        }
    }

    private void moveTo(long offset) {
        if (missedKey) {
            attachLater();
        }
        if (missedKey || offset < readFrom || offset > readTo) {
            leave();
        }
        readFrom = offset;
        readTo = offset;
        defersProgress = false;
    }

    private void attach(long offset) {
        Optional<Collection<ByteBuffer>> keys = followedKeys.get();
        followsKeys = keys.isPresent();
        member = scanners.attach(source, offset, required, keys, budget);
        if (member == null) {
            attachLater();
        }
    }

    private void attachLater() {
        attachAtNanos = scanners.nanoTime() + RETRY_NANOS;
    }

    void leave() {
        if (member != null) {
            member.leave();
            member = null;
        }
        missedKey = false;
    }

    @Override
    public void close(DataWaiter waiter) {
        leave();
        closeLog(waiter);
    }

    private PartitionReader log() {
        if (log == null) {
            log = source.open();
        }
        return log;
    }

    private void closeLog(DataWaiter waiter) {
        if (log != null) {
            log.close(waiter);
            log = null;
        }
    }
}
