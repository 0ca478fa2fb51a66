/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.produce;

import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Makes batches of the records for one partition, none larger than the topic allows but one that has a single record: that one is refused by the log. */
final class PartitionBatches {
    /** Lengths and deltas of a record in a batch, and of each of its headers, at most. */
    private static final int OVERHEAD_BYTES = 40;

    private static final int HEADER_OVERHEAD_BYTES = 10;

    private final long bytesMax;
    private final long nowMs;
    private final ProducerIdentity producer;
    private final List<ByteBuffer> done = new ArrayList<>();
    private BatchBuilder open = BatchBuilder.create();
    private int added;
    private long openBytes = BatchHeader.SIZE;

    /** @param bytesMax of one batch ({@code max.message.bytes}, {@code segment.bytes}) */
    PartitionBatches(long bytesMax, long nowMs) {
        this(bytesMax, nowMs, null);
    }

    /** @param producer whose numbers the batches carry; null for none */
    PartitionBatches(long bytesMax, long nowMs, ProducerIdentity producer) {
        this.bytesMax = bytesMax;
        this.nowMs = nowMs;
        this.producer = producer;
    }

    /** @param place in the request, rising */
    void add(int place, ProducerRecord record) {
        long size = record.sizeMax();
        if (open.count() > 0 && openBytes + size > bytesMax) {
            close();
        }
        if (open.count() == 0 && producer != null) {
            producer.stamp(open, place, added);
        }
        open.add(
                record.timestampMs() == ProducerRecord.NOW ? nowMs : record.timestampMs(),
                record.key(),
                record.value(),
                record.headers());
        openBytes += size;
        added++;
    }

    static long sizeMax(ProducerRecord record) {
        byte[] key = record.key();
        byte[] value = record.value();
        long size = OVERHEAD_BYTES + (key == null ? 0L : key.length) + (value == null ? 0L : value.length);
        for (Record.Header header : record.headers()) {
            // a character is at most three bytes of UTF-8
            size += HEADER_OVERHEAD_BYTES
                    + 3L * header.key().length()
                    + (header.value() == null ? 0 : header.value().remaining());
        }
        return size;
    }

    private void close() {
        done.add(open.build());
        open = BatchBuilder.create();
        openBytes = BatchHeader.SIZE;
    }

    /** All of them behind each other. */
    ByteBuffer build() {
        if (open.count() > 0) {
            close();
        }
        if (done.size() == 1) {
            return done.get(0);
        }
        ByteBuffer all = ByteBuffer.allocate(
                done.stream().mapToInt(ByteBuffer::remaining).sum());
        done.forEach(all::put);
        return all.flip();
    }
}
