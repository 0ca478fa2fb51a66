/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.transaction.simulation;

import io.sluice.actors.simulation.Violation;
import io.sluice.log.AppendResult;
import io.sluice.log.LogConfig;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.TierConfig;
import io.sluice.log.batch.Batch;
import io.sluice.log.compaction.CompactionJob;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.LogLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A real log with the guarantees of replication: a batch is committed some time after it is written, and until then an election can remove it. */
final class ReplicatedLog {
    private static final Path FOLDER = Path.of("partition");
    private static final long NEVER = Long.MAX_VALUE;
    private static final long DELETE_RETENTION_MS = 50;
    private static final long KEY_MAP_BYTES = 1 << 16;

    /** One of the ways to prepare an append. */
    @FunctionalInterface
    interface Append {
        AppendResult prepareIn(PartitionLog log) throws IOException;
    }

    private final World world;
    private final History history;
    private final LogContext context;
    private final LogConfig config;
    private PartitionLog log;
    private long compactedUpTo;

    ReplicatedLog(World world, History history, boolean compact) throws IOException {
        this.world = world;
        this.history = history;
        LogLimits usual = LogLimits.DEFAULTS;
        this.context = LogContext.of(
                new HeapFolder(),
                () -> Instant.ofEpochMilli(world.nowMs()),
                Runnable::run,
                new LogLimits(
                        usual.maxDecompressedBytes(),
                        usual.maxOpenSegments(),
                        usual.producerIdExpirationMs(),
                        usual.maxProducersPerPartition(),
                        KEY_MAP_BYTES,
                        NEVER));
        int segmentBytes = 1_000 + world.below(2_000);
        this.config = new LogConfig(
                segmentBytes,
                LogConfig.DEFAULTS.segmentMs(),
                segmentBytes / 4,
                -1,
                -1,
                segmentBytes,
                LogConfig.DEFAULTS.maxRecordBytes(),
                compact,
                !compact,
                null,
                LogConfig.DEFAULTS.compressionLevel(),
                false,
                NEVER,
                NEVER,
                DELETE_RETENTION_MS,
                0,
                NEVER,
                0,
                NEVER,
                NEVER,
                1,
                TierConfig.NEVER);
        this.log = PartitionLog.open(context, FOLDER, config);
    }

    History history() {
        return history;
    }

    LogView view() {
        return log.view();
    }

    boolean isCompacted() {
        return config.compact();
    }

    boolean needsEnrolment(ByteBuffer batch) {
        return log.needsEnrolment(batch);
    }

    AppendResult write(Append append) {
        try {
            AppendResult result = append.prepareIn(log);
            log.write();
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void commitUpTo(long offset) throws IOException {
        uncommitted().stream().filter(batch -> batch.lastOffset() < offset).forEachOrdered(history::add);
        log.advanceHighWatermark(offset);
    }

    /** The new leader has everything that was committed and any part of the rest. It may have been restarted, cleanly or not. */
    void elect(int epoch) throws IOException {
        long committed = view().highWatermark();
        if (epoch > 0 && world.mishap(30)) {
            if (world.mishap(50)) {
                log.close();
            }
            log = PartitionLog.open(context, FOLDER, config);
            log.advanceHighWatermark(committed);
            world.count(Occurrence.RECOVERY);
        }
        if (committed < view().logEndOffset() && world.mishap(60)) {
            log.truncateTo(world.anyOf(uncommitted()).baseOffset());
            world.count(Occurrence.LOST_TAIL);
        }
        log.beginEpoch(epoch);
    }

    void compact() throws IOException {
        CompactionJob job = log.planCompaction(true);
        if (job != null) {
            job.run();
            log.applyCompaction(job);
            compactedUpTo = job.stats().cleanUpTo();
            world.count(Occurrence.COMPACTION);
        }
    }

    List<Batch> uncommitted() throws IOException {
        return batchesFrom(view().highWatermark());
    }

    List<Batch> batchesFrom(long offset) throws IOException {
        List<Batch> batches = new ArrayList<>();
        LogView view = view();
        for (long next = offset; next < view.logEndOffset(); ) {
            List<Batch> more = batchesOf(view.read(next, Integer.MAX_VALUE, true, LogView.Bound.LOG_END));
            Violation.unless(!more.isEmpty(), "the log has no batch between %d and its end", next);
            batches.addAll(more);
            next = more.get(more.size() - 1).lastOffset() + 1;
        }
        if (world.has(Mistake.COMPACTS_A_MARKER_BEFORE_ITS_RECORDS)) {
            batches.removeIf(batch -> batch.isControl() && batch.lastOffset() < compactedUpTo);
        }
        return batches;
    }

    static List<Batch> batchesOf(LogSlice slice) throws IOException {
        try {
            return Batch.in(slice.copy());
        } finally {
            slice.release();
        }
    }
}
