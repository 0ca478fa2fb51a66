/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.dead;

import io.sluice.actors.share.AcquiredRange;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Builds one batch of dead letters, with the headers of KIP-1191. */
public final class DeadLetterBatch {
    private static final String PREFIX = "__dlq.errors.";

    /** Upper bounds for the lengths, deltas and attributes of a record and of a header. */
    private static final int RECORD_OVERHEAD_BYTES = 32;

    private static final int HEADER_OVERHEAD_BYTES = 10;

    private final BatchBuilder builder = BatchBuilder.create();
    private final DeadLetters letters;
    private final int maxBytes;
    private final int maxLetterBytes;
    private final long nowMs;
    private long nextOffset;

    /**
     * Adds dead letters until the batch is full or the originals end.
     *
     * @param originals the records from the first failed one on, as far as they were read
     * @param maxBytes is exceeded only by a single dead letter, up to {@code maxLetterBytes}
     */
    public DeadLetterBatch(DeadLetters letters, Originals originals, int maxBytes, int maxLetterBytes, long nowMs) {
        this.letters = letters;
        this.maxBytes = maxBytes;
        this.maxLetterBytes = maxLetterBytes;
        this.nowMs = nowMs;
        for (AcquiredRange range : letters.ranges()) {
            for (long offset = range.first(); offset <= range.last(); offset++) {
                if (offset >= originals.nextOffset() || !add(offset, range.deliveryCount(), originals.at(offset))) {
                    return;
                }
                nextOffset = offset + 1;
            }
        }
    }

    public ByteBuffer bytes() {
        return builder.build();
    }

    public int count() {
        return builder.count();
    }

    /** The source offset after the last dead letter. */
    public long nextOffset() {
        return nextOffset;
    }

    private boolean add(long offset, int count, Record original) {
        boolean missing = letters.copy() && original == null;
        Record letter = letter(
                offset, count, original, missing ? " It was not copied, because it is deleted or unreadable." : "");
        if (original != null && BatchHeader.SIZE + sizeOf(letter) > maxLetterBytes) {
            letter = letter(offset, count, null, " It was not copied, because it exceeds segment.bytes of this topic.");
        }
        if (builder.count() > 0 && sizeOf(letter) + BatchHeader.SIZE + builder.uncompressedBytes() > maxBytes) {
            return false;
        }
        builder.add(letter);
        return true;
    }

    private Record letter(long offset, int count, Record original, String remark) {
        String cause = count >= letters.deliveryLimit()
                ? "The record reached the delivery limit."
                : "The record was rejected by a consumer.";
        List<Record.Header> own = new ArrayList<>(List.of(
                header("topic", letters.source().topic()),
                header("partition", letters.source().partition()),
                header("offset", offset),
                header("group", letters.group()),
                header("delivery.count", count),
                header("message", cause + remark)));
        if (letters.redrives() > 0) {
            own.add(header("redrive.count", letters.redrives()));
        }
        if (original == null) {
            return new Record(builder.count(), nowMs, null, null, own);
        }
        List<Record.Header> headers = new ArrayList<>(original.headers());
        headers.removeIf(header -> header.key().startsWith(PREFIX));
        headers.addAll(own);
        return new Record(builder.count(), nowMs, original.key(), original.value(), headers);
    }

    private static Record.Header header(String name, Object value) {
        return new Record.Header(PREFIX + name, ByteBuffer.wrap(value.toString().getBytes(StandardCharsets.UTF_8)));
    }

    private static long sizeOf(Record record) {
        long bytes = RECORD_OVERHEAD_BYTES + length(record.key()) + length(record.value());
        for (Record.Header header : record.headers()) {
            bytes += length(header.value())
                    + HEADER_OVERHEAD_BYTES
                    + header.key().getBytes(StandardCharsets.UTF_8).length;
        }
        return bytes;
    }

    private static long length(ByteBuffer bytes) {
        return bytes == null ? 0 : bytes.remaining();
    }
}
