/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A compact copy of a record with a key. Rows are equal if their keys are. They are comparable so that hash maps stay
 * fast when keys collide.
 *
 * <pre>
 *  key | length, value | length, name of a header | length, its value | ...      length: int32, -1 for null
 * </pre>
 */
final class Row implements Comparable<Row> {
    /** The row, the header of its array, and its places in a map and a list. */
    private static final int OVERHEAD_BYTES = 116;

    private static final int ANNOTATED_HEADER_BYTES = 128;

    final long offset;
    private final long timestampMs;
    private final byte[] data;
    private final int keyLength;
    /** Null if the headers are in {@link #data}. */
    private final List<Record.Header> annotated;

    /** Only the row's table reads and writes this. */
    private long replacedAt = Long.MAX_VALUE;

    Row(Record record) {
        offset = record.offset();
        timestampMs = record.timestampMs();
        keyLength = record.key().remaining();
        annotated = record.headers() instanceof RecordDecoder.Attempt ? record.headers() : null;
        List<ByteBuffer> fields = new ArrayList<>(1);
        fields.add(record.value());
        if (annotated == null) {
            for (Record.Header header : record.headers()) {
                fields.add(ByteBuffer.wrap(header.key().getBytes(StandardCharsets.UTF_8)));
                fields.add(header.value());
            }
        }
        data = pack(record.key(), fields);
    }

    /** A row by which a key is looked up. */
    static Row ofKey(ByteBuffer key) {
        return new Row(new Record(0, 0, key, null, List.of()));
    }

    private static byte[] pack(ByteBuffer key, List<ByteBuffer> fields) {
        int size = key.remaining();
        for (ByteBuffer field : fields) {
            size += Integer.BYTES + sizeOf(field);
        }
        byte[] packed = new byte[size];
        ByteBuffer out = ByteBuffer.wrap(packed).put(key.duplicate());
        for (ByteBuffer field : fields) {
            if (field == null) {
                out.putInt(-1);
            } else {
                out.putInt(field.remaining()).put(field.duplicate());
            }
        }
        return packed;
    }

    private static int sizeOf(ByteBuffer field) {
        return field == null ? 0 : field.remaining();
    }

    Record toRecord() {
        ByteBuffer in = ByteBuffer.wrap(data).position(keyLength);
        ByteBuffer value = field(in);
        List<Record.Header> headers = annotated == null ? new ArrayList<>() : annotated;
        while (in.hasRemaining()) {
            headers.add(
                    new Record.Header(StandardCharsets.UTF_8.decode(field(in)).toString(), field(in)));
        }
        return new Record(offset, timestampMs, in.slice(0, keyLength), value, headers);
    }

    private static ByteBuffer field(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0) {
            return null;
        }
        ByteBuffer field = in.slice(in.position(), length);
        in.position(in.position() + length);
        return field;
    }

    long sizeInBytes() {
        long bytes = (long) OVERHEAD_BYTES + data.length;
        if (annotated instanceof RecordDecoder.Attempt notes) {
            bytes += notes.annotationBytes();
            for (Record.Header header : annotated) {
                bytes += (long) ANNOTATED_HEADER_BYTES + header.key().length() + sizeOf(header.value());
            }
        }
        return bytes;
    }

    void replaceAt(long laterOffset) {
        replacedAt = laterOffset;
    }

    boolean isLatest() {
        return replacedAt == Long.MAX_VALUE;
    }

    /** Whether it was the latest of its key when the partition ended at {@code end}. */
    boolean wasLatestAt(long end) {
        return offset < end && end <= replacedAt;
    }

    @Override
    public int compareTo(Row other) {
        return Arrays.compare(data, 0, keyLength, other.data, 0, other.keyLength);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Row row && compareTo(row) == 0;
    }

    @Override
    public int hashCode() {
        int hash = 1;
        for (int i = 0; i < keyLength; i++) {
            // With a small factor, keys that count up would crowd into few buckets.
            hash = (hash + data[i]) * 0x9E3779B1;
        }
        return hash;
    }
}
