/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.repair;

import io.sluice.log.LogCorruptException;
import io.sluice.log.VerifiedBatches;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.file.LogFile;
import io.sluice.log.segment.Extent;
import io.sluice.log.segment.Findings;
import io.sluice.log.segment.Hole;
import io.sluice.log.segment.Inspection;
import io.sluice.log.segment.Segment;
import io.sluice.log.segment.SegmentedView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Writes a copy of a segment in which a hole, or a part of it, is filled. It touches no file that the log uses. The log's
 * writer plans and applies it; in between, one other thread at a time may use it.
 *
 * <p>Each hole that remains becomes a header with a wrong CRC, so the new file shows its damage to any later check.
 */
public final class SegmentRepair {
    static final int COPY_BYTES = 1 << 20;

    final Segment segment;
    final Extent extent;
    final Hole hole;
    /** Those of the new file. */
    final List<Hole> holes = new ArrayList<>();
    /** The first added offset of each epoch. */
    final NavigableMap<Integer, Long> epochStarts = new TreeMap<>();

    private final List<Hole> oldHoles;
    private final SegmentedView view;
    private final LostMarkers markers;
    private final LogFile draft;
    private final long from;
    private long nextOffset;
    private long lastBatchEnd;
    private boolean broken;

    int sizeBytes;
    boolean hasTransactions;
    boolean gaveUp;
    /** Of the new file; null until it is finished. */
    Findings findings;

    SegmentRepair(Segment segment, long from, SegmentedView view, LostMarkers markers, LogFile draft) {
        this.segment = segment;
        this.extent = segment.extent();
        this.oldHoles = segment.holes();
        this.hole = segment.holeFrom(from);
        this.view = view;
        this.markers = markers;
        this.draft = draft;
        this.from = from;
        this.nextOffset = from;
    }

    /** Where the next piece must have been read. */
    public long nextOffset() {
        return nextOffset;
    }

    /** The end of the damage. */
    public long endOffset() {
        return hole.to();
    }

    /** @throws LogCorruptException if the piece is damaged or does not fit. Another one may be tried then */
    public void add(VerifiedBatches piece) throws IOException {
        long end = Math.min(piece.endOffset(), hole.to());
        List<Batch> batches = Batch.in(piece.batches());
        // The log may start within a batch.
        long lowest = nextOffset == view.logStartOffset() ? hole.from() : nextOffset;
        int epoch = epochStarts.isEmpty() ? -1 : epochStarts.lastKey();
        int highestEpoch = view.epochAt(hole.to());
        long bytes = 0;
        for (Batch batch : batches) {
            require(batch.magic() == BatchHeader.MAGIC_V2 && batch.isCrcValid(), "a wrong CRC");
            require(
                    batch.baseOffset() >= lowest && batch.baseOffset() < end && batch.lastOffset() < end,
                    "other offsets");
            require(batch.leaderEpoch() >= Math.max(epoch, view.epochAt(batch.lastOffset())), "an older leader epoch");
            require(highestEpoch < 0 || batch.leaderEpoch() <= highestEpoch, "a newer leader epoch");
            lowest = batch.lastOffset() + 1;
            epoch = batch.leaderEpoch();
            bytes += batch.sizeInBytes();
        }
        require(bytes == piece.batches().remaining() && end > nextOffset, "a wrong length");
        if (nextOffset == from
                && leavesDamageBefore()
                && (batches.isEmpty() || batches.get(0).baseOffset() > from)) {
            appendAt(from, emptyBatch()); // A later check would otherwise count the gap to the damage before it.
        }
        append(piece.batches().duplicate(), end);
    }

    private boolean leavesDamageBefore() {
        return from > Math.max(hole.from(), view.logStartOffset());
    }

    private void require(boolean condition, String fault) throws LogCorruptException {
        if (!condition) {
            throw new LogCorruptException("the copy of the records from offset " + nextOffset + " has " + fault);
        }
    }

    /** Gives up the rest of the damaged records. */
    public void giveUp() throws IOException {
        giveUp(hole.to());
    }

    /** Gives up the records below an offset. Markers and an empty batch at the last offset take their place. */
    public void giveUp(long to) throws IOException {
        long end = Math.min(to, hole.to());
        if (end <= nextOffset) {
            return;
        }
        gaveUp = true;
        for (Map.Entry<Long, EndMarker> marker :
                markers.of(from, nextOffset, end).entrySet()) {
            appendAt(marker.getKey(), marker.getValue().toBatch(BatchHeader.NO_TIMESTAMP));
        }
        if (nextOffset < end) {
            appendAt(end - 1, emptyBatch());
        }
    }

    boolean outcomesKnown() {
        return markers.outcomesKnown();
    }

    private static ByteBuffer emptyBatch() {
        return BatchBuilder.create().baseOffset(0).lastOffset(0).build();
    }

    private void appendAt(long offset, ByteBuffer batch) throws IOException {
        int epoch = Math.max(view.epochAt(offset), epochStarts.isEmpty() ? 0 : epochStarts.lastKey());
        BatchHeader.stampPlace(batch, batch.position(), offset, epoch);
        append(batch, offset + 1);
    }

    private void append(ByteBuffer batches, long end) throws IOException {
        beginWrite();
        if (nextOffset == from) {
            copy(0, hole.start());
            if (leavesDamageBefore()) {
                keepHole(hole.from(), from, hole.cause());
            }
        }
        for (Batch batch : Batch.in(batches)) {
            markers.precededBy(batch);
            hasTransactions |= batch.isTransactional();
            epochStarts.putIfAbsent(batch.leaderEpoch(), batch.baseOffset());
            lastBatchEnd = batch.lastOffset() + 1;
        }
        write(batches);
        nextOffset = end;
        broken = false;
    }

    private void beginWrite() throws IOException {
        if (broken) {
            throw new IOException(segment.path() + ": the repair has ended, and must be planned again");
        }
        broken = true;
    }

    /**
     * Completes the new file and forces it to disk. What was not added stays damaged.
     *
     * @throws LogCorruptException if the segment has more damage than is known, and must be checked first
     */
    public void finish() throws IOException {
        if (nextOffset == from) {
            return;
        }
        if (nextOffset == view.logEndOffset() && lastBatchEnd < nextOffset) {
            appendAt(nextOffset - 1, emptyBatch()); // The last batch tells recovery where the log ends.
        }
        beginWrite();
        if (nextOffset < hole.to()) {
            keepHole(nextOffset, hole.to(), hole.cause());
        }
        copy(hole.end(), extent.sizeBytes());
        segment.inspect(new Inspection(extent, view::epochAt)).requireOnly(oldHoles, extent.baseOffset());
        draft.force();
        Extent written = new Extent(extent.baseOffset(), extent.endOffset(), sizeBytes, Extent.UNKNOWN, false);
        Findings found = new Inspection(written, offset -> -1).run(draft, bytes -> {});
        found.requireOnly(holes, extent.baseOffset());
        findings = found;
    }

    private void copy(int start, int end) throws IOException {
        int position = start;
        for (Hole other : oldHoles) {
            if (other.start() >= start && other.end() <= end) {
                copyIntact(position, other.start());
                keepHole(other.from(), other.to(), other.cause());
                position = other.end();
            }
        }
        copyIntact(position, end);
    }

    private void copyIntact(int start, int end) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(Math.min(COPY_BYTES, end - start));
        try (LogFile file = segment.openAgain()) {
            for (int position = start; position < end; position += buffer.limit()) {
                buffer.clear().limit(Math.min(buffer.capacity(), end - position));
                if (file == null || !file.readFully(buffer, position)) {
                    throw new LogCorruptException(segment.path() + " ends before position " + end, extent.baseOffset());
                }
                write(buffer.flip());
            }
        }
    }

    private void keepHole(long first, long end, String cause) throws IOException {
        ByteBuffer header = emptyBatch();
        BatchHeader.stampPlace(header, header.position(), end - 1, view.epochAt(end - 1));
        header.put(header.limit() - 1, (byte) 1); // This claims a record, and breaks the CRC.
        holes.add(new Hole(first, end, sizeBytes, sizeBytes + header.remaining(), cause));
        write(header);
    }

    private void write(ByteBuffer bytes) throws IOException {
        if (bytes.remaining() > Integer.MAX_VALUE - sizeBytes) {
            throw new IOException(
                    segment.path() + ": the repaired segment would exceed 2 GiB; the source must compact first");
        }
        sizeBytes += bytes.remaining();
        while (bytes.hasRemaining()) {
            draft.append(bytes);
        }
    }

    void close() throws IOException {
        draft.close();
    }
}
