/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The share of the {@link ReaderMemory} for what can't be read again: answers and jobs that their sockets have not taken.
 * Readers that may well stall get only half, so that they can't take what the others need. Thread-safe.
 */
public final class AnswerMemory {
    /** A lookup also takes one of the few places in the SQL process, so others can't wait long for its reader. */
    static final Duration LOOKUP_PATIENCE = Duration.ofSeconds(1);

    /** The stages between the SQL process and a socket hold up to so many batches of rows. */
    private static final int LOOKUP_BATCHES = 4;

    private final LongSupplier limit;
    private final LongSupplier nanoTime;
    private final SubscriptionMeters meters;

    /** Those that have not moved for the longest time come first. */
    private final Set<Hold> holders = new LinkedHashSet<>();

    AnswerMemory(LongSupplier limit, LongSupplier nanoTime, SubscriptionMeters meters) {
        this.limit = limit;
        this.nanoTime = nanoTime;
        this.meters = meters;
    }

    /**
     * If there is no room, holders that have stalled are evicted. What exceeds the whole limit passes when nobody holds much.
     *
     * @param preferred whether the reader may use the second half too
     */
    public synchronized boolean hasRoom(long bytes, boolean preferred) {
        if (bytes > ReaderMemory.SMALL_BYTES && !fits(bytes, preferred)) {
            evictStalled();
            return fits(bytes, preferred);
        }
        return true;
    }

    private boolean fits(long bytes, boolean preferred) {
        return holders.isEmpty() || meters.answerBytes.get() + bytes <= limit.getAsLong() / (preferred ? 1 : 2);
    }

    private void evictStalled() {
        evictStalled(hold -> true);
    }

    /** Frees the places of the lookups whose readers have stalled. */
    public synchronized void evictStalledLookups() {
        evictStalled(hold -> hold.patience.equals(LOOKUP_PATIENCE));
    }

    private void evictStalled(Predicate<Hold> chosen) {
        long now = nanoTime.getAsLong();
        List<Hold> stalled = holders.stream()
                .takeWhile(hold -> now - hold.movedAt >= LOOKUP_PATIENCE.toNanos())
                .filter(hold -> now - hold.movedAt >= hold.patience.toNanos() && chosen.test(hold))
                .toList();
        for (Hold hold : stalled) {
            meters.evicted.increment();
            hold.release();
            hold.evict.run();
        }
    }

    /** What one reader holds. */
    public final class Hold {
        private final Runnable evict;
        private long bytes;
        private long movedAt;
        private Duration patience = ReaderMemory.EVICTION;

        /** @param evict cuts the reader's connection; it is called under a lock, so it must only hand that work over */
        public Hold(Runnable evict) {
            this.evict = evict;
        }

        /** Takes the bytes if there is {@link #hasRoom room}. */
        public boolean tryTake(long more, boolean preferred) {
            synchronized (AnswerMemory.this) {
                boolean small = bytes + more <= ReaderMemory.SMALL_BYTES;
                if (!small && !fits(more, preferred)) {
                    evictStalled();
                    if (!fits(more, preferred)) {
                        return false;
                    }
                }
                take(more);
                return true;
            }
        }

        /** Takes the bytes beyond the limit too, for an answer that can't be refused any more. */
        public void take(long more) {
            synchronized (AnswerMemory.this) {
                bytes += more;
                meters.answerBytes.addAndGet(more);
                if (bytes > ReaderMemory.SMALL_BYTES && holders.add(this)) {
                    movedAt = nanoTime.getAsLong();
                }
            }
        }

        /** Holds the next rows of a lookup in place of the last. They are read already, so only stalled readers can make room. */
        public void takeRows(long batchBytes) {
            long more = LOOKUP_BATCHES * Math.max(batchBytes, ReaderMemory.SMALL_BYTES);
            synchronized (AnswerMemory.this) {
                release();
                patience = LOOKUP_PATIENCE;
                if (!tryTake(more, false)) {
                    take(more);
                }
            }
        }

        /** The socket has taken a part, so the reader has not stalled. */
        public void moved() {
            synchronized (AnswerMemory.this) {
                if (holders.remove(this)) {
                    take(0);
                }
            }
        }

        public void release() {
            synchronized (AnswerMemory.this) {
                meters.answerBytes.addAndGet(-bytes);
                bytes = 0;
                holders.remove(this);
            }
        }
    }
}
