/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.OffsetJumps;
import io.sluice.log.TestConfig;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.compaction.CompactionJob;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.file.LogFile;
import io.sluice.log.file.LogFiles;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.repair.SegmentCheck;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.LogLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A replica to back up. Its oracle is the log's ordinary read path. */
final class SourceLog {
    static final long NOW_MS = 1_700_000_000_000L;

    /** What a reader sees of a log. */
    record Content(long startOffset, long endOffset, List<ByteBuffer> batches) {}

    final LogFiles files;
    final Path folder;
    final Path pins;
    final PartitionLog log;
    private int epoch = 1;

    SourceLog(TestConfig config) throws IOException {
        this(new MemoryFiles(), Path.of("/data"), config, LogLimits.DEFAULTS);
    }

    SourceLog(LogFiles files, Path data, TestConfig config, LogLimits limits) throws IOException {
        this.files = files;
        this.folder = data.resolve("log");
        this.pins = data.resolve("pins");
        this.log = PartitionLog.open(
                LogContext.of(files, () -> Instant.ofEpochMilli(NOW_MS), Runnable::run, limits),
                folder,
                config.retentionMs(-1).build());
    }

    /** Equal seeds give equal batches. */
    SourceLog append(long seed, int batches) throws IOException {
        Random random = new Random(seed);
        for (int i = 0; i < batches; i++) {
            BatchBuilder batch = BatchBuilder.create();
            for (int left = random.nextInt(3); left >= 0; left--) {
                byte[] value = new byte[random.nextInt(20)];
                random.nextBytes(value);
                batch.add(NOW_MS, new byte[] {(byte) random.nextInt(20)}, value);
            }
            append(batch, 0, random.nextInt(10) == 0 ? 1 : 0);
        }
        return this;
    }

    SourceLog append(String key, String value) throws IOException {
        append(BatchBuilder.create().add(NOW_MS, key.getBytes(UTF_8), value.getBytes(UTF_8)), 0, 0);
        return this;
    }

    void jump() throws IOException {
        append(BatchBuilder.create().lastOffset(0), OffsetJumps.SIZE - 1, 0);
    }

    private void append(BatchBuilder builder, long gap, int elections) throws IOException {
        ByteBuffer batch = builder.build();
        epoch += elections;
        BatchHeader.stampPlace(batch, 0, log.view().logEndOffset() + gap, epoch);
        assertThat(log.prepare(batch, AppendOrigin.REPLICATION, epoch)).isInstanceOf(AppendResult.Appended.class);
        log.write();
        log.advanceHighWatermark(Long.MAX_VALUE);
    }

    SourceLog compact() throws IOException {
        CompactionJob job = log.planCompaction(true);
        if (job != null) {
            job.run();
            log.applyCompaction(job);
        }
        return this;
    }

    void scrub() throws IOException {
        for (SegmentCheck check = log.planCheck(0); check != null; check = log.planCheck(check.endOffset())) {
            check.run(bytes -> {});
            log.recordCheck(check);
        }
    }

    PinnedLog pin() throws IOException {
        return log.pin(pins, null);
    }

    List<Path> segments() throws IOException {
        return files.list(folder).stream()
                .filter(file -> file.name().endsWith(".log") && file.sizeBytes() > 0)
                .map(file -> folder.resolve(file.name()))
                .sorted()
                .toList();
    }

    void flip(Path segment, int at, int mask) throws IOException {
        ByteBuffer bytes = files.readWhole(segment);
        try (LogFile file = files.open(segment)) {
            file.truncate(0);
            file.append(bytes.put(at, (byte) (bytes.get(at) ^ mask)));
        }
    }

    Content content() throws IOException {
        LogView view = log.view();
        List<ByteBuffer> batches = new ArrayList<>();
        for (long next = view.logStartOffset(); next < view.logEndOffset(); ) {
            LogSlice slice = view.read(next, 1 << 20, true, LogView.Bound.LOG_END);
            next = view.logEndOffset();
            for (Batch batch : Batch.in(slice.copy())) {
                batches.add(batch.bytes());
                next = batch.lastOffset() + 1;
            }
            slice.release();
        }
        return new Content(view.logStartOffset(), view.logEndOffset(), batches);
    }
}
