/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.TestConfig;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a log must still know after several faults in a row. Replicas compare their logs by these epochs. */
class RepeatedFaultsTest {
    private static final Path FOLDER = Path.of("/data/t/0");

    private MemoryFiles files = new MemoryFiles();
    private PartitionLog log;

    @BeforeEach
    void create() throws IOException {
        open(files);
    }

    /** Each batch gets a segment of its own. */
    private void open(MemoryFiles left) throws IOException {
        files = left;
        log = PartitionLog.open(
                LogContext.of(files, InstantSource.fixed(Instant.EPOCH)),
                FOLDER,
                new TestConfig().segmentBytes(100).build());
    }

    private void append(int... epochs) throws IOException {
        for (int epoch : epochs) {
            ByteBuffer batch = BatchBuilder.create().add(0, null, new byte[1]).build();
            assertThat(log.prepare(batch, AppendOrigin.CLIENT, epoch)).isInstanceOf(AppendResult.Appended.class);
            log.write();
        }
        log.advanceHighWatermark(Long.MAX_VALUE);
    }

    @Test
    void anEpochThatRecoveryHasLearntSurvivesASecondCrash() throws IOException {
        append(1, 2);
        open(files.afterProcessDeath());
        append(2, 2, 2);
        log.maintain();

        open(files.afterProcessDeath());

        assertThat(log.view().epochAt(1)).isEqualTo(2);
    }

    @Test
    void aLogThatWasEmptiedRecordsTheEpochOfItsNextBatch() throws IOException {
        append(1, 1);
        log.deleteRecordsBefore(2);
        log.truncateTo(2);

        append(1);

        assertThat(log.view().epochAt(2)).isEqualTo(1);
    }

    @Test
    void aPowerLossThatUndoesADeletionLeavesNoRecordWithoutAnEpoch() throws IOException {
        // Given two records in one segment, of which the first is deleted
        ByteBuffer both =
                BatchBuilder.create().add(0, null, null).add(0, null, null).build();
        log.prepare(both, AppendOrigin.CLIENT, 1);
        log.write();
        append(1);
        log.deleteRecordsBefore(1);
        log.close();

        // When the move of the start was not on disk
        files.delete(FOLDER.resolve("log-start"));
        open(files);

        // Then
        assertThat(log.view().logStartOffset()).isZero();
        assertThat(log.view().epochAt(0)).isEqualTo(1);
    }

    @Test
    void aPowerLossDuringATruncationLeavesNoGap() throws IOException {
        for (int steps = 0; steps < 30; steps++) {
            open(new MemoryFiles());
            append(1, 1, 1, 1, 1);
            log.force();
            files.crashAfter(steps);
            assertThat(catchThrowable(() -> log.truncateTo(1)))
                    .matches(crash -> crash == null || crash instanceof MemoryFiles.Crash);

            for (int seed = 0; seed < 8; seed++) {
                List<Long> bases = files.afterPowerLoss(new Random(seed)).list(FOLDER).stream()
                        .map(file -> SegmentFiles.baseOffset(file.name(), SegmentFiles.LOG_ENDING))
                        .filter(base -> base >= 0)
                        .toList();
                assertThat(bases).as("after %d steps", steps).isNotEmpty().allMatch(base -> base < bases.size());
            }
        }
    }
}
