/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.actors.repair.FetchCheck;
import io.sluice.actors.replication.ReplicaLog;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.actors.tier.Tiering;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogView;
import io.sluice.log.TierMark;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.file.DiskFullException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/** A partition's log as its replica core reads and cuts it. */
public record StoredReplicaLog(PartitionStore store, Tiering tiering) implements ReplicaLog {
    /** A batch's base offset and length come before what its length counts. */
    private static final int BATCH_LENGTH_AT = 8;

    private static final int BATCH_OVERHEAD = 12;

    @FunctionalInterface
    private interface Change {
        void make() throws IOException;
    }

    @Override
    public long startOffset() {
        return store.view().logStartOffset();
    }

    @Override
    public long endOffset() {
        return store.view().logEndOffset();
    }

    @Override
    public boolean forcesEveryWrite() {
        return store.forcesEveryWrite();
    }

    @Override
    public long forcedOffset() {
        try {
            return store.forcedOffset();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public int epochAt(long offset) {
        return store.view().epochAt(offset);
    }

    @Override
    public LogView.EpochEnd endOfEpoch(int epoch) {
        return store.view().endOfEpoch(epoch);
    }

    @Override
    public void truncateTo(long offset) {
        make(() -> {
            LogView view = store.view();
            int epoch = view.epochAt(offset - 1);
            boolean endsInGap = epoch >= 0 && offset < view.logEndOffset() && isInGap(view, offset - 1);
            store.truncateTo(endsInGap ? offset - 1 : offset);
            if (endsInGap && endOffset() < offset) {
                // Only a batch takes a follower to the end of this log.
                ByteBuffer empty =
                        BatchBuilder.create().baseOffset(0).lastOffset(0).build();
                BatchHeader.stampPlace(empty, empty.position(), offset - 1, epoch);
                store.prepare(empty, AppendOrigin.REPLICATION, -1);
                store.write();
                store.advanceHighWatermark(view.highWatermark());
            }
        });
    }

    private static boolean isInGap(LogView view, long offset) throws IOException {
        try {
            return offset >= view.localStartOffset()
                    && view.mayHaveGaps(offset)
                    && !view.readVerified(offset, offset + 1, 1).batches().hasRemaining();
        } catch (LogCorruptException damaged) {
            return false;
        }
    }

    @Override
    public void restartAt(long offset) {
        make(() -> store.restartAt(offset, -1));
    }

    @Override
    public long localStartOffset() {
        return store.view().localStartOffset();
    }

    @Override
    public TierMark tier() {
        return store.view().tier();
    }

    @Override
    public void acknowledge(TierMark mark, long highWatermark) {
        make(() -> {
            store.advanceHighWatermark(highWatermark);
            try {
                tiering.log().acknowledge(mark);
            } catch (DiskFullException full) {
                // The next maintenance evicts the segments.
            }
        });
    }

    @Override
    public void restartAt(long logStart, TierMark mark) {
        make(() -> tiering.restartAt(logStart, mark));
    }

    @Override
    public void deleteBefore(long offset) {
        make(() -> {
            store.advanceHighWatermark(offset);
            try {
                store.deleteRecordsBefore(offset);
            } catch (DiskFullException full) {
                // The leader's next answer tells the start again.
            }
        });
    }

    /** Whether a leader's answer may do more than append to a segment, and so wait for the disk. */
    boolean mayForce(PartitionCommand.FetchAnswered fetched) throws IOException {
        LogView view = store.view();
        if (!(fetched.answer() instanceof ReplicaMessage.Records records)
                || records.logStart() > view.logStartOffset()
                || (records.tier().isTiered() && !records.tier().equals(view.tier()))) {
            return true;
        } else if (fetched.records() == null) {
            return false;
        }
        cutToWholeBatches(fetched.records());
        return fetched.records().hasRemaining() && store.writeMayForce(fetched.records());
    }

    /** Prepares what a leader has sent. Null if that is no whole batch. */
    public AppendResult prepareFetched(ByteBuffer records) throws IOException {
        cutToWholeBatches(records);
        if (!records.hasRemaining()) {
            return null;
        }
        LogView view = store.view();
        long baseOffset = BatchHeader.baseOffset(records, records.position());
        if (view.logStartOffset() == view.logEndOffset() && baseOffset < view.logEndOffset()) {
            // The leader's log starts inside this batch. Its answer moves the start there again after the write.
            store.restartAt(baseOffset, -1);
        }
        FetchCheck.cutAtGap(records, view.logEndOffset());
        return store.prepare(records, AppendOrigin.REPLICATION, -1);
    }

    /** Whether what a leader has sent contains more than the markers of transactions. */
    static boolean hasData(ByteBuffer records) {
        cutToWholeBatches(records);
        int at = records.position();
        while (records.limit() - at >= BatchHeader.SIZE && BatchHeader.isControl(records, at)) {
            at += (int) BatchHeader.sizeInBytes(records, at);
        }
        return at < records.limit();
    }

    /** A slice of a log may end within a batch. */
    private static void cutToWholeBatches(ByteBuffer records) {
        int end = records.position();
        while (records.limit() - end >= BATCH_OVERHEAD) {
            long size = (long) records.getInt(end + BATCH_LENGTH_AT) + BATCH_OVERHEAD;
            if (size < BATCH_OVERHEAD || size > records.limit() - end) {
                break;
            }
            end += (int) size;
        }
        records.limit(end);
    }

    private static void make(Change change) {
        try {
            change.make();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
