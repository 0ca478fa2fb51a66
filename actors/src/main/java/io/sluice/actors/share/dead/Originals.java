/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.dead;

import io.sluice.log.batch.Batch;
import io.sluice.log.batch.CorruptBatchException;
import io.sluice.log.batch.Decompressor;
import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/** Finds failed records in intact batches. It decodes one batch at a time, and only those that are needed. */
public final class Originals {
    /** About the heap that a decoded record or header needs besides its bytes. */
    private static final int DECODED_BYTES = 128;

    private final Queue<Batch> batches;
    private final Queue<Record> decoded = new ArrayDeque<>();
    private final long nextOffset;
    private final int maxDecodedBytes;

    private Originals(List<Batch> batches, long nextOffset, int maxDecodedBytes) {
        this.batches = new ArrayDeque<>(batches);
        this.nextOffset = nextOffset;
        this.maxDecodedBytes = maxDecodedBytes;
    }

    /** No record below the offset can be copied. */
    public static Originals noneBefore(long offset) {
        return new Originals(List.of(), offset, 0);
    }

    /** @param endOffset up to where the log has no records if {@code stored} is empty */
    public static Originals in(ByteBuffer stored, long endOffset, int maxDecodedBytes) {
        List<Batch> batches = Batch.in(stored);
        return new Originals(
                batches,
                batches.isEmpty() ? endOffset : batches.get(batches.size() - 1).lastOffset() + 1,
                maxDecodedBytes);
    }

    /** The first offset that was not read. */
    public long nextOffset() {
        return nextOffset;
    }

    /** The record at an offset; null if it is missing or unreadable. Call it with ascending offsets. */
    Record at(long offset) {
        while (!batches.isEmpty() && batches.peek().baseOffset() <= offset) {
            Batch batch = batches.remove();
            decoded.clear();
            if (batch.lastOffset() >= offset) {
                decoded.addAll(decode(batch));
            }
        }
        while (!decoded.isEmpty() && decoded.peek().offset() < offset) {
            decoded.remove();
        }
        return !decoded.isEmpty() && decoded.peek().offset() == offset ? decoded.peek() : null;
    }

    private List<Record> decode(Batch batch) {
        int maxObjects = maxDecodedBytes / DECODED_BYTES;
        try {
            return batch.recordCount() <= maxObjects
                    ? batch.records(new Decompressor(maxDecodedBytes), maxObjects)
                    : List.of();
        } catch (CorruptBatchException unreadable) {
            // This may be why the consumers failed. The dead letter says that it has no copy.
            return List.of();
        }
    }
}
