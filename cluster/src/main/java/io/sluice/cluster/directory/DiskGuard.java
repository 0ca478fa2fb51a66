/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.directory;

import io.sluice.actors.partition.DiskRoom;
import io.sluice.actors.partition.TopicPartition;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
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
        room.addAndGet(-bytes);
        long before = untilCheck.getAndAdd(-bytes);
        if (before > 0 && before <= bytes) {
            background.execute(this::check);
        }
        return true;
    }

    /** Measures the disk, and may block. A disk of unknown size refuses nothing. */
    public synchronized void check() {
        Optional<DiskSpace> found = measure.get();
        untilCheck.set(
                found.map(disk -> Math.max(1, disk.total() / CHECK_PARTS)).orElse(Long.MAX_VALUE));
        space = found.filter(relief).isPresent() ? measure.get() : found;
        long left = space.map(disk -> disk.free() - Math.min(freeMinBytes, disk.total() / PARTS))
                .orElse(Long.MAX_VALUE);
        room.set(left);
        if (left <= 0 && !wasFull) {
            LOG.error(
                    "the disk is full, with {} of {} bytes free; producers get a retriable error until you delete data or add space",
                    space.orElseThrow().free(),
                    space.orElseThrow().total());
        } else if (left > 0 && wasFull) {
            LOG.info("the disk has free space again; accepting records");
        }
        wasFull = left <= 0;
    }

    /** As of the last check. */
    public Optional<DiskSpace> space() {
        return space;
    }
}
