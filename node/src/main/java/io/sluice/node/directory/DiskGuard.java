/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.directory;

import io.sluice.actors.partition.DiskRoom;
import io.sluice.actors.partition.TopicPartition;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses records a little before the disk is full. The rest is for what lets users recover: metadata, offsets and the
 * markers of transactions. Between two checks it counts what it has admitted, because a fast producer could use up the
 * rest within a second. Each check also lets tiered storage make room. Thread-safe.
 */
public final class DiskGuard implements DiskRoom {
    public static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(DiskGuard.class);

    /** A small disk keeps at most this part of itself free. */
    private static final int PARTS = 20;

    /** When this part of the disk has been admitted, the next check does not wait for its time. */
    private static final int CHECK_PARTS = 50;

    private final Supplier<Optional<DiskSpace>> measure;
    private final long freeMinBytes;
    private final Predicate<TopicPartition> isInternal;
    private final Predicate<DiskSpace> relief;
    private final Executor background;
    private final AtomicLong untilCheck = new AtomicLong(Long.MAX_VALUE);
    private final AtomicLong room = new AtomicLong(Long.MAX_VALUE);
    private volatile Optional<DiskSpace> space = Optional.empty();
    private final AtomicLong forNeededCopies = new AtomicLong();
    private Consumer<Boolean> listener = full -> {};
    private boolean wasFull;

    /**
     * @param measure may block
     * @param relief makes room, may block, and tells whether the disk should be measured again
     * @param background runs the checks that admitted bytes call for
     */
    public DiskGuard(
            Supplier<Optional<DiskSpace>> measure,
            long freeMinBytes,
            Predicate<TopicPartition> isInternal,
            Predicate<DiskSpace> relief,
            Executor background) {
        this.relief = relief;
        this.background = background;
        this.measure = measure;
        this.freeMinBytes = freeMinBytes;
        this.isInternal = isInternal;
    }

    /** The last append may go beyond the room. Otherwise small ones would pass while a large one waits for ever. */
    @Override
    public boolean admits(TopicPartition partition, int bytes) {
        if (room.get() <= 0) {
            return isInternal.test(partition);
        }
        long left = room.getAndAdd(-bytes);
        long before = untilCheck.getAndAdd(-bytes);
        if ((before > 0 && before <= bytes) || (left > 0 && left <= bytes)) {
            background.execute(this::check);
        }
        return true;
    }

    /**
     * Leaders that need this replica refuse producers once they know that its disk is full. What they have accepted until
     * then may use half of the rest, because markers and elections wait behind it.
     */
    @Override
    public boolean admitsCopy(TopicPartition partition, int bytes, boolean needed) {
        return admits(partition, bytes) || (needed && forNeededCopies.getAndAdd(-bytes) > 0);
    }

    /** Whether the partition's records are written even when the disk counts as full. */
    public boolean exempts(TopicPartition partition) {
        return isInternal.test(partition);
    }

    /** Tells the one listener whether the disk is full, now and whenever that changes. */
    public synchronized void onChange(Consumer<Boolean> isFull) {
        listener = isFull;
        listener.accept(wasFull);
    }

    /** Measures the disk, and may block. A disk of unknown size refuses nothing. */
    public synchronized void check() {
        Optional<DiskSpace> found = measure.get();
        untilCheck.set(
                found.map(disk -> Math.max(1, disk.total() / CHECK_PARTS)).orElse(Long.MAX_VALUE));
        space = found.filter(relief).isPresent() ? measure.get() : found;
        long left = space.map(disk -> disk.free() - keptFree(disk)).orElse(Long.MAX_VALUE);
        if (left > 0 || !wasFull) {
            space.ifPresent(disk -> forNeededCopies.set(Math.min(disk.free(), keptFree(disk)) / 2));
        }
        room.set(left);
        if (left <= 0 && !wasFull) {
            LOG.error(
                    "the disk is full, with {} of {} bytes free; producers get a retriable error and replicas stop copying until you delete data or add space",
                    space.orElseThrow().free(),
                    space.orElseThrow().total());
        } else if (left > 0 && wasFull) {
            LOG.info("the disk has free space again; accepting records");
        }
        if (wasFull != (left <= 0)) {
            wasFull = !wasFull;
            listener.accept(wasFull);
        }
    }

    private long keptFree(DiskSpace disk) {
        return Math.min(freeMinBytes, disk.total() / PARTS);
    }

    /** As of the last check. */
    public Optional<DiskSpace> space() {
        return space;
    }
}
