/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.core;

import io.sluice.actors.share.core.Runs.Run;
import io.sluice.log.OffsetJumps;
import java.util.List;

/**
 * The stored progress of a share partition: a start offset, below which everything is finished, and the state of later records. A merge only ever moves a
 * record forward, so writes may be repeated or arrive in any order.
 */
public final class Progress {
    /**
     * With more ranges than this, finished records lose their outcome and count, so that neighbours share a range. Any
     * number of records may finish behind a delayed one, and the state must not grow with them.
     */
    private static final int DETAILED_RANGES = 1_000;

    private static final Mark FINISHED = new Mark(DeliveryState.ARCHIVED, 0, StateRange.NO_DELAY);

    private record Mark(DeliveryState state, int count, long dueMs) {
        boolean isAfter(Mark other) {
            if (state != other.state) {
                return state.compareTo(other.state) > 0;
            }
            return count == other.count ? dueMs > other.dueMs : count > other.count;
        }
    }

    /**
     * The progress in numbers.
     *
     * @param startOffset -1 if it has not been chosen
     * @param finished the finished records after the start offset
     * @param failed the unfinished records that had a failed delivery
     */
    public record Summary(long startOffset, long finished, long failed) {
        public long lag(long endOffset) {
            return startOffset < 0 ? -1 : OffsetJumps.between(startOffset + finished, endOffset);
        }
    }

    private final Runs<Mark> marks = new Runs<>();
    private long startOffset = -1;
    private long finished;
    private long lastDueMs = StateRange.NO_DELAY;

    /** -1 if it has not been chosen. */
    public long startOffset() {
        return startOffset;
    }

    /** The finished records after the start offset. */
    public long finished() {
        return finished;
    }

    /** No record is delayed beyond this time of day. */
    public long lastDueMs() {
        return lastDueMs;
    }

    /** Whether records wait for the dead-letter topic. */
    public boolean hasDeadLetters() {
        return marks.within(0, Long.MAX_VALUE).stream()
                .anyMatch(run -> run.value().state() == DeliveryState.ARCHIVING);
    }

    public int rangeCount() {
        return marks.count();
    }

    public long memoryBytes() {
        return marks.memoryBytes();
    }

    public void merge(long newStartOffset, List<StateRange> ranges) {
        advanceTo(newStartOffset);
        for (StateRange range : ranges) {
            Mark mark = range.state().isFinished() && marks.count() > DETAILED_RANGES
                    ? FINISHED
                    : new Mark(range.state(), range.deliveryCount(), range.dueMs());
            lastDueMs = Math.max(lastDueMs, range.dueMs());
            long from = Math.max(startOffset, range.first());
            for (Run<Mark> known : marks.within(from, range.last())) {
                if (!mark.isAfter(known.value())) {
                    set(from, known.first() - 1, mark);
                    from = known.last() + 1;
                }
            }
            set(from, range.last(), mark);
        }
        Run<Mark> head = marks.atOrAfter(startOffset);
        while (head != null
                && head.first() == startOffset
                && head.value().state().isFinished()) {
            advanceTo(head.last() + 1);
            head = marks.atOrAfter(startOffset);
        }
    }

    public List<StateRange> ranges(long fromOffset, int maxRanges) {
        return marks.within(fromOffset, Long.MAX_VALUE, maxRanges).stream()
                .map(run -> new StateRange(
                        run.first(),
                        run.last(),
                        run.value().state(),
                        run.value().count(),
                        run.value().dueMs()))
                .toList();
    }

    /** Leaves out the records that the log has deleted. */
    public Summary summary(long logStartOffset) {
        long finishedInLog = finished - finishedWithin(0, logStartOffset - 1);
        long deleted = marks.within(0, logStartOffset - 1).stream()
                .mapToLong(Run::size)
                .sum();
        return new Summary(
                startOffset < 0 ? -1 : Math.max(startOffset, logStartOffset),
                finishedInLog,
                marks.offsets() - deleted - finishedInLog);
    }

    private void set(long first, long last, Mark mark) {
        if (first <= last && mark.state().isFinished()) {
            finished += last - first + 1 - finishedWithin(first, last);
        }
        marks.put(first, last, mark);
    }

    private void advanceTo(long offset) {
        if (offset > startOffset) {
            finished -= finishedWithin(0, offset - 1);
            marks.remove(0, offset - 1);
            startOffset = offset;
        }
    }

    private long finishedWithin(long first, long last) {
        long count = 0;
        for (Run<Mark> run : marks.within(first, last)) {
            count += run.value().state().isFinished() ? run.size() : 0;
        }
        return count;
    }
}
