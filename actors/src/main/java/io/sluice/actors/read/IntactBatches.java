/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.read;

import io.sluice.log.LogCorruptException;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Checks stored batches before a reader relies on them. The CRC leaves out the offsets, so they are checked too. */
public final class IntactBatches {
    private IntactBatches() {}

    /**
     * Copies the whole batches of a slice to the heap, up to the first damaged one. Reads a file.
     *
     * @param offset at which the slice was read
     * @throws LogCorruptException if already the first batch is damaged
     */
    public static ByteBuffer copy(LogView view, long offset, LogSlice slice) throws IOException {
        ByteBuffer bytes = slice.copy();
        boolean hasGaps = view.mayHaveGaps(offset);
        long next = hasGaps ? 0 : Math.min(offset, slice.baseOffset());
        long limit = hasGaps ? Math.min(slice.offsetLimit(), view.logEndOffset()) : view.logEndOffset();
        int previous = bytes.position();
        int end = previous;
        for (Batch batch : Batch.in(bytes)) {
            boolean fits = (hasGaps ? batch.baseOffset() >= next : batch.baseOffset() == next)
                    && batch.lastOffset() >= offset
                    && batch.lastOffset() < limit;
            if (!fits || !isIntact(batch)) {
                break;
            }
            next = batch.lastOffset() + 1;
            previous = end;
            end += batch.sizeInBytes();
        }
        if (hasGaps && bytes.limit() - end >= Long.BYTES && BatchHeader.baseOffset(bytes, end) < next) {
            // Either of two overlapping batches may be the wrong one.
            end = previous;
        }
        if (bytes.hasRemaining() && end == bytes.position()) {
            throw new LogCorruptException("the batch at offset " + offset + " is damaged");
        }
        return bytes.limit(end);
    }

    /** The same for batches from another node. Empty if the first is damaged. */
    public static ByteBuffer copy(ByteBuffer received) {
        int length = Batch.in(received).stream()
                .takeWhile(IntactBatches::isIntact)
                .mapToInt(Batch::sizeInBytes)
                .sum();
        return ByteBuffer.allocate(length).put(0, received, received.position(), length);
    }

    private static boolean isIntact(Batch batch) {
        return batch.magic() == BatchHeader.MAGIC_V2 && batch.isCrcValid();
    }
}
