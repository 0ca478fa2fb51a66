/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.AppendOrigin;
import io.sluice.log.Damage;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogModel;
import io.sluice.log.LogView.Bound;
import io.sluice.log.TestConfig;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.LogLimits;
import io.sluice.log.segment.SegmentFiles;
import io.sluice.log.segment.SegmentList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Each log has six batches of one record, two in a segment. Nothing is forced unless the test closes it. */
class DamagedFilesTest {
    private static final Path FOLDER = Path.of("/data/t/0");
    private static final int BATCH_BYTES = batch().remaining();

    private final MemoryFiles disk = new MemoryFiles();

    @Test
    void aTornSegmentEndsTheLogEvenIfRecoveryIsInterrupted() throws IOException {
        written();
        disk.open(segment(0)).truncate(BATCH_BYTES + 70L);
        Random random = new Random(1);
        boolean done = false;
        for (int steps = 0; !done; steps++) {
            MemoryFiles files = disk.afterProcessDeath();
            files.crashAfter(steps);

            try {
                open(files);
                done = true;
            } catch (MemoryFiles.Crash crash) {
                assertThat(steps).isLessThan(100);
            }

            assertThat(offsets(open(files.afterProcessDeath())))
                    .as("killed at step %d", steps)
                    .containsExactly(0L);
            assertThat(offsets(open(files.afterPowerLoss(random))))
                    .as("no power at step %d", steps)
                    .containsExactly(0L);
        }
    }

    @Test
    void aWrongCrcAtTheEndOfASegmentDoesNotDeleteTheLaterOnes() throws IOException {
        written();
        disk.damage(segment(0), BATCH_BYTES + 70);

        assertThat(open(disk).view().damage()).containsExactly(new Damage(1, 2, "a batch has a wrong CRC"));
        assertThat(disk.readWhole(segment(2))).isNotNull();
    }

    @Test
    void segmentsThatOverlapAreDamaged() throws IOException {
        written();
        disk.replace(segment(2), segment(1));

        assertThat(open(disk).view().damage()).containsExactly(new Damage(0, 1, "a batch has a wrong offset"));
    }

    @Test
    void aCleanStopIsNotTrustedIfTheLastSegmentIsMissing() throws IOException {
        written().close();
        disk.delete(segment(4));
        disk.delete(FOLDER.resolve(SegmentList.FILE));

        assertThat(open(disk).view().logEndOffset()).isEqualTo(4);
        assertThat(open(disk).mayHaveLostEnd()).isTrue();
    }

    @Test
    void aDamagedLogStartDeletesNothing() throws IOException {
        written().deleteRecordsBefore(1);
        disk.damage(FOLDER.resolve("log-start"), 18); // It now says 257.

        assertThat(offsets(open(disk))).contains(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void aDamagedTimestampInAnIndexDoesNotExpireItsSegment() throws IOException {
        written().close();
        disk.damage(FOLDER.resolve(SegmentFiles.index(0)), 26); // This makes it 35 years older.
        PartitionLog log = open(disk);
        log.advanceHighWatermark(6);

        log.maintain();

        assertThat(offsets(log)).hasSize(6);
    }

    @Test
    void aDamagedLengthDoesNotMakeAReaderSkipRecords() throws IOException {
        written().close();
        disk.damage(segment(0), 9);
        PartitionLog log = open(disk);

        assertThatThrownBy(() -> log.view().read(1, 1_000, true, Bound.LOG_END))
                .isInstanceOf(LogCorruptException.class)
                .hasMessageContaining("no complete batch at position 0");
    }

    private PartitionLog written() throws IOException {
        PartitionLog log = open(disk);
        for (int i = 0; i < 6; i++) {
            log.prepare(batch(), AppendOrigin.CLIENT, 1);
            log.write();
        }
        log.advanceHighWatermark(6);
        return log;
    }

    private static PartitionLog open(MemoryFiles files) throws IOException {
        LogContext context =
                LogContext.of(files, () -> Instant.ofEpochMilli(LogModel.NOW_MS), task -> {}, LogLimits.DEFAULTS);
        return PartitionLog.open(
                context, FOLDER, new TestConfig().segmentBytes(2 * BATCH_BYTES).build());
    }

    private static List<Long> offsets(PartitionLog log) throws IOException {
        return LogModel.readAll(log.view(), log.view().logStartOffset(), Bound.LOG_END, 1_000).stream()
                .map(LogModel.Entry::baseOffset)
                .toList();
    }

    private static ByteBuffer batch() {
        return BatchBuilder.create().add(LogModel.NOW_MS, null, new byte[60]).build();
    }

    private static Path segment(long baseOffset) {
        return FOLDER.resolve(SegmentFiles.log(baseOffset));
    }
}
