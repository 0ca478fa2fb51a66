/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.LogCorruptException;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.file.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Goes from batch header to batch header of a segment, reading a few KB at a time and skipping the records of large
 * batches. It passes over known holes, and throws at a header that can't be right. For one thread.
 */
final class HeaderReader {
    private static final int WINDOW_BYTES = 4096;

    private final LogFile file;
    private final Segment segment;
    private final List<Hole> holes;
    private final int end;
    private final ByteBuffer window;
    private int windowAt;
    private int position;
    private int at;
    private int nextHole;
    /** Where the batch before has ended; -1 if that is not known. */
    private long nextOffset;

    private FileWindow records;

    /** @param end where the segment ends, as far as this reader knows */
    HeaderReader(LogFile file, Segment segment, int start, int end) {
        this.file = file;
        this.segment = segment;
        this.holes = segment.holes();
        this.nextOffset = start == 0 ? segment.baseOffset() : -1;
        this.end = end;
        this.position = start;
        this.window = ByteBuffer.allocate(WINDOW_BYTES).limit(0);
    }

    /** Starts at an entry of the index, which knows the offset that must be there. */
    static HeaderReader atEntry(LogFile file, Segment segment, SegmentIndex.Snapshot index, int entry, int end) {
        HeaderReader header = new HeaderReader(file, segment, index.position(entry), end);
        header.nextOffset = segment.baseOffset() + index.relativeOffset(entry);
        return header;
    }

    /** Loads the header at the position, and all of the batch if it is a marker; false at the end. */
    boolean load() throws IOException {
        for (; nextHole < holes.size() && holes.get(nextHole).start() <= position; nextHole++) {
            if (position <= holes.get(nextHole).end()) {
                position = holes.get(nextHole).end();
                nextOffset = holes.get(nextHole).to();
            }
        }
        if (position >= end) {
            return false;
        }
        at = position - windowAt;
        if (at < 0 || at + Math.min(EndMarker.MAX_BYTES, end - position) > window.limit()) {
            window.clear();
            int readable =
                    nextHole < holes.size() ? Math.min(end, holes.get(nextHole).start()) : end;
            window.limit(Math.min(WINDOW_BYTES, readable - position));
            file.readFully(window, position);
            window.flip();
            windowAt = position;
            at = 0;
        }
        if (window.limit() - at < BatchHeader.SIZE
                || sizeInBytes() < BatchHeader.SIZE
                || window.limit() - at < Math.min(EndMarker.MAX_BYTES, sizeInBytes())
                || sizeInBytes() > end - position) {
            throw corrupt("no complete batch");
        }
        if (nextOffset >= 0 && (baseOffset() < nextOffset || (baseOffset() > nextOffset && segment.isDense()))) {
            throw corrupt("offset " + baseOffset() + " instead of " + nextOffset);
        }
        return true;
    }

    /** Checks the CRC of the loaded batch. */
    void verify() throws IOException {
        boolean inWindow = at + sizeInBytes() <= window.limit();
        if (!inWindow && records == null) {
            records = new FileWindow(file, end, 0, bytes -> {});
        }
        if (!(inWindow ? BatchHeader.isCrcValid(window, at) : records.isCrcValid(position, (int) sizeInBytes()))) {
            throw corrupt("a batch with a wrong CRC");
        }
    }

    private LogCorruptException corrupt(String what) {
        return new LogCorruptException(
                segment.path() + ": " + what + " at position " + position + ", the segment ends at " + end,
                segment.baseOffset());
    }

    void skip() {
        nextOffset = lastOffset() + 1;
        position += (int) sizeInBytes();
    }

    int position() {
        return position;
    }

    ByteBuffer buffer() {
        return window;
    }

    /** Where the header lies in {@link #buffer}. */
    int at() {
        return at;
    }

    long sizeInBytes() {
        return BatchHeader.sizeInBytes(window, at);
    }

    long baseOffset() {
        return BatchHeader.baseOffset(window, at);
    }

    long lastOffset() {
        return BatchHeader.lastOffset(window, at);
    }

    long maxTimestamp() {
        return BatchHeader.maxTimestamp(window, at);
    }
}
