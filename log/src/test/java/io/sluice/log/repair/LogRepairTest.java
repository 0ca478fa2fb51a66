/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.Damage;
import io.sluice.log.DamagedRangeException;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogModel;
import io.sluice.log.LogView;
import io.sluice.log.TestConfig;
import io.sluice.log.VerifiedBatches;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.epoch.LeaderEpochHistory;
import io.sluice.log.format.CheckedFormat;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.recovery.LogFolder;
import io.sluice.log.segment.SegmentFiles;
import io.sluice.log.segment.SegmentList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Most logs here have twelve batches of one record, four in a segment. The batches are larger than a page. */
class LogRepairTest {
    private static final int BATCH_BYTES = batch(-1).build().remaining();

    @Test
    void aSegmentThatIsEmptiedRightAfterItsRollIsDamage() throws IOException {
        Replica replica = written(new TestConfig(), 9);
        replica.files.open(segment(4)).truncate(0);

        Replica again = replica.copy();

        assertDamage(again, 4, 8);
        assertThat(again.served()).hasSize(5);
        assertThat(again.log.mayHaveLostEnd()).isFalse();
        assertThatThrownBy(() -> again.view().offsetForTimestamp(Long.MAX_VALUE, LogView.Bound.LOG_END))
                .isInstanceOf(DamagedRangeException.class);
        assertThat(again.view().offsetForTimestamp(0, LogView.Bound.LOG_END).offset())
                .isZero();
    }

    @Test
    void theEndOfALostLastSegmentIsKnownOnlyAfterACleanStop() throws IOException {
        Replica replica = written();
        replica.files.delete(segment(8));
        assertThat(replica.copy().log.mayHaveLostEnd()).isTrue();

        replica.log.close();

        assertThat(replica.copy().log.mayHaveLostEnd()).isFalse();
        assertDamage(replica.copy(), 8, 12);
    }

    @Test
    void twoReplicasWithDamageInOneSegmentRepairEachOther() throws IOException {
        Replica first = written();
        Replica second = written();
        first.files.damage(segment(4), BATCH_BYTES + 100);
        second.files.damage(segment(4), 2 * BATCH_BYTES + 7);
        first.scrub();
        second.scrub();

        first.repairFrom(second.view(), 1);
        second.repairFrom(first.view(), 1);

        assertThat(first.served()).isEqualTo(written().served()).isEqualTo(second.served());
    }

    @Test
    void theMiddleOfARangeCanBeRepairedFirst() throws IOException {
        Replica replica = written();
        replica.files.delete(segment(4));
        replica.scrub();
        SegmentRepair repair = replica.log.planRepair(5);
        VerifiedBatches bad = written().view().readVerified(5, 6, 1);
        bad.batches().put(100, (byte) 1);
        assertThatThrownBy(() -> repair.add(bad)).hasMessageContaining("wrong CRC");

        repair.add(written().view().readVerified(5, 6, 1));
        repair.finish();
        replica.log.applyRepair(repair);

        assertThat(replica.copy().scrub())
                .extracting(Damage::from, Damage::to)
                .containsExactly(tuple(4L, 5L), tuple(6L, 8L));
    }

    @Test
    void aFolderThatAnOlderBuildHasUsedOpensAsItIsAndIsProtectedAgain() throws IOException {
        Replica replica = written();
        replica.log.close();
        assertThat(SegmentList.FILE).as("older builds delete it").endsWith(".tmp");
        replica.files.delete(Replica.FOLDER.resolve(SegmentList.FILE));
        replica.files.open(segment(0)).truncate(BATCH_BYTES);

        Replica again = replica.copy();
        again.tasks.forEach(Runnable::run);

        assertThat(again.scrub()).isEmpty();
        again.files.delete(segment(4));
        assertDamage(again.copy(), 4, 8);
    }

    @Test
    void aTruncationMakesACheckStale() throws IOException {
        Replica replica = written();
        SegmentCheck check = replica.log.planCheck(8);
        replica.log.truncateTo(10);

        check.run(bytes -> {});

        assertThat(replica.log.recordCheck(check)).isFalse();
        assertThat(replica.scrub()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aCheckInStepsFindsWhatOneAtOnceFinds(int damagedBatch) throws IOException {
        Replica replica = written();
        replica.files.damage(segment(4), damagedBatch * BATCH_BYTES + 100);
        SegmentCheck atOnce = replica.log.planCheck(4);
        atOnce.run(bytes -> {});
        SegmentCheck inSteps = replica.log.planCheck(4);
        int pauses = 0;

        try (SegmentCheck.Reading reading = inSteps.new Reading(bytes -> {})) {
            while (!reading.advance(1)) {
                pauses++;
            }
        }

        assertThat(pauses).isGreaterThan(1);
        assertThat(inSteps.damage()).hasSize(1).isEqualTo(atOnce.damage());
    }

    @Test
    void aViewFromBeforeTheCheckDoesNotServeTheDamage() throws IOException {
        Replica replica = written();
        LogView old = replica.view();
        replica.files.damage(segment(8), 100);
        SegmentCheck check = replica.log.planCheck(8);
        check.run(bytes -> {});

        replica.log.recordCheck(check);

        assertThatThrownBy(() -> old.read(8, 1, true, LogView.Bound.LOG_END)).isInstanceOf(DamagedRangeException.class);
    }

    @Test
    void compactionRefusesAWrongEpochAndWaitsForTheRepair() throws IOException {
        Replica replica = written(new TestConfig().compactEagerly(), 12);
        replica.files.damage(segment(4), 3 * BATCH_BYTES + 14);

        assertThatThrownBy(replica::compact).hasMessageContaining("wrong leader epoch");

        replica.scrub();
        assertThat(replica.log.planCompaction(true)).isNull();
    }

    @Test
    void aLostAbortMarkerNeverShowsItsRecords() throws IOException {
        Replica replica = written(new TestConfig(), 0);
        replica.append(batch(1), 1);
        replica.end(1, false);
        replica.append(batch(1), 1);
        replica.end(1, true);
        replica.files.damage(segment(0), BATCH_BYTES + 69);

        Replica again = replica.copy();

        assertThatThrownBy(() -> again.view().read(0, 1, true, LogView.Bound.LAST_STABLE_OFFSET))
                .isInstanceOf(DamagedRangeException.class);
        again.giveUp();
        assertThat(again.committed()).containsExactly(2L);
    }

    @Test
    void deletingALostMarkerReleasesTheReaders() throws IOException {
        Replica replica = written(new TestConfig(), 0);
        replica.append(batch(1), 1);
        replica.end(1, false);
        replica.append(batch(-1), 1);
        replica.files.damage(segment(0), BATCH_BYTES + 69);
        Replica again = replica.copy();

        again.log.deleteRecordsBefore(again.view().damage().get(0).to());

        assertThat(again.scrub()).isEmpty();
        assertThat(again.committed()).containsExactly(2L);
    }

    @Test
    void aCheckWritesTheOtherFilesOfASegmentAgain() throws IOException {
        Replica replica = written(new TestConfig(), 0);
        for (int i = 0; i < 5; i++) {
            replica.append(batch(1), 1);
            replica.end(1, false);
        }
        for (String name : List.of(SegmentFiles.index(0), SegmentFiles.aborted(0))) {
            Path file = Replica.FOLDER.resolve(name);
            ByteBuffer intact = replica.files.readWhole(file);
            replica.files.damage(file, 25);

            assertThat(replica.scrub()).isEmpty();

            assertThat(replica.files.readWhole(file)).isEqualTo(intact);
        }
    }

    @Test
    void anExpiredTombstoneIsRemembered() throws IOException {
        Replica replica = written(new TestConfig().compactEagerly(), 1);
        replica.append(BatchBuilder.create().add(replica.nowMs, new byte[2], null), 1);
        for (int i = 0; i < 12; i++) {
            replica.append(batch(-1), 1);
            replica.nowMs += replica.config.deleteRetentionMs();
            replica.compact();
            replica.settle();
        }

        assertThat(replica.copy().log.purgedBefore()).isEqualTo(2);
    }

    @Test
    void aFollowerRefusesAFallingEpoch() throws IOException {
        ByteBuffer batch = batch(-1).build();
        BatchHeader.stampPlace(batch, 0, 12, 0);

        assertThat(written().log.prepare(batch, AppendOrigin.REPLICATION, -1))
                .isInstanceOf(AppendResult.Rejected.class);
    }

    @Test
    void aKillKeepsTheSegmentThatAFollowerBeganAfterAGap() throws IOException {
        Replica replica = written();
        ByteBuffer batch = batch(-1).build();
        BatchHeader.stampPlace(batch, 0, 20, 1);
        replica.log.prepare(batch, AppendOrigin.REPLICATION, -1);

        replica.log.write();

        assertThat(replica.copy().served()).containsKey(20L);
    }

    @Test
    void aLowerEpochAfterDeletedRecordsIsNoDamage() throws IOException {
        Replica replica = written(new TestConfig(), 0);
        for (int epoch : new int[] {5, 5, 4, 4}) {
            replica.append(batch(-1), epoch);
        }
        LogFolder folder = new LogFolder(replica.files, Replica.FOLDER);
        folder.writeLogStart(2, true);
        folder.deleteEpochs();

        Replica again = replica.copy();

        assertThat(again.scrub()).isEmpty();
        assertThat(again.served()).containsOnlyKeys(2L, 3L);
        assertThat(again.view().epochAt(2)).isEqualTo(4);
    }

    @Test
    void batchesInTheValueOfATornOneAreNoRecords() throws IOException {
        Replica replica = written(new TestConfig(), 1);
        byte[] archive = written().files.readWhole(segment(4)).array();
        replica.append(BatchBuilder.create().add(replica.nowMs, null, Arrays.copyOf(archive, 2 * BATCH_BYTES)), 1);
        replica.files.open(segment(0)).truncate(replica.sizeOf(segment(0)) - 100L);

        assertThat(replica.copy().view().logEndOffset()).isEqualTo(1);
    }

    @Test
    void lostEpochsDoNotWidenDamage() throws IOException {
        Replica replica = written();
        replica.append(batch(-1), 2);
        replica.settle();
        new LogFolder(replica.files, Replica.FOLDER).deleteEpochs();
        replica.files.open(segment(0)).truncate(BATCH_BYTES);

        assertDamage(replica.copy(), 1, 4);
    }

    @Test
    void compactionReportsAFileThatHasVanished() throws IOException {
        Replica closed = written(new TestConfig().compactEagerly(), 12);
        closed.log.close();
        Replica replica = closed.copy();
        replica.files.delete(segment(4));

        replica.compact();

        assertDamage(replica, 4, 8);
    }

    @Test
    void aRaisedLastOffsetDoesNotHideCommittedBatches() throws IOException {
        Replica closed = written(new TestConfig().indexIntervalBytes(Integer.MAX_VALUE), 4);
        closed.log.close();
        closed.files.damage(segment(0), 25);
        PartitionLog log = closed.copy().log;
        log.advanceHighWatermark(2);

        assertThatThrownBy(() -> log.view().read(0, 1, true, LogView.Bound.HIGH_WATERMARK))
                .isInstanceOf(LogCorruptException.class);
    }

    @Test
    void aViewFromBeforeATruncationFindsNoDamageBelowIt() throws IOException {
        Replica replica = written();
        LogView old = replica.view();

        replica.log.truncateTo(1);

        assertThat(old.offsetForTimestamp(0, LogView.Bound.LOG_END).offset()).isZero();
    }

    @Test
    void aPowerLossAfterACleanStopDoesNotHideALostSegment() throws IOException {
        Replica closed = written();
        closed.settle();
        closed.append(batch(-1), 1);
        closed.log.close();
        closed.files.delete(segment(4));
        closed.files.forceDirectory(Replica.FOLDER);

        for (int seed = 0; seed < 20; seed++) {
            assertDamage(new Replica(closed.files.afterPowerLoss(new Random(seed)), new TestConfig().build()), 4, 8);
        }
    }

    @Test
    void aTruncationNoticesThatAnOpenSegmentWasDeleted() throws IOException {
        Replica replica = written();
        replica.files.delete(segment(4));

        replica.log.truncateTo(8);

        replica.append(batch(-1), 2);
        assertDamage(replica, 4, 8);
        assertThat(replica.copy().served()).containsKey(8L);
    }

    @Test
    void anEpochThatAnOlderBuildHasMissedIsNoDamage() throws IOException {
        Replica old = written();
        old.append(batch(-1), 4);
        old.append(batch(-1), 4);
        old.log.close();
        old.files.delete(Replica.FOLDER.resolve(SegmentList.FILE));
        LogFolder folder = new LogFolder(old.files, Replica.FOLDER);

        folder.writeEpochs(LeaderEpochHistory.EMPTY.assign(1, 0).assign(5, 13), true);

        assertThat(old.copy().scrub()).isEmpty();
        folder.deleteCleanStop();
        assertThat(old.copy().scrub()).isEmpty();
    }

    @Test
    void aDamagedLastSegmentWithoutAnIndexDoesNotStopAppends() throws IOException {
        Replica closed = written(new TestConfig(), 2);
        closed.log.close();
        closed.files.delete(Replica.FOLDER.resolve(SegmentFiles.index(0)));
        closed.files.damage(segment(0), 5);
        Replica replica = closed.copy();

        replica.append(batch(-1), 1);

        assertDamage(replica, 0, 1);
    }

    @Test
    void aRaisedEpochIsFoundInASegmentWithoutAFingerprint() throws IOException {
        Replica closed = written();
        closed.append(batch(-1), 2);
        closed.log.close();
        closed.files.delete(Replica.FOLDER.resolve(SegmentList.FILE));
        closed.files.damage(segment(4), 3 * BATCH_BYTES + 14);
        Replica replica = closed.copy();

        replica.scrub();

        assertDamage(replica, 7, 8);
    }

    @Test
    void aSegmentThatWasForcedButNotListedGetsItsFingerprintAtTheStart() throws IOException {
        Replica replica = written(new TestConfig(), 5);
        for (int i = 0; i < 4; i++) {
            replica.append(batch(-1), 1);
        }
        new LogFolder(replica.files, Replica.FOLDER).writeRecoveryPoint(8);

        assertThat(replica.copy().view().mayHaveGaps(4)).isFalse();
    }

    @Test
    void aRepairThatRecoveryCompletesKeepsTheFingerprint() throws IOException {
        Replica replica = written();
        replica.log.close();

        replica.files.replace(segment(4), Replica.FOLDER.resolve(SegmentFiles.name(4, SegmentFiles.REPAIRED_ENDING)));

        assertThat(replica.copy().view().mayHaveGaps(4)).isFalse();
    }

    @Test
    void anInterruptedTruncationDoesNotForgetDamage() throws IOException {
        Replica damaged = written();
        damaged.files.damage(segment(8), 3 * BATCH_BYTES + 14);
        damaged.scrub();

        for (int operations = 0; ; operations++) {
            Replica replica = damaged.copy();
            replica.files.crashAfter(operations);
            try {
                replica.log.truncateTo(6);
                return;
            } catch (MemoryFiles.Crash crash) {
                assertThat(replica.copy().served().keySet()).contains(5L).doesNotContain(11L);
            }
        }
    }

    @Test
    void aTornHistoryDoesNotLoseAnEpochThatBeginsInDamage() throws IOException {
        Replica replica = written();
        replica.append(batch(-1), 2);
        replica.append(batch(-1), 2);
        replica.settle();
        replica.files.damage(segment(12), 100);
        replica.scrub();

        replica.files.open(Replica.FOLDER.resolve("leader-epochs")).truncate(0);

        assertThat(replica.copy().view().epochAt(12)).isEqualTo(2);
    }

    @Test
    void anIntactBatchBetweenSeveralWrongHeadersIsKept() throws IOException {
        Replica replica = written();
        replica.files.damage(segment(4), 25);
        replica.files.damage(segment(4), BATCH_BYTES + 3);
        replica.files.damage(segment(4), 3 * BATCH_BYTES + 3);

        replica.scrub();

        assertThat(replica.served().subMap(4L, 8L)).containsOnlyKeys(6L);
    }

    @Test
    void aChangedOffsetBetweenAWrongLengthAndOtherDamageIsFound() throws IOException {
        Replica replica = written();
        replica.files.damage(segment(4), 8);
        replica.change(segment(4), BATCH_BYTES + 7, 5 ^ 6);
        replica.files.damage(segment(4), 2 * BATCH_BYTES + 100);
        replica.files.damage(segment(4), 3 * BATCH_BYTES + 100);

        replica.scrub();

        assertDamage(replica, 4, 8);
    }

    @Test
    void aChangedNumberOfRecordsDoesNotConfirmAChangedOffset() throws IOException {
        Replica replica = written();
        replica.change(segment(4), 60, 1 ^ 2);
        replica.change(segment(4), BATCH_BYTES + 7, 5 ^ 6);

        replica.scrub();

        assertDamage(replica, 4, 6);
    }

    @Test
    void aDamagedLogStartDoesNotMakeALostSegmentADeletedOne() throws IOException {
        Replica replica = written();
        replica.log.advanceHighWatermark(4);
        replica.log.deleteRecordsBefore(4);

        replica.files.damage(Replica.FOLDER.resolve("log-start"), 18);
        replica.files.delete(segment(4));

        assertDamage(replica.copy(), 4, 8);
    }

    @Test
    void aLogEndsBeforeUnforcedDamageWhoseEpochIsLost() throws IOException {
        Replica torn = written(new TestConfig(), 5);
        torn.append(batch(-1), 2);
        torn.append(batch(-1), 2);
        torn.files.damage(segment(4), BATCH_BYTES + 100);
        torn.files.open(Replica.FOLDER.resolve("leader-epochs")).truncate(0);

        Replica replica = torn.copy();

        assertThat(replica.view().logEndOffset()).isEqualTo(5);
        assertThat(replica.log.mayHaveLostEnd()).isTrue();
    }

    @Test
    void aListWithoutEpochsStillProtectsItsSegments() throws IOException {
        Replica replica = written();
        CheckedFormat version1 = new CheckedFormat("list", 0x534C5347, (short) 1);
        ByteBuffer list = version1.begin(29).putLong(0).putLong(4).putInt(4 * BATCH_BYTES);
        list.putLong(Long.MIN_VALUE).put((byte) 0);
        replica.files.writeAtomically(Replica.FOLDER.resolve(SegmentList.FILE), version1.seal(list), true);

        replica.files.delete(segment(0));

        assertDamage(replica.copy(), 0, 4);
    }

    private static void assertDamage(Replica replica, long from, long to) {
        assertThat(replica.view().damage()).extracting(Damage::from, Damage::to).containsExactly(tuple(from, to));
    }

    private static Replica written() throws IOException {
        return written(new TestConfig(), 12);
    }

    private static Replica written(TestConfig config, int batches) throws IOException {
        Replica replica = new Replica(
                new MemoryFiles(), config.segmentBytes(4 * BATCH_BYTES).build());
        for (int i = 0; i < batches; i++) {
            replica.append(batch(-1), 1);
        }
        replica.tasks.forEach(Runnable::run);
        replica.tasks.clear();
        return replica;
    }

    private static BatchBuilder batch(long producer) {
        return Replica.batchOf(producer).add(LogModel.NOW_MS, new byte[1], new byte[100_000]);
    }

    private static Path segment(long baseOffset) {
        return Replica.FOLDER.resolve(SegmentFiles.log(baseOffset));
    }
}
