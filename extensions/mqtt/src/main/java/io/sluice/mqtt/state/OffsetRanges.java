/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.state;

import io.sluice.log.OffsetJumps;
import java.util.Arrays;
import java.util.Collection;

/**
 * The offsets of one partition at which a session's messages wait. A range may also cover other records, so the memory is
 * bounded and still nothing is dropped. Not thread-safe.
 */
public final class OffsetRanges {
    /** The ranges of one session. Beyond this number the last one grows. */
    public static final int SESSION_MAX = 1_000;

    /** Reading past this many other records is cheaper than another range. */
    private static final int GAP_MAX = 32;

    /** Pairs of a first offset and the one after the last, from {@code head} to before {@code tail}. */
    private long[] bounds;

    private int head;
    private int tail;

    public OffsetRanges() {
        this.bounds = new long[2];
    }

    /** @param bounds as from {@link #bounds} */
    public OffsetRanges(long[] bounds) {
        this.bounds = bounds.clone();
        this.tail = bounds.length;
    }

    /** Whether the ranges of a session may become more. */
    public static boolean haveRoom(Collection<OffsetRanges> ofSession) {
        int count = 0;
        for (OffsetRanges ranges : ofSession) {
            count += (ranges.tail - ranges.head) / 2;
        }
        return count < SESSION_MAX;
    }

    public boolean isEmpty() {
        return head == tail;
    }

    public long first() {
        return bounds[head];
    }

    /** The offset after the last. */
    public long end() {
        return bounds[tail - 1];
    }

    /** Covers the offsets from {@code from} to before {@code to}, and all later ones that were covered. */
    public void add(long from, long to, boolean haveRoom) {
        long start = from;
        long end = to;
        while (!isEmpty() && (start - end() <= GAP_MAX || (!haveRoom && start == from && from > end()))) {
            start = Math.min(start, bounds[tail - 2]);
            end = Math.max(end, end());
            tail -= 2;
        }
        if (tail == bounds.length) {
            bounds = Arrays.copyOfRange(bounds, head, head + Math.max(2, 2 * (tail - head)));
            tail -= head;
            head = 0;
        }
        bounds[tail++] = start;
        bounds[tail++] = end;
    }

    /** Adds the ranges of another, which lie behind these. */
    public void addAll(OffsetRanges later) {
        for (int i = later.head; i < later.tail; i += 2) {
            add(later.bounds[i], later.bounds[i + 1], tail - head < 2 * SESSION_MAX);
        }
    }

    public long countBefore(long offset) {
        long count = 0;
        for (int i = head; i < tail && bounds[i] < offset; i += 2) {
            count += OffsetJumps.between(bounds[i], Math.min(offset, bounds[i + 1]));
        }
        return count;
    }

    public void dropBefore(long offset) {
        while (!isEmpty() && bounds[head + 1] <= offset) {
            head += 2;
        }
        if (!isEmpty() && bounds[head] < offset) {
            bounds[head] = offset;
        }
    }

    /** A copy: for each range its first offset and the one after its last. */
    public long[] bounds() {
        return Arrays.copyOfRange(bounds, head, tail);
    }
}
