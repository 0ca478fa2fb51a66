/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.file.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;

/** Reads a segment through a buffer of a fixed size, whatever lengths its batches claim. Not thread-safe. */
final class FileWindow {
    static final int PAGE_BYTES = 4096;
    private static final int WINDOW_BYTES = 256 << 10;

    private final LogFile file;
    private final int size;
    private final int tolerantBelow;
    private final LongConsumer throttle;
    private final ByteBuffer buffer;
    private final CRC32C crc = new CRC32C();
    private int bufferAt;

    /** @param tolerantBelow pages below this position that the disk can't read count as zeros, and so as damage */
    FileWindow(LogFile file, int size, int tolerantBelow, LongConsumer throttle) {
        this(file, size, tolerantBelow, throttle, ByteBuffer.allocate(Math.min(WINDOW_BYTES, size)));
    }

    /** Reads through the caller's buffer. Every page that the disk can't read counts as damage. */
    FileWindow(LogFile file, int size, ByteBuffer buffer) {
        this(file, size, size, bytes -> {}, buffer);
    }

    private FileWindow(LogFile file, int size, int tolerantBelow, LongConsumer throttle, ByteBuffer buffer) {
        this.file = file;
        this.size = size;
        this.tolerantBelow = tolerantBelow;
        this.throttle = throttle;
        this.buffer = buffer.clear().limit(0);
    }

    int size() {
        return size;
    }

    /** The header at a position, valid until the next call; null if the file ends before. */
    Batch header(long position, boolean readAhead) throws IOException {
        return position > size - BatchHeader.SIZE
                ? null
                : new Batch(buffer, load((int) position, BatchHeader.SIZE, readAhead));
    }

    /** The batch must end within the file. */
    boolean isCrcValid(int position, int batchBytes) throws IOException {
        int expected = BatchHeader.crc(buffer, load(position, BatchHeader.SIZE, true));
        crc.reset();
        return continueCrc(position, BatchHeader.ATTRIBUTES_AT, batchBytes) == expected;
    }

    /** The same if its header said that it has so many records, without gaps. */
    boolean isCrcValidWith(int records, int position, int batchBytes) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(BatchHeader.SIZE)
                .put(0, buffer, load(position, BatchHeader.SIZE, true), BatchHeader.SIZE)
                .putInt(BatchHeader.LAST_OFFSET_DELTA_AT, records - 1)
                .putInt(BatchHeader.RECORD_COUNT_AT, records);
        crc.reset();
        crc.update(header.position(BatchHeader.ATTRIBUTES_AT));
        return continueCrc(position, BatchHeader.SIZE, batchBytes) == BatchHeader.crc(header, 0);
    }

    private int continueCrc(int position, int from, int batchBytes) throws IOException {
        for (int done = from; done < batchBytes; ) {
            int at = load(position + done, 1, true);
            int bytes = Math.min(batchBytes - done, buffer.limit() - at);
            crc.update(buffer.slice(at, bytes));
            done += bytes;
        }
        return (int) crc.getValue();
    }

    private int load(int position, int bytes, boolean readAhead) throws IOException {
        if (position < bufferAt || position - bufferAt + bytes > buffer.limit()) {
            bufferAt = position;
            buffer.limit(Math.min(size - position, readAhead ? buffer.capacity() : PAGE_BYTES));
            if (!read(buffer.slice(), position)) {
                readPages();
            }
            throttle.accept(buffer.limit());
        }
        return position - bufferAt;
    }

    private void readPages() throws IOException {
        for (int at = 0; at < buffer.limit(); ) {
            int bytes = Math.min(buffer.limit() - at, PAGE_BYTES - (bufferAt + at) % PAGE_BYTES);
            ByteBuffer page = buffer.slice(at, bytes);
            if (!read(page, bufferAt + at)) {
                page.put(
                        new byte[page.remaining()]); // What was read stays: the file may have been truncated behind it.
            }
            at += bytes;
        }
    }

    private boolean read(ByteBuffer into, int position) throws IOException {
        try {
            return file.readFully(into, position);
        } catch (IOException failure) {
            if (failure instanceof ClosedChannelException || position >= tolerantBelow) {
                throw failure;
            }
            return false;
        }
    }
}
