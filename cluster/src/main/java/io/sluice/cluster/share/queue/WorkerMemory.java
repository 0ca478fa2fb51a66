/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.share.queue;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Bounds the records that the workers of a node have taken and their sockets have not. Workers that never acknowledged
 * a record get only half, so that stalled ones can't take what healthy ones need. Thread-safe.
 */
final class WorkerMemory {
    /** A worker always gets this much. The number of workers bounds it. */
    static final int SMALL_BYTES = 4 << 10;

    /** A worker must have held memory for so long before it is ended for the sake of others. */
    static final long EVICTION_MS = 10_000;

    private final long limit;
    private final Timers timers;

    /** The oldest first. */
    private final Set<Share> holders = new LinkedHashSet<>();

    private long used;
    private long evicted;

    WorkerMemory(long limit, Timers timers) {
        this.limit = limit;
        this.timers = timers;
    }

    synchronized long used() {
        return used;
    }

    synchronized long evicted() {
        return evicted;
    }

    /** What one worker holds. */
    final class Share {
        private final Runnable evict;
        private long bytes;
        private long sinceMs;
        private volatile boolean proven;

        Share(Runnable evict) {
            this.evict = evict;
        }

        void prove() {
            proven = true;
        }

        /** A record that is larger than the whole limit passes when no other worker holds much. */
        boolean take(long more) {
            synchronized (WorkerMemory.this) {
                boolean small = bytes + more <= SMALL_BYTES;
                if (!small && !holders.isEmpty() && used + more > (proven ? limit : limit / 2)) {
                    evictStalled();
                    return false;
                }
                if (!small && holders.add(this)) {
                    sinceMs = timers.nowMs();
                }
                bytes += more;
                used += more;
                return true;
            }
        }

        void release() {
            synchronized (WorkerMemory.this) {
                used -= bytes;
                bytes = 0;
                holders.remove(this);
            }
        }
    }

    private void evictStalled() {
        List<Share> stalled = holders.stream()
                .takeWhile(share -> timers.nowMs() - share.sinceMs >= EVICTION_MS)
                .toList();
        for (Share share : stalled) {
            evicted++;
            share.release();
            timers.execute(share.evict);
        }
    }
}
