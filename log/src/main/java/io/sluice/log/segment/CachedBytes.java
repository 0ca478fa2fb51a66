/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.LogCorruptException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Estimates which bytes of a segment are in the page cache, and intact there: those that were written or checked in this
 * period or the one before. Java cannot ask the kernel without mapping the file. Thread-safe.
 */
final class CachedBytes {
    /** So bytes count as cached for 5 to 10 seconds. */
    static final long PERIOD_MS = 5_000;

    /** What has happened in one period. */
    private static final class Period {
        /** The start and end of ranges of whole batches. No two of them touch. */
        private final NavigableMap<Integer, Integer> checked = new TreeMap<>();

        private final Map<Integer, LogCorruptException> damage = new HashMap<>(0);
        private long checkedBytes;
        private int writtenFrom = Integer.MAX_VALUE;
        private boolean failed;

        private int endOfRun(int position) {
            return position >= writtenFrom ? Integer.MAX_VALUE : endOfRange(position);
        }

        private void add(int from, int to) {
            Map.Entry<Integer, Integer> before = checked.floorEntry(from);
            int start = before != null && before.getValue() >= from ? before.getKey() : from;
            int end = endOfRange(to);
            checked.subMap(start, true, to, true).clear();
            checked.put(start, end);
            checkedBytes += to - from;
        }

        private int endOfRange(int position) {
            Map.Entry<Integer, Integer> range = checked.floorEntry(position);
            return range == null ? position : Math.max(position, range.getValue());
        }
    }

    private long number = Long.MIN_VALUE;
    private Period current;
    private Period previous;

    synchronized void written(int position, long nowMs) {
        advance(nowMs);
        current.writtenFrom = Math.min(current.writtenFrom, position);
    }

    /** Notes the result of a check that began at a batch. */
    synchronized void checked(int from, RangeCheck.Result result, long nowMs) {
        advance(nowMs);
        if (result.end() > from) {
            current.add(from, result.end());
        }
        if (result.damage() != null) {
            current.damage.put(result.end(), result.damage());
        }
    }

    /** What was checked in both periods, which shows the pace of the readers. */
    synchronized long checkedBytes(long nowMs) {
        advance(nowMs);
        return current.checkedBytes + previous.checkedBytes;
    }

    synchronized void failed(long nowMs) {
        advance(nowMs);
        current.failed = true;
    }

    synchronized boolean hasFailed(long nowMs) {
        advance(nowMs);
        return current.failed || previous.failed;
    }

    /** How far the batches from a position on are cached, and the damage that a check has met there. */
    synchronized RangeCheck.Result from(int position, int size, long nowMs) {
        advance(nowMs);
        for (int end = position, next; end < size; end = next) {
            next = Math.max(current.endOfRun(end), previous.endOfRun(end));
            if (next == end) {
                return new RangeCheck.Result(end, current.damage.getOrDefault(end, previous.damage.get(end)));
            }
        }
        return new RangeCheck.Result(size, null);
    }

    private void advance(long nowMs) {
        long now = nowMs / PERIOD_MS;
        // A thread may have read the clock just before another one began the next period.
        if (now != number && now + 1 != number) {
            previous = now == number + 1 ? current : new Period();
            current = new Period();
            number = now;
        }
    }
}
