/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.leader;

import io.sluice.actors.read.IntactBatches;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.batch.Batch;
import java.io.IOException;
import java.util.List;

/**
 * The offsets whose batches a share partition has found intact. Kafka's consumers reject a batch with a wrong CRC, and a
 * changed header could make the group skip records, so neither may reach a {@link LogScan}. Workers take a few records
 * each, and their batch should be checked only once.
 */
final class CheckedRange {
    static final int READ_BYTES = 64 << 10;

    private long from;
    private long to;

    /** Throws unless the batch that holds or follows an offset is intact. May read a file. */
    void require(LogView view, long offset, LogView.Bound bound) throws IOException {
        // Downloads from the object store are checked when they arrive.
        if ((from <= offset && offset < to) || offset < view.localStartOffset()) {
            return;
        }
        LogSlice slice = view.read(offset, READ_BYTES, true, bound);
        try {
            List<Batch> intact = Batch.in(IntactBatches.copy(view, offset, slice));
            from = offset;
            to = intact.isEmpty() ? offset : intact.get(intact.size() - 1).lastOffset() + 1;
        } finally {
            slice.release();
        }
    }
}
