/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.LogCorruptException;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.VerifiedBatches;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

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
     * @throws IOException if nothing may be sent
     */
    public static int bytesToSend(LogView view, long offset, int epoch, LogSlice slice) throws IOException {
        if (slice.length() == 0 || (view.epochAt(offset - 1) == epoch && firstOffset(slice) == offset)) {
            return slice.length();
        }
        if (view.mayHaveGaps(offset)) {
            requireOrder(view, offset, Batch.in(slice.copy()));
            return slice.length();
        }
        VerifiedBatches piece = view.readVerified(offset, view.logEndOffset(), slice.length());
        return Math.min(slice.length(), piece.batches().remaining());
    }

    /** Only a whole segment can prove its gaps, which takes too long here. Each batch must fit between its neighbours. */
    private static void requireOrder(LogView view, long offset, List<Batch> batches) throws IOException {
        long next = 0;
        for (Batch batch : batches) {
            require(batch.baseOffset() >= next && batch.lastOffset() < view.logEndOffset(), offset);
            int epoch = view.epochAt(batch.lastOffset());
            require(epoch < 0 || epoch == batch.leaderEpoch(), offset);
            next = batch.lastOffset() + 1;
        }
        if (next > offset) {
            LogSlice indexed = view.read(next - 1, 1, true, LogView.Bound.LOG_END);
            try {
                require(firstOffset(indexed) == batches.get(batches.size() - 1).baseOffset(), offset);
            } finally {
                indexed.release();
            }
        }
    }

    /** The slice's own base offset may come from the index, but the follower gets the bytes of the file. */
    private static long firstOffset(LogSlice slice) throws IOException {
        return slice.length() < Long.BYTES ? -1 : slice.copy(Long.BYTES).getLong();
    }

    private static void require(boolean isInOrder, long offset) throws LogCorruptException {
        if (!isInOrder) {
            throw new LogCorruptException(
                    "the batches from offset " + offset + " on have a wrong offset or epoch", offset);
        }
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
