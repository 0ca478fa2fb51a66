/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.log.AbortedTransaction;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogConfig;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.OffsetOutOfRangeException;
import io.sluice.log.backup.PinnedLog;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.batch.RecordValidator;
import io.sluice.log.file.DiskFullException;
import io.sluice.log.repair.SegmentCheck;
import io.sluice.log.repair.SegmentRepair;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;

/** A log in memory, one offset an append, that can be told to fail. An empty buffer is a bad batch. */
@SuppressWarnings("NonAtomicVolatileUpdate") // The log's actor alone writes the counters.
final class MemoryStore implements PartitionStore {
    final List<Integer> writes = new ArrayList<>();
    final BlockingQueue<Boolean> plannedWithAllReplicas = new LinkedBlockingQueue<>();
    volatile boolean diskFull;

    volatile boolean failsWithError;
    volatile boolean broken;
    /** The method of this name throws. */
    volatile String failing = "";

    volatile boolean closeBegun;
    volatile boolean closed;
    volatile boolean deleted;
    volatile int forces;
    volatile LogConfig config;
    volatile int epoch = -1;
    volatile int maintained;
    volatile long pinnedEnd = -1;
    volatile Thread preparedBy;
    volatile Thread deletedBy;
    volatile CompactionRun compaction;
    volatile CountDownLatch deleting = new CountDownLatch(0);
    volatile CountDownLatch closing = new CountDownLatch(0);

    private volatile long forcedEnd;
    private volatile Runnable onForced = () -> {};
    private int prepared;
    private long logStart;
    private long logEnd;
    private long highWatermark;

    MemoryStore(LogConfig config) {
        this.config = config;
    }

    @Override
    public AppendResult prepare(ByteBuffer batches, AppendOrigin origin, int leaderEpoch) throws IOException {
        mayFail("prepare");
        if (!batches.hasRemaining()) {
            return new AppendResult.Rejected(ErrorCode.CORRUPT_MESSAGE, "empty");
        }
        preparedBy = Thread.currentThread();
        long offset = logEnd + prepared++;
        return new AppendResult.Appended(offset, offset, -1, logStart);
    }

    @Override
    public AppendResult.Rejected validate(ByteBuffer batches, LogConfig settings, RecordValidator validator) {
        return null;
    }

    @Override
    public void expectRetry(ByteBuffer batches) {}

    @Override
    public boolean needsEnrolment(ByteBuffer batch) {
        return true;
    }

    @Override
    public AppendResult prepareEnrolled(ByteBuffer batch, int leaderEpoch) throws IOException {
        return prepare(batch, AppendOrigin.CLIENT, leaderEpoch);
    }

    @Override
    public AppendResult prepareMarker(EndMarker marker, int transactionVersion, int leaderEpoch) throws IOException {
        return prepare(marker.toBatch(0), AppendOrigin.COORDINATOR, leaderEpoch);
    }

    @Override
    public void write() throws IOException {
        int count = prepared;
        prepared = 0;
        if (broken) {
            throw new IOException("input/output error");
        } else if (diskFull) {
            throw new DiskFullException("No space left on device", null);
        }
        writes.add(count);
        logEnd += count;
    }

    @Override
    public void discard() {
        prepared = 0;
    }

    @Override
    public PinnedLog pin(Path folder, PinnedLog earlier) throws IOException {
        mayFail("pin");
        pinnedEnd = logEnd;
        return null;
    }

    @Override
    public long pendingBytes() {
        return prepared;
    }

    @Override
    public void force() {
        forcedEnd = logEnd;
    }

    @Override
    public void forceSoon() {
        forces++;
    }

    @Override
    public boolean forcesEveryWrite() {
        return config.forcesEveryWrite();
    }

    @Override
    public long forcedOffset() throws IOException {
        mayFail("force");
        return forcedEnd;
    }

    @Override
    public void onForced(Runnable listener) {
        onForced = listener;
    }

    /** The disk has come this far. */
    void forced(long offset) {
        forcedEnd = offset;
        onForced.run();
    }

    @Override
    public void beginEpoch(int leaderEpoch) {
        epoch = leaderEpoch;
    }

    @Override
    public void advanceHighWatermark(long offset) {
        highWatermark = Math.max(highWatermark, offset);
    }

    @Override
    public LogView view() {
        return new View(logStart, highWatermark, logEnd, epoch);
    }

    @Override
    public long deleteRecordsBefore(long offset) throws IOException {
        deletedBy = Thread.currentThread();
        PartitionRig.awaitLatch(deleting);
        mayFail("deleteRecordsBefore");
        if (offset > highWatermark) {
            throw new OffsetOutOfRangeException("beyond the high watermark");
        }
        logStart = offset;
        return offset;
    }

    @Override
    public void truncateTo(long offset) throws IOException {
        mayFail("truncateTo");
        logEnd = offset;
    }

    @Override
    public void restartAt(long offset, int epochBefore) {
        logStart = offset;
        logEnd = offset;
    }

    @Override
    public void configure(LogConfig newConfig) {
        config = newConfig;
    }

    @Override
    public void maintain() {
        maintained++;
    }

    @Override
    public List<PartitionHandle.ProducerInfo> producers() {
        return List.of();
    }

    @Override
    public CompactionRun planCompaction(boolean allReplicasInSync) {
        plannedWithAllReplicas.add(allReplicasInSync);
        return compaction;
    }

    @Override
    public boolean mayHaveLostEnd() {
        return false;
    }

    @Override
    public SegmentCheck planCheck(long offset) {
        return null;
    }

    @Override
    public boolean recordCheck(SegmentCheck check) {
        return false;
    }

    @Override
    public SegmentRepair planRepair(long from) {
        return null;
    }

    @Override
    public boolean applyRepair(SegmentRepair repair) {
        return false;
    }

    @Override
    public void discardRepair(SegmentRepair repair) {}

    @Override
    public void close() throws IOException {
        closeBegun = true;
        mayFail("close");
        PartitionRig.awaitLatch(closing);
        closed = true;
    }

    @Override
    public void delete() {
        deleted = true;
    }

    private void mayFail(String method) throws IOException {
        if (failing.equals(method)) {
            String message = method + " failed";
            if (failsWithError) {
                throw new LinkageError(message);
            }
            throw diskFull ? new DiskFullException(message, null) : new IOException(message);
        }
    }

    private record View(long logStartOffset, long highWatermark, long logEndOffset, int lastEpoch) implements LogView {
        @Override
        public long lastStableOffset() {
            return highWatermark;
        }

        @Override
        public long sizeBytes() {
            return logEndOffset;
        }

        @Override
        public LogSlice read(long offset, int maxBytes, boolean atLeastOneBatch, Bound bound) {
            throw new UnsupportedOperationException("not read in these tests");
        }

        @Override
        public long bytesFrom(long offset, Bound bound) {
            return highWatermark - offset;
        }

        @Override
        public TimestampedOffset offsetForTimestamp(long timestampMs, Bound bound) {
            return null;
        }

        @Override
        public TimestampedOffset offsetOfMaxTimestamp(Bound bound) {
            return null;
        }

        @Override
        public EpochEnd endOfEpoch(int epoch) {
            return new EpochEnd(-1, -1);
        }

        @Override
        public int epochAt(long offset) {
            return -1;
        }

        @Override
        public long oldestTransactionStartMs() {
            return -1;
        }

        @Override
        public List<AbortedTransaction> abortedTransactions(long from, long to) {
            return List.of();
        }
    }
}
