/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.partition;

import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.batch.Batch;
import io.sluice.log.journal.Redo;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Appends what a power loss has taken from the end of a log. The batches take the way of a follower's copies. */
final class JournalReplay {
    private static final int WRITE_BYTES = 1 << 20;

    private JournalReplay() {}

    /** Returns false if a batch of the journal does not continue the log, which only damage explains. */
    static boolean run(PartitionLog log, Redo redo) throws IOException {
        long end = log.view().logEndOffset();
        for (Redo.Write write : redo.writes()) {
            if (write.from > end) {
                break; // A large append before it was never forced, so neither was acknowledged.
            }
            if (write.to > end) {
                if (log.prepare(from(end, write.batches()), AppendOrigin.REPLICATION, -1)
                        instanceof AppendResult.Rejected) {
                    log.write();
                    return false;
                }
                end = write.to;
            }
            if (log.pendingBytes() >= WRITE_BYTES) {
                log.write();
            }
        }
        log.write();
        return true;
    }

    private static ByteBuffer from(long offset, ByteBuffer batches) {
        int first = Batch.in(batches).stream()
                .filter(batch -> batch.lastOffset() >= offset)
                .findFirst()
                .orElseThrow()
                .at();
        return batches.position(first);
    }
}
