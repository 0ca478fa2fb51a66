/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import io.sluice.log.DamagedRangeException;
import io.sluice.log.LogCorruptException;
import io.sluice.log.backup.PinnedLog.PinnedSegment;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.file.LogFile;
import io.sluice.log.segment.Extent;
import io.sluice.log.segment.Hole;
import io.sluice.log.segment.Inspection;
import io.sluice.log.segment.SegmentFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;

/**
 * Reads the segments of a pinned log as one run of bytes, so that their boundaries do not matter. It has one file open
 * at a time. Damage is thrown as a {@link LogCorruptException} with an offset of its segment. Not thread-safe.
 */
final class PinnedReader implements Closeable {
    private static final int WINDOW_BYTES = 16 << 10;

    /** A boundary between batches. The next batch begins at this offset, or after a gap. */
    record Boundary(long position, long offset) {
        Boundary after(Batch batch) {
            return new Boundary(position + batch.sizeInBytes(), batch.lastOffset() + 1);
        }
    }

    private final PinnedLog log;
    private final List<PinnedSegment> segments;

    /** The position of each segment, and the end of the last. */
    private final long[] starts;

    private final boolean[] inspected;
    private final ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES).limit(0);
    private long windowAt;
    private int opened;
    private LogFile file;

    PinnedReader(PinnedLog log) {
        this.log = log;
        this.segments = log.segments();
        this.starts = new long[segments.size() + 1];
        this.inspected = new boolean[segments.size()];
        for (int i = 0; i < segments.size(); i++) {
            starts[i + 1] = starts[i] + segments.get(i).extent().sizeBytes();
        }
    }

    long size() {
        return starts[segments.size()];
    }

    /** Finds the first batch that the backup needs, and refuses known damage from there on. */
    Boundary first() throws IOException {
        long from = log.localStartOffset();
        Boundary at = new Boundary(0, 0);
        for (int i = 0; i < segments.size(); i++) {
            for (Hole hole : segments.get(i).holes()) {
                if (hole.to() > from) {
                    throw new DamagedRangeException(hole.damage());
                }
                at = new Boundary(starts[i] + hole.end(), hole.to());
            }
        }
        while (at.position() < size()) {
            Batch header = header(at);
            if (header.lastOffset() >= from) {
                break;
            }
            inspectGaps(segmentAt(at.position()));
            at = at.after(header);
        }
        return at;
    }

    /** The header of the next batch, valid until the next call. */
    Batch header(Boundary at) throws IOException {
        long position = at.position();
        if (position < windowAt || position + BatchHeader.SIZE > windowAt + window.limit()) {
            windowAt = position;
            fill(window.clear().limit((int) Math.min(WINDOW_BYTES, size() - position)), position);
        }
        return checked(new Batch(window, (int) (position - windowAt)), at);
    }

    /** Bytes that nothing has checked. */
    ByteBuffer read(long position, int bytes) throws IOException {
        return fill(ByteBuffer.allocate(bytes), position);
    }

    /** Whole batches whose CRCs, offsets and epochs are right. */
    ByteBuffer verified(Boundary from, Boundary to) throws IOException {
        ByteBuffer batches = read(from.position(), Math.toIntExact(to.position() - from.position()));
        for (Boundary at = from; at.position() < to.position(); ) {
            Batch batch = checked(new Batch(batches, (int) (at.position() - from.position())), at);
            int segment = segmentAt(at.position());
            inspectGaps(segment);
            if (batch.sizeInBytes() > batches.limit() - batch.at() || !batch.isCrcValid()) {
                throw damaged(segment, at.offset(), "a batch has a wrong CRC");
            }
            at = at.after(batch);
        }
        return batches;
    }

    private Batch checked(Batch header, Boundary at) throws LogCorruptException {
        int segment = segmentAt(at.position());
        long room = starts[segment + 1] - at.position();
        if (header.buffer().limit() - header.at() < BatchHeader.SIZE
                || header.magic() != BatchHeader.MAGIC_V2
                || header.sizeInBytes() < BatchHeader.SIZE
                || header.sizeInBytes() > room) {
            throw damaged(segment, at.offset(), "a batch has an invalid header");
        }
        Extent extent = segments.get(segment).extent();
        long expected = Math.max(at.offset(), extent.baseOffset());
        long end = header.lastOffset() + 1;
        boolean inOrder = expected <= header.baseOffset() && header.baseOffset() < end && end <= extent.endOffset();
        boolean gapless =
                header.baseOffset() == expected && (header.sizeInBytes() == room) == (end == extent.endOffset());
        if (!inOrder || (extent.isDense() && !gapless)) {
            throw damaged(segment, at.offset(), "a batch has a wrong offset");
        }
        int epoch = extent.hasFingerprint() ? log.epochs().epochAt(end - 1) : -1;
        if (epoch >= 0 && header.leaderEpoch() != epoch) {
            throw damaged(segment, at.offset(), "a batch has a wrong leader epoch");
        }
        return header;
    }

    /** Only the fingerprint of the whole segment tells whether a batch has moved within a gap. */
    private void inspectGaps(int index) throws IOException {
        PinnedSegment segment = segments.get(index);
        if (!inspected[index] && !segment.extent().isDense()) {
            new Inspection(segment.extent(), log.epochs()::epochAt)
                    .run(open(index), bytes -> {})
                    .requireOnly(segment.holes(), segment.extent().baseOffset());
        }
        inspected[index] = true;
    }

    private ByteBuffer fill(ByteBuffer into, long position) throws IOException {
        for (int done = 0; done < into.limit(); ) {
            long at = position + done;
            int segment = segmentAt(at);
            int bytes = (int) Math.min(into.limit() - done, starts[segment + 1] - at);
            if (!open(segment).readFully(into.slice(done, bytes), at - starts[segment])) {
                throw damaged(segment, 0, "the file ends before the end of a batch");
            }
            done += bytes;
        }
        return into;
    }

    private int segmentAt(long position) {
        int found = Arrays.binarySearch(starts, position);
        return found >= 0 ? found : -found - 2;
    }

    private LogFile open(int segment) throws IOException {
        if (file == null || opened != segment) {
            close();
            try {
                file = segments.get(segment).file().acquire();
                opened = segment;
            } catch (NoSuchFileException missing) {
                throw log.isClosed()
                        ? new IOException("the backup was given up", missing)
                        : damaged(segment, 0, "the file is missing");
            }
        }
        return file;
    }

    private LogCorruptException damaged(int segment, long near, String cause) {
        Extent extent = segments.get(segment).extent();
        long offset = Math.min(Math.max(near, extent.baseOffset()), extent.endOffset() - 1);
        return new LogCorruptException(
                "segment " + SegmentFiles.log(extent.baseOffset()) + " is damaged near offset " + offset + ": " + cause,
                offset);
    }

    @Override
    public void close() throws IOException {
        LogFile last = file;
        file = null;
        if (last != null) {
            segments.get(opened).file().release(last);
        }
    }
}
