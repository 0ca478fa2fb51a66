/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.LogConfig;
import io.sluice.log.LogModel;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.TestConfig;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A log, and what it has promised. Each operation lowers the promise before it begins, because it may never return. */
final class SimulatedPartition {
    final Path folder;

    /** Null while it is not open. */
    PartitionLog log;

    boolean deleted;

    private final Random random;
    private final TestConfig settings;
    private final boolean hasGaps;
    private final List<LogModel.Entry> written = new ArrayList<>();
    private boolean forces = true;
    private boolean mayHaveLost;
    private long acknowledged;
    private long startMin;
    private long startMax;
    private int epoch;

    SimulatedPartition(int id, Random random) {
        this.folder = PowerDisk.HOME.resolve("topics/" + id / 2 + "-topic/" + id + "-partition");
        this.random = random;
        this.hasGaps = random.nextInt(4) == 0;
        this.settings = new TestConfig()
                .segmentBytes(random.nextBoolean() ? 1 << 20 : 2_000 + random.nextInt(4_000))
                .indexIntervalBytes(random.nextInt(500));
        if (hasGaps) {
            settings.compact();
        }
    }

    private LogConfig config() {
        return settings.flushMessages(forces ? 1 : Long.MAX_VALUE).build();
    }

    /** Opens the log, and checks that it has a beginning of what was written, with all that was acknowledged. */
    void open(SimulatedNode node) throws IOException {
        log = PartitionLog.open(node.context, folder, config());
        LogView view = log.view();
        if (mayHaveLost && !view.damage().isEmpty()) {
            delete(); // Only a repair could continue this log.
            return;
        }
        assertThat(view.damage()).as("damage of %s", folder).isEmpty();
        assertThat(log.mayHaveLostEnd() && !mayHaveLost)
                .as("%s is suspect", folder)
                .isFalse();
        assertThat(view.logEndOffset()).as("the end of %s", folder).isGreaterThanOrEqualTo(acknowledged);
        long start = view.logStartOffset();
        List<LogModel.Entry> found = readAll(view);
        assertThat(start).as("the start of %s", folder).isGreaterThanOrEqualTo(startMin);
        assertThat(written.stream()
                        .filter(batch ->
                                batch.lastOffset() >= startMax && batch.lastOffset() < Math.min(start, acknowledged)))
                .as("acknowledged batches below the start of %s", folder)
                .isEmpty();
        written.removeIf(batch -> batch.lastOffset() >= view.logEndOffset());
        assertThat(found)
                .as("the batches of %s", folder)
                .isEqualTo(written.stream()
                        .filter(batch -> batch.lastOffset() >= start)
                        .toList());
        found.forEach(batch -> assertThat(view.epochAt(batch.lastOffset()))
                .as("the epoch at %d of %s", batch.lastOffset(), folder)
                .isEqualTo(batch.leaderEpoch()));
        log.forcing().onProgress(this::acknowledge);
        epoch++;
    }

    private static List<LogModel.Entry> readAll(LogView view) throws IOException {
        List<LogModel.Entry> found = new ArrayList<>();
        for (long offset = view.logStartOffset(); offset < view.logEndOffset(); ) {
            LogSlice slice = view.read(offset, Integer.MAX_VALUE, true, LogView.Bound.LOG_END);
            List<LogModel.Entry> batches = LogModel.read(slice.copy());
            slice.release();
            found.addAll(batches);
            offset = batches.isEmpty()
                    ? Long.MAX_VALUE
                    : batches.get(batches.size() - 1).lastOffset() + 1;
        }
        return found;
    }

    @Override
    public String toString() {
        return folder.getFileName() + (forces ? "" : " (os)") + " acknowledged " + acknowledged + ", written "
                + written.stream()
                        .map(batch -> batch.baseOffset() + "-" + batch.lastOffset() + "/e" + batch.leaderEpoch())
                        .toList()
                + (log == null
                        ? ""
                        : ", open from " + log.view().logStartOffset() + " to "
                                + log.view().logEndOffset());
    }

    private void acknowledge() {
        try {
            if (log != null && forces && log.forcing().forcesEveryWrite()) {
                long forced = log.forcing().forcedOffset();
                acknowledged = Math.max(acknowledged, forced);
                mayHaveLost &= forced < 0;
            }
        } catch (IOException failed) {
            // The next operation meets the failure too.
        }
    }

    /** A replica writes nothing before its generation has begun. */
    boolean isReady() throws IOException {
        return log != null && log.forcing().forcedOffset() >= 0;
    }

    void append() throws IOException {
        epoch += random.nextInt(8) == 0 ? 1 : 0;
        long offset = log.view().logEndOffset();
        for (int i = random.nextInt(3); i >= 0; i--) {
            offset += hasGaps && random.nextInt(4) == 0 ? random.nextInt(5) : 0;
            BatchBuilder builder = BatchBuilder.create();
            for (int record = random.nextInt(3); record >= 0; record--) {
                byte[] value = new byte[random.nextInt(random.nextInt(6) == 0 ? 500 : 40)];
                random.nextBytes(value);
                builder.add(LogModel.NOW_MS, new byte[] {1}, value);
            }
            ByteBuffer batch = builder.build();
            BatchHeader.stampPlace(batch, 0, offset, epoch);
            written.addAll(LogModel.read(batch.duplicate()));
            offset = BatchHeader.lastOffset(batch, 0) + 1;
            assertThat(log.prepare(batch, AppendOrigin.REPLICATION, -1)).isInstanceOf(AppendResult.Appended.class);
        }
        log.write();
    }

    void truncate() throws IOException {
        int index = written.size() - 1 - random.nextInt(6);
        if (index > 0 && written.get(index - 1).lastOffset() >= log.view().logStartOffset()) {
            long end = written.get(index - 1).lastOffset() + 1;
            acknowledged = Math.min(acknowledged, end);
            log.forcing().onProgress(() -> {});
            log.truncateTo(end);
            log.forcing().onProgress(this::acknowledge);
            written.subList(index, written.size()).clear();
            epoch++;
        }
    }

    void purge() throws IOException {
        long start = log.view().logStartOffset();
        long offset = start + random.nextInt((int) (log.view().logEndOffset() - start) + 1);
        log.advanceHighWatermark(offset);
        startMax = Math.max(startMax, offset);
        log.deleteRecordsBefore(offset);
        startMin = forces && offset > start ? offset : startMin;
    }

    void restart() throws IOException {
        long offset = log.view().logEndOffset() + random.nextInt(10);
        acknowledged = 0;
        startMax = Math.max(startMax, offset);
        log.forcing().onProgress(() -> {});
        log.restartAt(offset, -1);
        log.forcing().onProgress(this::acknowledge);
        written.clear();
        startMin = forces ? offset : 0;
    }

    /** Without forcing, the journal has no copy of the pages that a failed force drops. */
    void forceHasFailed() {
        deleted |= mayHaveLost;
    }

    void changeFlush() throws IOException {
        forces = !forces;
        mayHaveLost = true;
        startMin = 0;
        acknowledged = 0;
        log.configure(config());
        acknowledge();
    }

    void close() throws IOException {
        PartitionLog closing = log;
        log = null;
        closing.close();
    }

    void delete() throws IOException {
        PartitionLog deleting = log;
        log = null;
        deleted = true;
        deleting.delete();
    }
}
