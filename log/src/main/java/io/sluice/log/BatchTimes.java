/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log;

import io.sluice.log.batch.Batch;
import java.io.IOException;

/** Finds how long records have been in a log. It reads only the headers of batches, and usually only one. */
public final class BatchTimes {
    /** Nothing is there. */
    public static final long NONE = -1;

    /** The most markers and aborted batches in a row that are skipped. The time of the next batch is used, whatever it is. */
    private static final int SKIPPED_MAX = 10_000;

    private final LogView view;
    private long nextOffset;
    private int skipped;
    private boolean found;
    private long timeMs = NONE;

    private BatchTimes(LogView view, long offset) {
        this.view = view;
        this.nextOffset = Math.max(offset, view.logStartOffset());
    }

    /**
     * The time of the first batch from an offset on that is not empty, a marker or aborted: of its first record, so that it may be a little before that of the record at the offset. An offset below
     * the log's start stands for the start. Reads a file: not for an event loop.
     *
     * @return milliseconds since the epoch; {@link #NONE} if there is none below the bound
     */
    public static long firstFrom(LogView view, long offset, LogView.Bound bound) throws IOException {
        return new BatchTimes(view, offset).search(bound);
    }

    private long search(LogView.Bound bound) throws IOException {
        if (nextOffset < view.localStartOffset()) {
            return view.estimatedTimeAt(nextOffset);
        }
        long searched = -1;
        while (!found && searched < nextOffset && nextOffset < view.end(bound)) {
            searched = nextOffset;
            LogSlice slice = view.read(nextOffset, Integer.MAX_VALUE, true, bound);
            try {
                slice.scan(this::visit);
            } finally {
                slice.release();
            }
        }
        return timeMs;
    }

    private boolean visit(Batch batch) throws IOException {
        nextOffset = batch.lastOffset() + 1;
        found = !(batch.isControl() || batch.recordCount() == 0 || isAborted(batch)) || skipped++ == SKIPPED_MAX;
        if (found) {
            boolean oneTimeForAll = batch.isLogAppendTime() || batch.hasDeleteHorizon();
            timeMs = oneTimeForAll ? batch.maxTimestampMs() : batch.baseTimestampMs();
        }
        return !found;
    }

    /** As for consumers, a batch counts as aborted only below the last stable offset. */
    private boolean isAborted(Batch batch) throws IOException {
        return batch.isTransactional()
                && batch.lastOffset() < view.lastStableOffset()
                && new AbortedBatches(view.abortedTransactions(batch.baseOffset(), batch.lastOffset() + 1))
                        .contains(batch);
    }
}
