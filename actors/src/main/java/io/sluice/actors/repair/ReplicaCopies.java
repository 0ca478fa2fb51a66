/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.Damage;
import io.sluice.log.LogView;
import io.sluice.log.VerifiedBatches;
import io.sluice.log.batch.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Answers the reads of damaged replicas from this replica's log. */
record ReplicaCopies(RepairHost host, RepairableLog log, RepairRules rules, LongConsumer suspect) {
    private static final int PIECE_BYTES = 1 << 20;

    void read(RepairRequest.Read read, Consumer<RepairAnswer> reply) {
        LogView view = log.view();
        long end = matchingEnd(read);
        long firstGood = firstGood(view, read.from());
        if (firstGood >= end) {
            reply.accept(new RepairAnswer.Lacks(read.to()));
        } else if (firstGood > Math.max(read.from(), view.localStartOffset())) {
            reply.accept(new RepairAnswer.Lacks(firstGood));
        } else {
            Background.run(
                    host,
                    host.capacity().pieces(),
                    () -> {
                        VerifiedBatches piece = rules.read(view, firstGood, end, PIECE_BYTES);
                        long start = startOf(piece, firstGood);
                        return () ->
                                reply.accept(start > read.from() ? new RepairAnswer.Lacks(start) : answer(read, piece));
                    },
                    failure -> {
                        // The check tells how much is lacking, so the next answer is exact.
                        suspect.accept(firstGood);
                        reply.accept(RepairAnswer.Unknown.BUSY);
                    });
        }
    }

    /** This log may start inside a batch, which a replica that has not deleted as much needs whole. */
    private static long startOf(VerifiedBatches piece, long readOffset) {
        ByteBuffer batches = piece.batches();
        return batches.hasRemaining()
                ? Math.min(readOffset, BatchHeader.baseOffset(batches, batches.position()))
                : readOffset;
    }

    /** The log may have been compacted, or truncated and written again during the read. */
    private RepairAnswer answer(RepairRequest.Read read, VerifiedBatches piece) throws IOException {
        if (!rules.compactionsFit(read, log.compactionMarks())) {
            return RepairAnswer.Unknown.UNFIT;
        }
        return matchingEnd(read) < Math.min(piece.endOffset(), read.to())
                ? RepairAnswer.Unknown.BUSY
                : new RepairAnswer.Copy(piece, log.view().damage().isEmpty());
    }

    private long matchingEnd(RepairRequest.Read read) {
        return Math.min(read.to(), rules.matchingEnd(read.epochs(), Epochs.of(log.view(), read.from())));
    }

    private static long firstGood(LogView view, long from) {
        long offset = Math.max(from, view.localStartOffset());
        for (Damage range : view.damage()) {
            if (range.from() <= offset && offset < range.to()) {
                offset = range.to();
            }
        }
        return offset;
    }
}
