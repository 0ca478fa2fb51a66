/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.core;

import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** The records that wait for their due time, by that time and by offset. */
final class DelayedRecords {
    /** The approximate heap size of a range and its two tree nodes. */
    private static final int RANGE_BYTES = 128;

    private final NavigableSet<StateRange> byOffset = new TreeSet<>(Comparator.comparingLong(StateRange::first));
    private final NavigableSet<StateRange> byDueTime =
            new TreeSet<>(Comparator.comparingLong(StateRange::dueMs).thenComparingLong(StateRange::first));
    private long records;

    long records() {
        return records;
    }

    long memoryBytes() {
        return (long) byOffset.size() * RANGE_BYTES;
    }

    LongStream offsets() {
        return byOffset.stream().flatMapToLong(range -> LongStream.rangeClosed(range.first(), range.last()));
    }

    long nextDueMs() {
        return byDueTime.isEmpty() ? Long.MAX_VALUE : byDueTime.first().dueMs();
    }

    void add(StateRange range) {
        byOffset.add(range);
        byDueTime.add(range);
        records += range.size();
    }

    void removeDue(long timeOfDayMs, Consumer<StateRange> removed) {
        while (nextDueMs() <= timeOfDayMs) {
            removed.accept(remove(byDueTime.first()));
        }
    }

    void removeBefore(long offset, Consumer<StateRange> removed) {
        while (!byOffset.isEmpty() && byOffset.first().first() < offset) {
            StateRange range = remove(byOffset.first());
            if (range.last() >= offset) {
                add(new StateRange(
                        offset, range.last(), range.state(), range.deliveryCount(), range.dueMs(), range.redrives()));
            }
            removed.accept(new StateRange(
                    range.first(), Math.min(range.last(), offset - 1), range.state(), range.deliveryCount()));
        }
    }

    private StateRange remove(StateRange range) {
        byOffset.remove(range);
        byDueTime.remove(range);
        records -= range.size();
        return range;
    }
}
