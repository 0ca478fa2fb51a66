/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.core;

import io.sluice.actors.share.core.Runs.Run;
import io.sluice.log.OffsetJumps;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The stored progress of a share partition: a start offset, below which everything is finished, and the state of later records. A merge only ever moves a
 * record forward, so writes may be repeated or arrive in any order.
 *
 * <p>A record that is <em>redriven</em>, that is, sent back from the dead-letter topic, begins a further round. It does not hold
 * back the start offset, and keeps its state below it. That is how a second redrive of one dead letter is recognised.
 */
public final class Progress {
    /**
     * With more ranges than this, finished records lose their outcome and count, so that neighbours share a range. Any
     * number of records may finish behind a delayed one, and the state must not grow with them.
     */
    private static final int DETAILED_RANGES = 1_000;

    private record Mark(DeliveryState state, int count, long dueMs, int redrives) {
        /** Whether the start offset may pass the record. */
        boolean isPassed() {
            return state.isFinished() || redrives > 0;
        }

        boolean isAfter(Mark other) {
            if (redrives != other.redrives) {
                return redrives > other.redrives;
            } else if (state != other.state) {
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
     * @param redriven the unfinished records that were sent back. They are below the start offset, or count as finished too
     * @param firstUnfinished the start offset, or the first of those if it is lower
     */
    public record Summary(long startOffset, long finished, long failed, long redriven, long firstUnfinished) {
        public static final Summary UNREAD = new Summary(-1, 0, 0, 0, -1);

        public long lag(long endOffset) {
            return startOffset < 0 ? -1 : OffsetJumps.between(startOffset + finished, endOffset) + redriven;
        }
    }

    private final Runs<Mark> marks = new Runs<>();
    /** The marks of the unfinished records that were sent back, once more. */
    private final Runs<Mark> redriven = new Runs<>();

    private long startOffset = -1;
    private long finished;
    private long failed;
    private long lastDueMs = StateRange.NO_DELAY;

    /** -1 if it has not been chosen. */
    public long startOffset() {
        return startOffset;
    }

    /** The finished records after the start offset. */
    public long finished() {
        return finished;
    }

    long firstUnfinished() {
        Run<Mark> first = redriven.atOrAfter(0);
        return first == null ? startOffset : Math.min(startOffset, first.first());
    }

    DeliveryState stateOf(long offset) {
        Run<Mark> run = marks.atOrAfter(offset);
        if (run != null && run.first() <= offset) {
            return run.value().state();
        }
        return offset < startOffset ? DeliveryState.ARCHIVED : DeliveryState.AVAILABLE;
    }

    /** The unfinished parts of a range: those from the start offset on, and the redriven ones below it. */
    List<Run<?>> unfinishedWithin(long first, long last) {
        List<Run<?>> parts = new ArrayList<>(redriven.within(first, Math.min(last, startOffset - 1)));
        if (last >= startOffset) {
            parts.add(new Run<>(Math.max(first, startOffset), last, null));
        }
        return parts;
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
        return marks.memoryBytes() + redriven.memoryBytes();
    }

    public void merge(long newStartOffset, List<StateRange> ranges) {
        advanceTo(newStartOffset);
        for (StateRange range : ranges) {
            Mark mark = range.state().isFinished() && (range.redrives() > 0 || marks.count() > DETAILED_RANGES)
                    ? new Mark(DeliveryState.ARCHIVED, 0, StateRange.NO_DELAY, range.redrives())
                    : new Mark(range.state(), range.deliveryCount(), range.dueMs(), range.redrives());
            lastDueMs = Math.max(lastDueMs, range.dueMs());
            long from = range.redrives() > 0 ? range.first() : Math.max(startOffset, range.first());
            for (Run<Mark> known : marks.within(from, range.last())) {
                if (!mark.isAfter(known.value())) {
                    set(from, known.first() - 1, mark);
                    from = known.last() + 1;
                }
            }
            set(from, range.last(), mark);
        }
        Run<Mark> head = marks.atOrAfter(startOffset);
        while (head != null && head.first() <= startOffset && head.value().isPassed()) {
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
                        run.value().dueMs(),
                        run.value().redrives()))
                .toList();
    }

    /** Leaves out the records that the log has deleted. */
    public Summary summary(long logStartOffset) {
        if (startOffset < 0) {
            return Summary.UNREAD;
        }
        long start = Math.max(startOffset, logStartOffset);
        Run<Mark> first = redriven.atOrAfter(logStartOffset);
        return new Summary(
                start,
                finished - count(marks, startOffset, logStartOffset - 1, Mark::isPassed),
                failed - count(marks, firstUnfinished(), logStartOffset - 1, Progress::hasFailed),
                redriven.offsets() - count(redriven, 0, logStartOffset - 1, any -> true),
                first == null ? start : Math.max(logStartOffset, Math.min(start, first.first())));
    }

    private void set(long first, long last, Mark mark) {
        if (first > last) {
            return;
        }
        marks.within(first, last).forEach(run -> tally(run, -1));
        tally(new Run<>(first, last, mark), 1);
        marks.put(first, last, mark);
        if (mark.redrives() > 0 && mark.state().isFinished()) {
            redriven.remove(first, last);
        } else if (mark.redrives() > 0) {
            redriven.put(first, last, mark);
        }
    }

    private void tally(Run<Mark> run, int sign) {
        if (run.value().isPassed()) {
            finished += sign * Math.max(0, run.last() - Math.max(startOffset, run.first()) + 1);
        }
        failed += hasFailed(run.value()) ? sign * run.size() : 0;
    }

    private static boolean hasFailed(Mark mark) {
        return !mark.state().isFinished() && mark.count() > 0;
    }

    private void advanceTo(long offset) {
        for (Run<Mark> run : marks.within(startOffset, offset - 1)) {
            if (run.value().redrives() > 0) {
                finished -= run.size();
            } else {
                tally(run, -1);
                marks.remove(run.first(), run.last());
            }
        }
        startOffset = Math.max(startOffset, offset);
    }

    private static long count(Runs<Mark> runs, long first, long last, Predicate<Mark> which) {
        long count = 0;
        for (Run<Mark> run : runs.within(first, last)) {
            count += which.test(run.value()) ? run.size() : 0;
        }
        return count;
    }
}
