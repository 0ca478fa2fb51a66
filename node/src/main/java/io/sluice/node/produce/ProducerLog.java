/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.actors.read.IntactBatches;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.OffsetJumps;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.Decompressor;
import io.sluice.log.batch.Record;
import io.sluice.log.producer.BatchMetadata;
import io.sluice.log.producer.Sequences;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/** Finds the batches of one producer in a log, by their headers. It reads files. One for each lookup. */
final class ProducerLog {
    /** Headers that one lookup may read: other producers may have written any amount between two batches. */
    static final int STEPS_MAX = 1_000_000;

    /** Batches in the object store also cost a step for so many bytes, so that one lookup downloads about 64 MB at most. */
    private static final int TIERED_BYTES_PER_STEP = 64;

    /** The search goes back in windows of offsets that double, so a retry reads little. */
    private static final int WINDOW_MIN = 16;

    private static final int WINDOW_MAX = 4_096;

    /**
     * The header of a batch.
     *
     * @param sequence number of its first record
     * @param count of its records when it was written
     */
    record Header(int sequence, long baseOffset, int count) {
        static Header of(BatchMetadata batch) {
            int count = Sequences.distance(batch.baseSequence(), batch.lastSequence()) + 1;
            return new Header(batch.baseSequence(), batch.baseOffset(), count);
        }
    }

    /** The records of a batch, by their place in it. One that compaction has removed is null. */
    record Content(List<Record> records, boolean logAppendTime) {}

    private final LogView view;
    private final long producerId;
    private final Header last;
    private final Decompressor decompressor;
    private long steps;
    private long readOffset;

    /** @param last committed; the search goes back from it */
    ProducerLog(LogView view, long producerId, Header last, Decompressor decompressor) {
        this.view = view;
        this.producerId = producerId;
        this.last = last;
        this.decompressor = decompressor;
    }

    /** The producer's last batch. The partition knows it even if retention has deleted it. */
    Header last() {
        return last;
    }

    /**
     * The batches that can hold a range of numbers, and the next one if there is one.
     *
     * @param to inclusive
     */
    List<Header> covering(int from, int to) throws IOException {
        List<Header> headers = new ArrayList<>();
        scan(floor(from).baseOffset(), last.baseOffset() + last.count(), header -> {
            headers.add(header);
            return Sequences.difference(to, header.sequence()) <= 0;
        });
        return headers;
    }

    /** The latest batch that begins at or before a number; the first batch if there is none. */
    private Header floor(int sequence) throws IOException {
        if (Sequences.difference(sequence, last.sequence()) <= 0) {
            return last;
        }
        Search search = new Search(sequence, last);
        long end = last.baseOffset();
        int window = WINDOW_MIN;
        while (search.found == null && end > view.logStartOffset()) {
            spend(1);
            scan(end - window, end, search);
            end = beforeJumps(end - window);
            window = Math.min(2 * window, WINDOW_MAX);
        }
        return search.found == null ? search.lowest : search.found;
    }

    /** Moves an offset that has just entered the jump of a restore to shortly after the records before it. */
    private long beforeJumps(long offset) throws IOException {
        long end = offset;
        for (long lower = end + 2L * WINDOW_MAX - OffsetJumps.SIZE;
                lower > 0 && isEmpty(lower, end);
                lower -= OffsetJumps.SIZE) {
            end = lower;
        }
        return end;
    }

    private boolean isEmpty(long from, long end) throws IOException {
        readOffset = Math.max(from, view.logStartOffset());
        LogSlice slice = view.read(readOffset, 1, true, LogView.Bound.HIGH_WATERMARK);
        try {
            return slice.baseOffset() >= end;
        } finally {
            slice.release();
        }
    }

    /** Looks at the batches of one window after another, each in the order of the log. */
    private static final class Search implements Predicate<Header> {
        private final int sequence;
        private Header lowest;
        private Header found;

        Search(int sequence, Header last) {
            this.sequence = sequence;
            this.lowest = last;
        }

        @Override
        public boolean test(Header header) {
            if (Sequences.difference(sequence, header.sequence()) <= 0) {
                found = header;
            } else if (found == null && Sequences.difference(lowest.sequence(), header.sequence()) < 0) {
                // The rest of the window is too high. Numbers fall only where a forgotten name was used again.
                lowest = header;
                return false;
            }
            return true;
        }
    }

    /** Shows the producer's batches that hold offsets from {@code from} to before {@code end}, until the visitor says false. */
    private void scan(long from, long end, Predicate<Header> visitor) throws IOException {
        long[] next = {Math.max(from, view.logStartOffset())};
        while (next[0] < end) {
            readOffset = next[0];
            LogSlice slice = view.read(next[0], Integer.MAX_VALUE, true, LogView.Bound.HIGH_WATERMARK);
            try {
                if (slice.length() == 0) {
                    return;
                }
                slice.scan(batch -> {
                    boolean tiered = batch.lastOffset() < view.localStartOffset();
                    spend(tiered ? 1 + batch.sizeInBytes() / TIERED_BYTES_PER_STEP : 1);
                    boolean more = batch.baseOffset() < end && (!isOwn(batch) || visitor.test(header(batch)));
                    next[0] = more ? batch.lastOffset() + 1 : end;
                    return next[0] < end;
                });
            } finally {
                slice.release();
            }
        }
    }

    private boolean isOwn(Batch batch) {
        return batch.producerId() == producerId && !batch.isControl();
    }

    private static Header header(Batch batch) {
        int count = (int) (batch.lastOffset() - batch.baseOffset()) + 1;
        return new Header(batch.baseSequence(), batch.baseOffset(), count);
    }

    Content read(Header header) throws IOException {
        List<Record> records = new ArrayList<>(Collections.nCopies(header.count(), null));
        readOffset = Math.max(header.baseOffset(), view.logStartOffset());
        LogSlice slice = view.read(readOffset, 1, true, LogView.Bound.HIGH_WATERMARK);
        try {
            Batch batch = slice.length() == 0 ? null : new Batch(IntactBatches.copy(view, readOffset, slice), 0);
            // Compaction may have removed the batch since its header was read.
            if (batch == null || batch.baseOffset() != header.baseOffset() || batch.recordCount() == 0) {
                return new Content(records, false);
            }
            for (Record record : batch.records(decompressor)) {
                records.set((int) (record.offset() - header.baseOffset()), record);
            }
            return new Content(records, batch.isLogAppendTime());
        } finally {
            slice.release();
        }
    }

    /** @throws ProduceException if the lookup has used up its steps */
    void spend(long more) {
        steps += more;
        if (isExhausted()) {
            throw new ProduceException(
                    ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                    "The producer's numbers are used, but their records were not found within " + STEPS_MAX
                            + " batches"
                            + (view.tier().isTiered() ? ", or 64 MB in the object store" : "")
                            + ". Ask where to continue, or use a new name.");
        }
    }

    /** Where the latest read began. */
    long readOffset() {
        return readOffset;
    }

    boolean isExhausted() {
        return steps > STEPS_MAX;
    }
}
