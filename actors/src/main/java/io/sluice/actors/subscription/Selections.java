/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Makes batches of some records of one batch. The records are copied, so that a few bytes do not keep a whole read in memory. */
public final class Selections {
    private final DecodedBatch batch;
    private final boolean decoded;
    private final Map<Long, Record> copies = new HashMap<>();

    /** @param decoded a decoder has copied the records already, and another copy would lose its outcome */
    public Selections(DecodedBatch batch, boolean decoded) {
        this.batch = batch;
        this.decoded = decoded;
    }

    public DecodedBatch of(List<Record> records) {
        if (records.size() == batch.records().size()) {
            return batch;
        }
        List<Record> copied = new ArrayList<>(records.size());
        int bytes = 0;
        for (Record record : records) {
            copied.add(decoded ? record : copies.computeIfAbsent(record.offset(), offset -> copy(record)));
            bytes += sizeOf(record.key()) + sizeOf(record.value());
            for (Record.Header header : record.headers()) {
                bytes += header.key().length() + sizeOf(header.value());
            }
        }
        return new DecodedBatch(batch.fromOffset(), batch.nextOffset(), copied, bytes);
    }

    /** A record that keeps no batch in memory. */
    public static Record copy(Record record) {
        List<Record.Header> headers = new ArrayList<>(record.headers().size());
        record.headers().forEach(header -> headers.add(new Record.Header(header.key(), copy(header.value()))));
        return new Record(
                record.offset(), record.timestampMs(), copy(record.key()), copy(record.value()), List.copyOf(headers));
    }

    public static ByteBuffer copy(ByteBuffer bytes) {
        return bytes == null
                ? null
                : ByteBuffer.allocate(bytes.remaining()).put(0, bytes, bytes.position(), bytes.remaining());
    }

    private static int sizeOf(ByteBuffer bytes) {
        return bytes == null ? 0 : bytes.remaining();
    }
}
