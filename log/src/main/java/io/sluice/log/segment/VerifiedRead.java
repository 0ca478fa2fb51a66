/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.LogCorruptException;
import io.sluice.log.LogSlice;
import io.sluice.log.VerifiedBatches;
import io.sluice.log.batch.Batch;
import io.sluice.log.epoch.LeaderEpochHistory;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Checks a slice before another replica may rely on it, also on its gaps. */
record VerifiedRead(Segment segment, Extent extent, LeaderEpochHistory epochs) {
    VerifiedBatches of(LogSlice slice, long from, long to) throws IOException {
        ByteBuffer bytes = slice.copy();
        if (extent.isDense() && from < extent.endOffset()) {
            return VerifiedBatches.of(contiguous(bytes, slice.baseOffset(), from), from, to);
        }
        // Only the whole segment shows whether a gap is real.
        if (segment.verifiedReadEnd != from) {
            segment.inspect(new Inspection(extent, epochs::epochAt)).requireOnly(segment.holes(), extent.baseOffset());
        }
        VerifiedBatches piece = VerifiedBatches.of(bytes, from, to);
        segment.verifiedReadEnd = piece.endOffset() < to ? piece.endOffset() : -1;
        return piece;
    }

    private ByteBuffer contiguous(ByteBuffer bytes, long firstOffset, long from) throws LogCorruptException {
        long next = firstOffset;
        int length = 0;
        for (Batch batch : Batch.in(bytes)) {
            int epoch = epochs.epochAt(batch.lastOffset());
            if (batch.baseOffset() != next || (epoch >= 0 && epoch != batch.leaderEpoch())) {
                break;
            }
            next = batch.lastOffset() + 1;
            length += batch.sizeInBytes();
        }
        if (length == 0 || firstOffset > Math.max(from, extent.baseOffset())) {
            throw new LogCorruptException(segment.path() + ": no intact batch at offset " + from, from);
        }
        return bytes.slice(0, length);
    }
}
