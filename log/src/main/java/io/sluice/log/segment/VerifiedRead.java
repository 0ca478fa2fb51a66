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
        if (to <= extent.baseOffset()) {
            return new VerifiedBatches(bytes.slice(0, 0), to); // A follower's first segment may begin after a gap.
        }
        boolean inside = from < extent.endOffset();
        if (inside && segment.isDenseFrom(from)) {
            return VerifiedBatches.of(contiguous(bytes, slice.baseOffset(), from), from, to);
        }
        if (bytes.hasRemaining()) {
            segment.offsetCheck().verify(extent, from, slice.position() + slice.length());
        } else if (inside && extent.sizeBytes() > 0) {
            segment.offsetCheck().verify(extent, from, extent.sizeBytes());
        }
        VerifiedBatches piece = VerifiedBatches.of(bytes, from, to);
        return extent.hasKnownEpochs() ? piece.requireEpochs(epochs::epochAt) : piece;
    }

    private ByteBuffer contiguous(ByteBuffer bytes, long firstOffset, long from) throws LogCorruptException {
        long next = firstOffset;
        int length = 0;
        for (Batch batch : Batch.in(bytes)) {
            int epoch = extent.hasKnownEpochs() ? epochs.epochAt(batch.lastOffset()) : -1;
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
