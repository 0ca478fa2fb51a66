/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.Damage;
import io.sluice.log.DamagedRangeException;
import io.sluice.log.LogConfig;
import io.sluice.log.LogModel;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.TestConfig;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.compaction.CompactionJob;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.file.LogFile;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.LogLimits;
import io.sluice.log.transaction.TestReplica;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

/** A log in memory whose files can be damaged, with the steps of a scrubber and of a repair. */
final class Replica {
    static final Path FOLDER = Path.of("/data/t/0");

    final MemoryFiles files;
    final LogConfig config;
    final PartitionLog log;
    /** Background work, which runs only in {@link #settle} or when a test picks it. */
    final List<Runnable> tasks = new ArrayList<>();

    long nowMs = LogModel.NOW_MS;

    Replica(MemoryFiles files, LogConfig config) throws IOException {
        this.files = files;
        this.config = config;
        this.log = PartitionLog.open(
                LogContext.of(files, () -> Instant.ofEpochMilli(nowMs), tasks::add, LogLimits.DEFAULTS),
                FOLDER,
                config);
    }

    /** A log with transactions and several epochs, forced and listed. Odd seeds are compacted. */
    static Replica random(long seed, int batches) throws IOException {
        Random random = new Random(seed);
        TestConfig config = new TestConfig()
                .segmentBytes(300 + random.nextInt(400))
                .indexIntervalBytes(100)
                .retentionMs(-1);
        Replica replica = new Replica(new MemoryFiles(), (seed % 2 == 0 ? config : config.compactEagerly()).build());
        for (int i = 0; i < batches; i++) {
            replica.append(random);
            if (i == batches * 2 / 3) {
                replica.endAll(random);
                replica.compact();
            }
        }
        replica.endAll(random);
        replica.settle();
        return replica;
    }

    private void endAll(Random random) throws IOException {
        end(0, random.nextBoolean());
        end(1, random.nextBoolean());
    }

    void append(Random random) throws IOException {
        int producer = random.nextInt(3) - 1;
        if (producer >= 0 && random.nextInt(3) == 0) {
            end(producer, random.nextBoolean());
            return;
        }
        BatchBuilder batch = batchOf(producer);
        for (int i = random.nextInt(3); i >= 0; i--) {
            batch.add(nowMs, new byte[] {(byte) random.nextInt(8)}, new byte[random.nextInt(9)]);
        }
        append(batch, epoch() + (random.nextInt(5) == 0 ? 3 : 0));
    }

    static BatchBuilder batchOf(long producer) {
        return producer < 0
                ? BatchBuilder.create()
                : BatchBuilder.create().producer(producer, (short) 0, 0).transactional();
    }

    private int epoch() {
        return Math.max(1, log.view().lastEpoch());
    }

    void append(BatchBuilder batch, int epoch) throws IOException {
        assertThat(log.prepare(batch.build(), AppendOrigin.COORDINATOR, epoch))
                .isInstanceOf(AppendResult.Appended.class);
        log.write();
    }

    void end(long producer, boolean commit) throws IOException {
        log.prepareMarker(new EndMarker(producer, (short) 0, commit, 0), 1, epoch());
        log.write();
    }

    void compact() throws IOException {
        log.advanceHighWatermark(Long.MAX_VALUE);
        CompactionJob job = log.planCompaction(true);
        if (job != null) {
            job.run();
            log.applyCompaction(job);
        }
    }

    void settle() throws IOException {
        for (log.maintain(); !tasks.isEmpty(); log.maintain()) {
            tasks.remove(0).run();
        }
    }

    LogView view() {
        log.advanceHighWatermark(Long.MAX_VALUE);
        return log.view();
    }

    /** What a start after a kill would find. This replica goes on. */
    Replica copy() throws IOException {
        return new Replica(files.afterProcessDeath(), config);
    }

    List<Path> segments() {
        return files.list(FOLDER).stream()
                .filter(file -> file.name().endsWith(".log") && file.sizeBytes() > 0)
                .map(file -> FOLDER.resolve(file.name()))
                .sorted()
                .toList();
    }

    int sizeOf(Path file) {
        return files.readWhole(file).remaining();
    }

    void change(Path file, int at, int mask) throws IOException {
        ByteBuffer bytes = files.readWhole(file);
        LogFile open = files.open(file);
        open.truncate(0);
        open.append(bytes.put(at, (byte) (bytes.get(at) ^ mask)));
        open.force();
    }

    List<Damage> scrub() throws IOException {
        for (SegmentCheck check = log.planCheck(0); check != null; check = log.planCheck(check.endOffset())) {
            check.run(bytes -> {});
            assertThat(log.recordCheck(check)).isTrue();
        }
        return log.view().damage();
    }

    /** Repairs the oldest damage with at most so many small pieces. */
    void repairOnce(LogView source, int pieces) throws IOException {
        SegmentRepair repair = log.planRepair(log.view().damage().get(0).from());
        for (int i = 0; i < pieces && repair.nextOffset() < repair.endOffset(); i++) {
            repair.add(source.readVerified(repair.nextOffset(), repair.endOffset(), 200));
        }
        repair.finish();
        assertThat(log.applyRepair(repair)).isTrue();
    }

    void repairFrom(LogView source, int pieces) throws IOException {
        while (!log.view().damage().isEmpty()) {
            repairOnce(source, pieces);
        }
    }

    void giveUp() throws IOException {
        for (Damage damage : log.view().damage()) {
            SegmentRepair repair = log.planRepair(damage.from());
            repair.giveUp();
            repair.finish();
            assertThat(log.applyRepair(repair)).isTrue();
        }
    }

    /** The batches that a reader gets who goes on after each damaged range, by their base offset. */
    NavigableMap<Long, ByteBuffer> served() throws IOException {
        NavigableMap<Long, ByteBuffer> all = new TreeMap<>();
        LogView view = log.view();
        for (long next = view.logStartOffset(); next < view.logEndOffset(); ) {
            try {
                LogSlice slice = view.read(next, 250, true, LogView.Bound.LOG_END);
                long asked = next;
                next = view.logEndOffset();
                for (Batch batch : Batch.in(slice.copy())) {
                    all.put(batch.baseOffset(), batch.bytes());
                    next = Math.max(asked, batch.lastOffset()) + 1;
                }
                slice.release();
            } catch (DamagedRangeException known) {
                next = known.damage().to();
            }
        }
        return all;
    }

    List<Long> committed() throws IOException {
        return TestReplica.readCommitted(view(), 250);
    }
}
