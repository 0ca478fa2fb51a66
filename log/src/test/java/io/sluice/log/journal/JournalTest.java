/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.AppendOrigin;
import io.sluice.log.LogConfig;
import io.sluice.log.LogModel;
import io.sluice.log.LogView;
import io.sluice.log.TestConfig;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.file.LogFiles;
import io.sluice.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class JournalTest {
    private static final Path JOURNAL = PowerDisk.HOME.resolve("journal");
    private static final int GROUPS_A_FILE = 8;
    private static final int LARGE_BYTES = 10_000;
    private static final LogConfig FORCED = new TestConfig().flushMessages(1).build();

    private final PowerDisk disk = new PowerDisk();
    private final Random random = new Random(1);
    private SimulatedNode node;

    @BeforeEach
    void start() throws IOException {
        node = new SimulatedNode(
                disk, new Journal.Sizes((long) GROUPS_A_FILE * Group.BLOCK_BYTES, LARGE_BYTES), random::nextLong);
    }

    @Test
    void oneForceServesAllPartitions() throws IOException {
        // Given
        List<PartitionLog> logs = new ArrayList<>();
        for (int partition = 0; partition < 20; partition++) {
            logs.add(PartitionLog.open(node.context, folder(partition), FORCED));
        }
        node.runAll();
        int forcesBefore = disk.forces;
        for (PartitionLog log : logs) {
            append(log, 10);
            assertThat(log.forcing().forcedOffset()).isZero();
        }

        // When
        node.runAll();

        // Then
        assertThat(disk.forces - forcesBefore).isEqualTo(1);
        assertThat(logs)
                .allSatisfy(log -> assertThat(log.forcing().forcedOffset()).isEqualTo(1));
    }

    @Test
    void aLargeAppendIsWrittenOnceAndHoldsBackTheSmallOneAfterIt() throws IOException {
        // Given
        PartitionLog log = open(0);
        long bytesBefore = node.context.meters().journalBytes.sum();
        append(log, LARGE_BYTES);
        append(log, 10);
        SimulatedNode.runNext(node.commits);
        assertThat(log.forcing().forcedOffset()).isZero();

        // When
        SimulatedNode.runNext(node.forces);

        // Then
        assertThat(log.forcing().forcedOffset()).isEqualTo(2);
        assertThat(node.context.meters().journalBytes.sum() - bytesBefore).isEqualTo(Group.BLOCK_BYTES);
    }

    @Test
    void aPartitionThatIsLoadedInBulkSkipsTheJournalUntilItSlowsDown() throws IOException {
        // Given
        PartitionLog log = open(0);
        for (int i = 0; i < 20; i++) {
            append(log, LARGE_BYTES / 2);
        }
        assertThat(node.forces).hasSize(1);
        node.runAll();
        node.nowMs += 1_000;

        // When
        append(log, 10);

        // Then
        assertThat(node.forces).isEmpty();
        assertThat(node.commits).hasSize(1);
    }

    @Test
    void aBadGroupBeforeAGoodOneMakesTheLogsSuspectUntilEachWasOpened() throws IOException {
        // Given
        PartitionLog first = open(0);
        PartitionLog second = open(1);
        appendDurably(first, 1);
        appendDurably(second, 1);
        disk.flipBit(oldestFile(), 2 * Group.BLOCK_BYTES + 30);

        // When
        start();

        // Then
        assertThat(open(0).mayHaveLostEnd()).isTrue();
        assertThat(open(2).mayHaveLostEnd()).as("a new log").isFalse();
        start();
        assertThat(open(1).mayHaveLostEnd()).as("after another crash").isTrue();
    }

    @Test
    void aBadLastGroupOfAFileIsDamageIfTheNextFileHasGroups() throws IOException {
        // Given a checkpoint that has not run yet
        PartitionLog log = open(0);
        for (int i = 0; i < GROUPS_A_FILE; i++) {
            append(log, 10);
            SimulatedNode.runNext(node.commits);
        }
        disk.flipBit(oldestFile(), (GROUPS_A_FILE - 1) * Group.BLOCK_BYTES + 30);

        // When
        start();

        // Then
        assertThat(open(0).mayHaveLostEnd()).isTrue();
    }

    @Test
    void aSlowCheckpointSendsAppendsToTheirSegmentsInsteadOfGrowingTheJournal() throws IOException {
        // Given
        PartitionLog log = open(0);

        // When
        for (int i = 0; i < 3 * GROUPS_A_FILE; i++) {
            append(log, 10);
            SimulatedNode.runNext(node.commits);
        }

        // Then
        assertThat(node.context.meters().journalBytes.sum())
                .isLessThanOrEqualTo(2L * GROUPS_A_FILE * Group.BLOCK_BYTES);
        assertThat(node.context.meters().journalOverflows.sum()).isGreaterThanOrEqualTo(GROUPS_A_FILE);
        node.runAll();
        assertThat(log.forcing().forcedOffset()).isEqualTo(3 * GROUPS_A_FILE);
    }

    @Test
    void aCheckpointNeedsNoSpace() throws IOException {
        // Given a journal whose files have been used once, and that has just filled one
        PartitionLog log = open(0);
        appendDurably(log, 3 * GROUPS_A_FILE);
        while (node.forces.isEmpty()) {
            append(log, 10);
            SimulatedNode.runNext(node.commits);
        }
        Path full = oldestFile();
        disk.isFull = true;

        // When
        node.runAll();

        // Then
        assertThat(oldestFile()).isNotEqualTo(full);
        assertThat(log.forcing().forcedOffset()).isEqualTo(log.view().logEndOffset());
    }

    @Test
    void afterAFailedForceOfAGroupNothingIsDurableAnyMore() throws IOException {
        // Given
        PartitionLog log = open(0);
        append(log, 10);
        disk.failForceAfter(0);

        // When
        node.runAll();

        // Then
        assertThatThrownBy(() -> log.forcing().forcedOffset()).hasMessageContaining("the journal can't be written");
        assertThatThrownBy(() -> append(log, 10)).hasMessageContaining("Input/output error");
    }

    @Test
    void aLogThatIsCreatedAgainGetsNothingOfTheDeletedOne() throws IOException {
        // Given
        PartitionLog deleted = open(0);
        appendDurably(deleted, 2);
        deleted.delete();
        open(0);

        // When
        start();

        // Then
        assertThat(open(0).view().logEndOffset()).isZero();
    }

    @Test
    void aCleanStopLeavesNoFile() throws IOException {
        PartitionLog log = open(0);
        appendDurably(log, 2);
        log.close();

        node.context.journal().close();

        assertThat(disk.list(JOURNAL)).isEmpty();
    }

    /** The log has acknowledged three records, of which its segment has lost the last two. */
    @Test
    void aStoredJournalIsReplayed() throws IOException {
        try (ZipInputStream zip = new ZipInputStream(JournalTest.class.getResourceAsStream("/stored/journal.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = PowerDisk.HOME.resolve(entry.getName());
                disk.makeDirectories(file.getParent());
                disk.create(file).append(ByteBuffer.wrap(zip.readAllBytes()));
            }
        }

        start();

        PartitionLog log = open(0);
        assertThat(log.mayHaveLostEnd()).isFalse();
        assertThat(LogModel.readAll(log.view(), 0, LogView.Bound.LOG_END, 100_000))
                .extracting(batch -> batch.records().get(0).value().remaining())
                .containsExactly(10, 20, 30);
    }

    @RepeatedTest(100)
    void aLargeAppendAfterAGapSurvivesTheLossOfTheRecoveryPoint(RepetitionInfo run) throws IOException {
        // Given an acknowledged batch whose mark has not been written yet, and a recovery point beyond it
        PartitionLog log = open(0);
        appendDurably(log, 1);
        ByteBuffer copy = BatchBuilder.create()
                .add(LogModel.NOW_MS, null, new byte[LARGE_BYTES])
                .build();
        BatchHeader.stampPlace(copy, 0, 5, 0);
        log.prepare(copy, AppendOrigin.REPLICATION, -1);
        log.write();
        SimulatedNode.runNext(node.forces);
        assertThat(log.forcing().forcedOffset()).isEqualTo(6);
        log.maintain();
        node.background.stream().skip(1).forEach(Runnable::run); // The first task would list the batch.
        log.maintain();
        append(log, 10);

        // When
        disk.losePower(new Random(run.getCurrentRepetition() * 0x9E3779B97F4A7C15L));
        start();

        // Then
        assertThat(open(0).view().logEndOffset()).isGreaterThanOrEqualTo(6);
    }

    private static Path folder(int partition) {
        return PowerDisk.HOME.resolve("topics/orders/" + partition);
    }

    private PartitionLog open(int partition) throws IOException {
        PartitionLog log = PartitionLog.open(node.context, folder(partition), FORCED);
        node.runAll();
        return log;
    }

    private Path oldestFile() {
        return JOURNAL.resolve(disk.list(JOURNAL).stream()
                .map(LogFiles.Entry::name)
                .sorted()
                .findFirst()
                .orElseThrow());
    }

    private void appendDurably(PartitionLog log, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            append(log, 10);
            node.runAll();
        }
    }

    private static void append(PartitionLog log, int bytes) throws IOException {
        log.prepare(
                BatchBuilder.create()
                        .add(LogModel.NOW_MS, null, new byte[bytes])
                        .build(),
                AppendOrigin.CLIENT,
                0);
        log.write();
    }
}
