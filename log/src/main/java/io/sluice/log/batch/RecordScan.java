/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.batch;

import java.nio.ByteBuffer;
import java.util.Objects;

/**
 * Walks the uncompressed records of a batch without making an object of any: checks that every length fits, that offsets
 * count up by one, and gathers what the append checks ask for. Reused from batch to batch; not thread-safe.
 *
 * <p>Why walk what the CRC covers already: the CRC says that the bytes are what the producer sent, not that they are
 * records. One batch of garbage would stop every consumer of the partition for good. The walk reads a handful of bytes
 * a record and skips keys and values.
 */
public final class RecordScan implements RecordView {
    /** Length, attributes, timestamp delta, offset delta, key length, value length, number of headers. */
    public static final int SMALLEST_RECORD_BYTES = 7;

    /** Told of each record, where the gathered values are not enough. */
    public interface Visitor {
        /** @param index place in the batch */
        void record(int index, boolean hasKey, long timestampMs, RecordView record);
    }

    private long minTimestampMs;
    private long maxTimestampMs;
    private int maxTimestampIndex;
    private int firstKeyless;
    private int largestBytes;

    private ByteBuffer buffer;
    /** The buffer's array, if it has one. With both kinds of buffer at one call site, the compiler does not inline the reads. */
    private byte[] array;

    private int arrayOffset;
    private int at;
    private int end;
    private int visitedKeyAt;
    private int visitedValueAt;
    private int visitedHeadersAt;
    private int visitedHeaders;

    /** Smallest timestamp, {@link Long#MAX_VALUE} if no record has one. */
    public long minTimestampMs() {
        return minTimestampMs;
    }

    /** Largest timestamp, {@link BatchHeader#NO_TIMESTAMP} if no record has one. */
    public long maxTimestampMs() {
        return maxTimestampMs;
    }

    /** Which record (by its place in the batch) is the first with the largest timestamp. */
    public int maxTimestampIndex() {
        return maxTimestampIndex;
    }

    /** Place of the first record without a key; -1 if all have one. */
    public int firstKeyless() {
        return firstKeyless;
    }

    /** The size of the largest record, without the field that states it. */
    public int largestBytes() {
        return largestBytes;
    }

    /**
     * Walks {@code count} records from position to limit, which stay.
     *
     * @throws CorruptBatchException if they are not well-formed; names the record
     */
    public void scan(ByteBuffer records, int count, long baseTimestampMs) throws CorruptBatchException {
        scan(records, count, baseTimestampMs, null);
    }

    /** @param visitor may be null */
    public void scan(ByteBuffer records, int count, long baseTimestampMs, Visitor visitor)
            throws CorruptBatchException {
        minTimestampMs = Long.MAX_VALUE;
        maxTimestampMs = BatchHeader.NO_TIMESTAMP;
        maxTimestampIndex = -1;
        firstKeyless = -1;
        largestBytes = 0;
        if (count > records.remaining() / SMALLEST_RECORD_BYTES) {
            throw new CorruptBatchException(count + " records do not fit into " + records.remaining() + " bytes");
        }
        buffer = records;
        array = records.hasArray() ? records.array() : null;
        arrayOffset = array == null ? 0 : records.arrayOffset();
        at = records.position();
        end = records.limit();
        int index = 0;
        try {
            for (; index < count; index++) {
                one(index, baseTimestampMs, visitor);
            }
        } catch (IndexOutOfBoundsException e) {
            throw new CorruptBatchException("record " + index + " ends beyond the batch", e);
        } finally {
            buffer = null;
            array = null;
        }
        if (at != end) {
            throw new CorruptBatchException((end - at) + " unexpected bytes after the last of " + count + " records");
        }
    }

    private void one(int index, long baseTimestampMs, Visitor visitor) throws CorruptBatchException {
        int length = readInt();
        if (length < SMALLEST_RECORD_BYTES - 1 || length > end - at) {
            throw new CorruptBatchException(
                    "record " + index + " says " + length + " bytes, " + (end - at) + " are left");
        }
        largestBytes = Math.max(largestBytes, length);
        int recordEnd = at + length;
        at++; // attributes: none are defined
        long timestampMs = baseTimestampMs + readLong();
        int offsetDelta = readInt();
        if (offsetDelta != index) {
            throw new CorruptBatchException("record " + index + " has the wrong offset delta " + offsetDelta);
        }
        int keyAt = at;
        int keyLength = skip();
        int valueAt = at;
        skip();
        int headers = readInt();
        int headersAt = at;
        if (headers != 0) {
            headers(index, headers);
        }
        if (at != recordEnd) {
            throw new CorruptBatchException(
                    "record " + index + " says " + length + " bytes, but has " + (length + at - recordEnd));
        }
        if (keyLength < 0 && firstKeyless < 0) {
            firstKeyless = index;
        }
        if (timestampMs < minTimestampMs && timestampMs != BatchHeader.NO_TIMESTAMP) {
            minTimestampMs = timestampMs;
        }
        if (timestampMs > maxTimestampMs) {
            maxTimestampMs = timestampMs;
            maxTimestampIndex = index;
        }
        if (visitor != null) {
            visitedKeyAt = keyAt;
            visitedValueAt = valueAt;
            visitedHeadersAt = headersAt;
            visitedHeaders = headers;
            visitor.record(index, keyLength >= 0, timestampMs, this);
            at = recordEnd;
        }
    }

    @Override
    public ByteBuffer key() {
        at = visitedKeyAt;
        return lastBytes(skipAgain());
    }

    @Override
    public ByteBuffer value() {
        at = visitedValueAt;
        return lastBytes(skipAgain());
    }

    @Override
    public long prefix(boolean ofKey, int bytes) {
        at = ofKey ? visitedKeyAt : visitedValueAt;
        int length = skipAgain();
        if (length < bytes) {
            return -1;
        }
        long prefix = 0;
        for (int i = at - length, stop = i + bytes; i < stop; i++) {
            prefix = (prefix << 8) | (byteAt(i) & 0xff);
        }
        return prefix;
    }

    @Override
    public ByteBuffer header(ByteBuffer name) {
        at = visitedHeadersAt;
        ByteBuffer found = null;
        for (int i = 0; i < visitedHeaders; i++) {
            int nameLength = skipAgain();
            boolean matches = nameLength == name.remaining() && name.equals(lastBytes(nameLength));
            int valueLength = skipAgain();
            if (matches) {
                found = lastBytes(valueLength);
            }
        }
        return found;
    }

    private ByteBuffer lastBytes(int length) {
        return length < 0 ? null : buffer.slice(at - length, length);
    }

    private int skipAgain() {
        try {
            return skip();
        } catch (CorruptBatchException e) {
            throw new IllegalStateException("a record has changed since it was checked", e);
        }
    }

    private void headers(int index, int count) throws CorruptBatchException {
        if (count < 0) {
            throw new CorruptBatchException("record " + index + " has " + count + " headers");
        }
        for (int i = 0; i < count; i++) {
            if (skip() < 0) {
                throw new CorruptBatchException("record " + index + " has a header without a key");
            }
            skip();
        }
    }

    /** Passes over a length and so many bytes; the length, negative for null. */
    private int skip() throws CorruptBatchException {
        int length = readInt();
        if (length > end - at) {
            throw new IndexOutOfBoundsException(length);
        }
        if (length > 0) {
            at += length;
        }
        return length;
    }

    private byte byteAt(int index) {
        return array == null ? buffer.get(index) : array[arrayOffset + Objects.checkIndex(index, end)];
    }

    /** Most numbers take one byte or two. Reading those without a loop keeps the compiled walk small. */
    private int readInt() throws CorruptBatchException {
        int raw = byteAt(at);
        if (raw < 0) {
            int second = byteAt(at + 1);
            if (second < 0) {
                return readWideInt();
            }
            raw = (raw & 0x7f) | (second << 7);
            at++;
        }
        at++;
        return (raw >>> 1) ^ -(raw & 1);
    }

    private int readWideInt() throws CorruptBatchException {
        long value = readLong();
        if (value != (int) value) {
            throw new CorruptBatchException("a 32-bit variable-length integer is too large");
        }
        return (int) value;
    }

    private long readLong() throws CorruptBatchException {
        long raw = 0;
        for (int shift = 0; shift < 70; shift += 7) {
            byte b = byteAt(at++);
            raw |= (long) (b & 0x7f) << shift;
            if (b >= 0) {
                return (raw >>> 1) ^ -(raw & 1);
            }
        }
        throw new CorruptBatchException("a variable-length integer is longer than 10 bytes");
    }
}
