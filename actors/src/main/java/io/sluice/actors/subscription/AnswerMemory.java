/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The share of the {@link ReaderMemory} for what can't be read again: answers and jobs that their sockets have not taken.
 * Readers that may well stall get only half, so that they can't take what the others need. Thread-safe.
 */
public final class AnswerMemory {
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
        long now = nanoTime.getAsLong();
        List<Hold> stalled = holders.stream()
                .takeWhile(hold -> Duration.ofNanos(now - hold.movedAt).compareTo(ReaderMemory.EVICTION) >= 0)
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
