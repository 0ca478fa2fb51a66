/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.batch.JumpBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;

/**
 * Moves the end of an empty log to its {@linkplain PartitionSpec#firstOffset first offset}. The log still starts at 0,
 * because a reader whose position is out of range may be reset to the end.
 */
record InitialJump(PartitionStore store, long firstOffset, InstantSource clock) {
    boolean isDue() {
        return firstOffset != 0
                && store.view().logEndOffset() <= 1
                && store.view().sizeBytes() <= BatchHeader.SIZE;
    }

    /** It also completes the jump of an earlier leader, if this replica got only the first batch. */
    void writeIfDue(int epoch) throws IOException {
        if (!isDue()) {
            return;
        }
        if (store.view().logEndOffset() == 0) {
            write(store, 0, epoch, clock);
        }
        write(store, firstOffset - 1, epoch, clock);
    }

    /** Appends one of the two batches of a jump. */
    static void write(PartitionStore store, long offset, int epoch, InstantSource clock) throws IOException {
        ByteBuffer batch = JumpBatch.of(clock.millis());
        BatchHeader.stampPlace(batch, 0, offset, epoch);
        if (store.prepare(batch, AppendOrigin.REPLICATION, -1) instanceof AppendResult.Rejected refusal) {
            throw new IOException("could not jump to offset " + offset + ": " + refusal.message());
        }
        store.write();
    }
}
