/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.AbortedTransaction;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.LogConfig;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.TestConfig;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.compaction.CompactionJob;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.file.LogFiles;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.LogLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A log in memory, with the operations of transactional producers, a follower and a read_committed consumer. */
public final class TestReplica {
    static final Path FOLDER = Path.of("/data/t/0");

    MemoryFiles files = new MemoryFiles();
    long nowMs = 1_000_000;
    PartitionLog log;
    private final LogConfig config;

    TestReplica(TestConfig config) throws IOException {
        this.config = config.build();
        open(files);
    }

    void open(MemoryFiles left) throws IOException {
        files = left;
        log = PartitionLog.open(
                LogContext.of(files, () -> Instant.ofEpochMilli(nowMs), Runnable::run, LogLimits.DEFAULTS),
                FOLDER,
                config);
    }

    void restart() throws IOException {
        log.close();
        open(files);
    }

    /** A batch with one record. */
    BatchBuilder batch(String key) {
        return BatchBuilder.create().add(nowMs, key.getBytes(StandardCharsets.UTF_8), new byte[1]);
    }

    ByteBuffer transactional(long producerId, int epoch, int sequence, String key) {
        return batch(key)
                .producer(producerId, (short) epoch, sequence)
                .transactional()
                .build();
    }

    void send(long producerId, int epoch, int sequence, String key) throws IOException {
        append(transactional(producerId, epoch, sequence, key));
    }

    void append(ByteBuffer batch) throws IOException {
        assertThat(log.prepareEnrolled(batch, 1)).isInstanceOf(AppendResult.Appended.class);
        log.write();
    }

    void end(long producerId, int epoch, boolean commit) throws IOException {
        assertThat(log.prepareMarker(new EndMarker(producerId, (short) epoch, commit, 5), 1, 1))
                .isInstanceOf(AppendResult.Appended.class);
        log.write();
    }

    /** Moves the high watermark to the end. */
    LogView replicated() {
        log.advanceHighWatermark(Long.MAX_VALUE);
        return log.view();
    }

    void compact(boolean allReplicasInSync) throws IOException {
        CompactionJob job = log.planCompaction(allReplicasInSync);
        if (job != null) {
            job.run();
            log.applyCompaction(job);
        }
    }

    /** Copies the next few committed batches; false if there are none. */
    boolean follow(LogView leader) throws IOException {
        if (log.view().logEndOffset() < leader.logStartOffset()) {
            log.restartAt(leader.logStartOffset(), -1);
        }
        List<Batch> batches = take(leader.read(log.view().logEndOffset(), 400, true, LogView.Bound.HIGH_WATERMARK));
        for (Batch batch : batches) {
            assertThat(log.prepare(batch.bytes(), AppendOrigin.REPLICATION, 1))
                    .isInstanceOf(AppendResult.Appended.class);
        }
        log.write();
        replicated();
        return !batches.isEmpty();
    }

    List<Batch> batches() throws IOException {
        LogView view = log.view();
        List<Batch> all = new ArrayList<>();
        for (long next = view.logStartOffset();
                next < view.logEndOffset();
                next = all.get(all.size() - 1).lastOffset() + 1) {
            List<Batch> read = take(view.read(next, 1 << 20, true, LogView.Bound.LOG_END));
            assertThat(read).isNotEmpty();
            all.addAll(read);
        }
        return all;
    }

    /** The offsets that a Kafka consumer sees. Like it, this uses only the first offsets and the markers. */
    public static List<Long> readCommitted(LogView view, int fetchBytes) throws IOException {
        List<Long> seen = new ArrayList<>();
        for (long next = view.logStartOffset(); next < view.lastStableOffset(); ) {
            LogSlice slice = view.read(next, fetchBytes, true, LogView.Bound.LAST_STABLE_OFFSET);
            List<AbortedTransaction> ahead = new ArrayList<>(view.abortedTransactions(next, slice));
            ahead.sort(Comparator.comparingLong(AbortedTransaction::firstOffset));
            List<Batch> batches = take(slice);
            if (batches.isEmpty()) {
                break;
            }
            Set<Long> skipped = new HashSet<>();
            for (Batch batch : batches) {
                while (!ahead.isEmpty() && ahead.get(0).firstOffset() <= batch.lastOffset()) {
                    skipped.add(ahead.remove(0).producerId());
                }
                if (batch.isControl()) {
                    if (!EndMarker.read(batch).commit()) {
                        skipped.remove(batch.producerId());
                    }
                } else if (batch.recordCount() > 0
                        && !(batch.isTransactional() && skipped.contains(batch.producerId()))) {
                    seen.add(batch.baseOffset());
                }
                next = batch.lastOffset() + 1;
            }
        }
        return seen;
    }

    private static List<Batch> take(LogSlice slice) throws IOException {
        try {
            return Batch.in(slice.copy());
        } finally {
            slice.release();
        }
    }

    @Override
    public String toString() {
        LogView view = log.view();
        return "start " + view.logStartOffset() + ", stable " + view.lastStableOffset() + ", committed "
                + view.highWatermark() + ", end " + view.logEndOffset() + " "
                + files.list(FOLDER).stream()
                        .map(LogFiles.Entry::name)
                        .filter(name -> name.startsWith("0") && !name.endsWith(".index"))
                        .sorted()
                        .map(name -> name.substring(17))
                        .toList();
    }
}
