/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.LogCorruptException;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.VerifiedBatches;
import io.sluice.log.batch.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Keeps replication from copying a changed offset or epoch, which the CRC of a batch leaves out. A follower can judge
 * batches that continue its log without a gap, within the leader's epoch. The source verifies all others.
 */
public final class FetchCheck {
    private FetchCheck() {}

    /**
     * How much of a slice a source may send.
     *
     * @param offset at which the slice was read
     * @param epoch of the fetch
     * @throws IOException if the first batch is damaged
     */
    public static int bytesToSend(LogView view, long offset, int epoch, LogSlice slice) throws IOException {
        if (slice.length() == 0 || (slice.baseOffset() == offset && view.epochAt(offset - 1) == epoch)) {
            return slice.length();
        }
        long from = offset;
        while (from < view.logEndOffset()) {
            VerifiedBatches piece = view.readVerified(from, view.logEndOffset(), slice.length());
            ByteBuffer batches = piece.batches();
            if (batches.hasRemaining()) {
                if (BatchHeader.baseOffset(batches, batches.position()) != slice.baseOffset()) {
                    break;
                }
                return Math.min(slice.length(), batches.remaining());
            }
            from = piece.endOffset();
        }
        throw new LogCorruptException("the batch for offset " + offset + " is not where the index says");
    }

    /**
     * Ends whole batches before their first gap, unless they begin with one. The next fetch then makes the source verify
     * that gap.
     */
    public static void cutAtGap(ByteBuffer batches, long logEndOffset) {
        int at = batches.position();
        long next = logEndOffset;
        while (batches.limit() - at >= BatchHeader.SIZE && BatchHeader.baseOffset(batches, at) == next) {
            next = BatchHeader.lastOffset(batches, at) + 1;
            at += (int) BatchHeader.sizeInBytes(batches, at);
        }
        if (at > batches.position()) {
            batches.limit(at);
        }
    }
}
