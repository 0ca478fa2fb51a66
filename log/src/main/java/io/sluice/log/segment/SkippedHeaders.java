/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Follows the headers in a hole. Most of their fields are still right, and tell which offset comes after it. */
final class SkippedHeaders {
    enum Verdict {
        CONFIRMED,
        CONTRADICTED,
        UNKNOWN
    }

    private static final int OFFSETS_MAX = 8;

    private final FileWindow window;
    private final boolean dense;

    private final int position;

    /** Where the search for the next header continues; 0 before the first one is read. */
    private long searched;

    /** What may follow the last header. There are several if its number of records and its last offset disagree. */
    private List<Long> offsets;

    /** Where the batches at the start of the hole end whose CRC is right, and the lowest offset that can follow them. */
    private long wholeUntil;

    private long lowestOffset;

    /** Begins where the last intact batch ends. */
    SkippedHeaders(FileWindow window, int position, long offset, boolean dense) {
        this.window = window;
        this.position = position;
        this.offsets = List.of(offset);
        this.dense = dense;
        this.wholeUntil = position;
        this.lowestOffset = offset;
    }

    /** Judges the offset of a batch behind the start of the hole. The positions must not fall from call to call. */
    Verdict judge(int start, long baseOffset) throws IOException {
        if (searched == 0) {
            pass(position);
        }
        while (searched < start) {
            if (isHeader(window.header(searched, true))) {
                pass((int) searched);
            } else {
                searched++;
            }
        }
        return offsets.contains(baseOffset) ? Verdict.CONFIRMED : Verdict.CONTRADICTED;
    }

    /** Whether the offset that was judged last belongs to a batch in the hole. No gap of compaction explains that. */
    boolean holds(long baseOffset) {
        return baseOffset < lowestOffset;
    }

    private void pass(int start) throws IOException {
        Batch header = window.header(start, false);
        long base = header.baseOffset();
        // A bare header stands for a whole range that a repair has left.
        Stream<Long> bases = offsets.contains(base) || header.sizeInBytes() == BatchHeader.SIZE
                ? Stream.of(base)
                : Stream.concat(dense ? Stream.empty() : Stream.of(base), offsets.stream());
        long end = (long) start + Math.max(BatchHeader.SIZE, header.sizeInBytes());
        int claimed = (int) span(header);
        List<Integer> spans = spans(start, end, claimed, header.recordCount());
        if (start == wholeUntil && end <= window.size() && window.isCrcValid(start, (int) end - start)) {
            wholeUntil = end;
            lowestOffset += claimed;
        }
        offsets = bases.flatMap(one -> spans.stream().map(span -> one + span))
                .distinct()
                .limit(OFFSETS_MAX)
                .toList();
        Batch next = window.header(end, false);
        // If the length is right, the records are not searched: a value may look like a batch.
        searched =
                next != null && offsets.contains(next.baseOffset()) && isHeader(next) ? end : start + BatchHeader.SIZE;
    }

    /** If only one of the two fields has changed, the CRC tells which. */
    private List<Integer> spans(int start, long end, int span, int records) throws IOException {
        List<Integer> both = List.of(span, records);
        for (int one : both) {
            if (span != records && end <= window.size() && window.isCrcValidWith(one, start, (int) end - start)) {
                return List.of(one);
            }
        }
        return both;
    }

    /** Two of three signs are enough, because it may be damaged too. */
    private boolean isHeader(Batch header) {
        boolean hasMagic = header.magic() == BatchHeader.MAGIC_V2;
        return hasMagic == countFits(header) ? hasMagic : offsets.contains(header.baseOffset());
    }

    static boolean countFits(Batch header) {
        return header.recordCount() > 0 && header.recordCount() == span(header);
    }

    private static long span(Batch header) {
        return header.lastOffset() + 1 - header.baseOffset();
    }
}
