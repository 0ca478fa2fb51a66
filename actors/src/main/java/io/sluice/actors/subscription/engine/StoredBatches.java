/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.engine;

import io.sluice.actors.read.IntactBatches;
import io.sluice.log.AbortedBatches;
import io.sluice.log.AbortedTransaction;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.batch.Batch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Batches as the log stores them, and which of them a reader must skip. Kafka's consumers skip markers and aborted records themselves; for all other readers the
 * broker does it.
 *
 * @param bytes checked by {@link IntactBatches}
 */
public record StoredBatches(ByteBuffer bytes, AbortedBatches aborted) {
    StoredBatches(ByteBuffer bytes, List<AbortedTransaction> aborted) {
        this(bytes, new AbortedBatches(aborted));
    }

    /** Copies batches to the heap, at least one if there is one. Reads files. Aborted records are skipped if the bound is the last stable offset. */
    public static StoredBatches read(LogView view, long offset, int maxBytes, LogView.Bound bound) throws IOException {
        if (!view.isCached(offset, maxBytes)) {
            view.load(offset, maxBytes, bound);
        }
        LogSlice slice = view.readIntact(offset, maxBytes, true, bound);
        try {
            return new StoredBatches(
                    IntactBatches.copy(view, offset, slice),
                    bound == LogView.Bound.LAST_STABLE_OFFSET ? view.abortedTransactions(offset, slice) : List.of());
        } finally {
            slice.release();
        }
    }

    /** Whether the reader's position passes this batch without receiving a record. */
    public boolean skips(Batch batch) {
        return batch.isControl() || aborted.contains(batch);
    }
}
