/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.merge;

import java.util.ArrayDeque;
import java.util.Deque;

/** Derives the {@link Watermark} from the slowest partition of the streams. */
public final class Watermarks {
    /** A partition at its end keeps the state that it may still need for so long. */
    static final long STATE_IDLE_MS = 60_000;

    private static final long SAMPLE_MS = 1_000;

    private record Sample(long at, long closed) {}

    private final Merge merge;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private long closed;
    private long expired;
    private long closedLongAgo = -1;

    public Watermarks(Merge merge, long closed, long expired) {
        this.merge = merge;
        this.closed = closed;
        this.expired = expired;
    }

    public Watermark advance(long now) {
        while (!samples.isEmpty() && samples.getFirst().at() <= now - STATE_IDLE_MS) {
            closedLongAgo = samples.removeFirst().closed();
        }
        long streamTime = merge.streamTime();
        long closable = Long.MAX_VALUE;
        long expirable = Long.MAX_VALUE;
        long tableTime = -1;
        boolean allSilent = true;
        for (PartitionQueue queue : merge.queues()) {
            if (queue.reader().isTable()) {
                tableTime = Math.max(tableTime, queue.newest());
            } else {
                closable = Math.min(closable, closable(queue, streamTime));
                expirable = Math.min(expirable, expirable(queue));
                allSilent &= isSilent(queue, STATE_IDLE_MS);
            }
        }
        closed = Math.max(closed, Math.min(closable, streamTime));
        expired = Math.max(expired, Math.min(expirable, closed));
        if (samples.isEmpty() || samples.getLast().at() <= now - SAMPLE_MS) {
            samples.add(new Sample(now, closed));
        }
        return new Watermark(
                closed, expired, Math.max(expired, allSilent ? tableTime : Math.min(expirable, tableTime)));
    }

    private long closable(PartitionQueue queue, long streamTime) {
        if (queue.order() != Order.PRODUCED) {
            return Math.max(queue.bound(), queue.writersWatermark());
        }
        return isSilent(queue, merge.waits().of(queue.newest(), queue.arrival())) ? streamTime : queue.bound();
    }

    private long expirable(PartitionQueue queue) {
        boolean isActive = queue.order() == Order.PRODUCED && !isSilent(queue, STATE_IDLE_MS);
        // A partition that was added since the broker was last asked may have rows from that moment on.
        return Math.min(queue.askedAt() - Waits.RECENT_MS, Math.max(queue.bound(), isActive ? -1 : closedLongAgo));
    }

    private static boolean isSilent(PartitionQueue queue, long millis) {
        return queue.head() == null && queue.completeAt(true) > queue.arrival() + millis;
    }
}
