/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.VerifiedBatches;
import io.sluice.log.batch.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Keeps replication from copying a changed offset or epoch, which the CRC of a batch leaves out. A follower can judge
 * batches that continue its log without a gap, within the leader's epoch, if the source has no gap there either. The
 * source verifies all others.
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
        if (offset >= view.logEndOffset()
                || (!view.mayHaveGaps(offset) && view.epochAt(offset - 1) == epoch && firstOffset(slice) == offset)) {
            return slice.length();
        }
        ByteBuffer verified = firstBatches(view, offset, slice.length());
        int bytes = Math.min(slice.length(), verified.remaining());
        // A compaction may have replaced the slice's file meanwhile. The follower then fetches again.
        return slice.copy(bytes).equals(verified.slice(verified.position(), bytes)) ? bytes : 0;
    }

    /**
     * Does the slow part of {@link #bytesToSend} in advance. Where a log {@link LogView#mayHaveGaps may have gaps}, that
     * can read all headers of a segment, so it is not for an event loop.
     */
    public static void prepare(LogView view, long offset) throws IOException {
        firstBatches(view, offset, 1);
    }

    /** Also verifies the gap before them, which may span segments. */
    private static ByteBuffer firstBatches(LogView view, long offset, int maxBytes) throws IOException {
        long end = view.logEndOffset();
        VerifiedBatches piece = view.readVerified(offset, end, maxBytes);
        while (!piece.batches().hasRemaining() && piece.endOffset() < end) {
            piece = view.readVerified(piece.endOffset(), end, maxBytes);
        }
        return piece.requireEpochs(view::epochAt).batches();
    }

    /** The slice's own base offset may come from the index, but the follower gets the bytes of the file. */
    private static long firstOffset(LogSlice slice) throws IOException {
        return slice.length() < Long.BYTES ? -1 : slice.copy(Long.BYTES).getLong();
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
