/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.repair;

import static io.sluice.log.OffsetJumps.SIZE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.BatchTimes;
import io.sluice.log.Damage;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogConfig;
import io.sluice.log.LogModel;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.TestConfig;
import io.sluice.log.backup.SavedLog;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.compaction.CompactionJob;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.dump.LogDump;
import io.sluice.log.dump.SegmentEntry;
import io.sluice.log.partition.LogRestore;
import io.sluice.log.segment.SegmentList;
import io.sluice.testing.store.MemoryStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** A log that was restored from a backup, and all that meets its jump afterwards. Odd seeds are compacted. */
class RestoredLogTest {
    private static final long DAY_MS = 86_400_000;
    private static final long RESTORE_MS = LogModel.NOW_MS + 6 * DAY_MS;
    private static final long COMMITTING = 5;

    @Property(tries = 60)
    void eachRestoreKeepsTheStartAndAllBatches(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        Replica log = Replica.random(seed, random.nextInt(40));
        for (int restores = 1; restores < 6; restores += 1 + random.nextInt(2)) {
            // Given a start within a batch, a gap or a jump
            LogView before = log.view();
            long start = log.log.deleteRecordsBefore(
                    Math.min(before.logEndOffset(), before.logStartOffset() + random.nextInt(3) * 11L));

            Replica restored = restore(log, restores);

            assertThat(restored.view().logStartOffset()).isEqualTo(start);
            assertThat(restored.view().logEndOffset()).isEqualTo(restores * SIZE + before.logEndOffset() % SIZE);
            assertThat(restored.served().values()).containsAll(log.served().values());
            assertThat(restored.committed()).isEqualTo(log.committed());
            assertThat(restored.scrub()).isEmpty();
            assertThat(segmentsOf(restore(log, restores))).isEqualTo(segmentsOf(restored));
            write(restored, random.nextInt(3) * 6);
            restored.compact();
            restored.settle();
            log = restored.copy();
        }
    }

    @Example
    void openTransactionsEndAndTheirProducersAreFenced() throws IOException {
        Replica lost = new Replica(new MemoryFiles(), LogConfig.DEFAULTS);
        for (long producer : new long[] {9, COMMITTING, -1}) {
            lost.append(Replica.batchOf(producer).add(lost.nowMs, null, null), 3);
        }

        Replica restored = restore(lost, 0);

        assertThat(restored.committed()).containsExactly(1L, 2L);
        assertThat(restored.view().lastStableOffset()).isEqualTo(5);
        assertThat(restored.log.prepareEnrolled(
                        Replica.batchOf(9).add(lost.nowMs, null, null).build(), 4))
                .isInstanceOfSatisfying(
                        AppendResult.Rejected.class,
                        refusal -> assertThat(refusal.error()).isEqualTo(ErrorCode.INVALID_PRODUCER_EPOCH));
    }

    @Example
    void anEmptyLogJumpsAndEveryLostEpochEndsAfterTheJump() throws IOException {
        Replica restored = restore(new Replica(new MemoryFiles(), LogConfig.DEFAULTS), 1);

        restored.log.beginEpoch(1_000);

        assertThat(restored.view().logStartOffset()).isZero();
        assertThat(restored.view().endOfEpoch(7).endOffset()).isEqualTo(SIZE);
    }

    @Property(tries = 100)
    void aPowerLossLeavesNoLogOrAllOfIt(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        Replica lost = Replica.random(seed, 15);
        SavedLog saved = SavedLog.of(lost.log, new MemoryStore());
        LogRestore restore = new LogRestore(1, RESTORE_MS, id -> false);
        MemoryFiles whole = saved.restore(restore, lost.config, new MemoryFiles());
        MemoryFiles disk = new MemoryFiles();

        disk.crashAfter(random.nextInt(2 * whole.operations()));
        untilCrash(() -> saved.restore(restore, lost.config, disk));
        MemoryFiles left = disk.afterPowerLoss(random);
        Replica restored = new Replica(
                left.list(Replica.FOLDER).isEmpty() ? saved.restore(restore, lost.config, left) : left, lost.config);

        assertThat(restored.served()).isEqualTo(new Replica(whole, lost.config).served());
        assertThat(restored.scrub()).isEmpty();
    }

    @Example
    void oldPositionsOutliveTheRestoredRecordsOnEveryReplica() throws IOException {
        Replica leader = restore(written(new TestConfig(), 3), 1);
        Replica follower = new Replica(new MemoryFiles(), leader.config);
        follow(leader, follower);

        for (Replica replica : List.of(leader, follower)) {
            assertThat(startAt(RESTORE_MS + 6 * DAY_MS, replica)).isEqualTo(3);
            assertThat(startAt(RESTORE_MS + 8 * DAY_MS, replica)).isEqualTo(SIZE + 3);
        }
    }

    @Example
    void searchesByTimeFindOnlyRecords() throws IOException {
        Replica restored = restore(written(new TestConfig(), 3), 1);
        LogView idle = restored.view();
        LogView.Bound all = LogView.Bound.HIGH_WATERMARK;

        restored.nowMs++;
        write(restored, 1);

        assertThat(idle.offsetForTimestamp(RESTORE_MS, all)).isNull();
        assertThat(idle.offsetOfMaxTimestamp(all).offset()).isZero();
        assertThat(BatchTimes.firstFrom(idle, 3, all)).isEqualTo(BatchTimes.NONE);
        assertThat(BatchTimes.firstFrom(restored.view(), 3, all)).isEqualTo(RESTORE_MS + 1);
        assertThat(restored.view().offsetForTimestamp(RESTORE_MS, all).offset()).isEqualTo(SIZE + 3);
    }

    @Example
    void compactionReplacesRestoredRecordsWithLittleMemoryAndKeepsTheJump() throws IOException {
        Replica restored = restore(written(new TestConfig().segmentBytes(300).compactEagerly(), 9), 1);
        Map<Long, ByteBuffer> jump = restored.served().tailMap(9L);
        write(restored, 9);

        CompactionJob job = restored.log.planCompaction(true);
        job.run();
        restored.log.applyCompaction(job);
        restored.settle();

        assertThat(job.stats().keyMapBytes()).isLessThan(10_000);
        assertThat(restored.committed()).isNotEmpty().allMatch(offset -> offset > SIZE);
        assertThat(restored.copy().served()).containsAllEntriesOf(jump);
        assertThat(restored.files.list(Replica.FOLDER)).allMatch(file -> file.sizeBytes() > 0);
        assertThat(restored.scrub()).isEmpty();
    }

    @Property(tries = 300)
    void aFollowerThatLosesPowerAtTheJumpMissesNothing(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        Replica lost = written(new TestConfig(), 2);
        Replica follower = lost.copy();
        follower.settle();
        write(lost, 2);
        Replica leader = restore(lost, 1);

        follower.files.crashAfter(random.nextInt(40));
        untilCrash(() -> follow(leader, follower));
        Replica restarted = new Replica(follower.files.afterPowerLoss(random), leader.config);
        follow(leader, restarted);

        assertThat(restarted.served()).isEqualTo(leader.served());
        assertThat(restarted.scrub()).isEmpty();
    }

    @Property(tries = 40)
    void aTruncatedFollowerCopiesTheJumpAgain(@ForAll long seed) throws IOException {
        Replica leader = restore(Replica.random(seed, 12), 1);
        long end = leader.view().logEndOffset();
        write(leader, 5);
        for (long offset : new long[] {end - SIZE, end - SIZE + 1, SIZE / 2, end - 1, end}) {
            Replica follower = leader.copy();

            follower.log.truncateTo(offset);
            follow(leader, follower);

            assertThat(follower.copy().served()).isEqualTo(leader.served());
            assertThat(follower.scrub()).isEmpty();
        }
    }

    @Property(tries = 100)
    void damageAtTheJumpIsRepairedOrGivenUp(@ForAll long seed) throws IOException {
        // Given a replica that may have lost its list of segments before
        Random random = new Random(seed);
        TestConfig config = new TestConfig().segmentBytes(400);
        Replica source = restore(written(seed % 2 == 0 ? config : config.compactEagerly(), 3), 1);
        write(source, 7);
        source.settle();
        MemoryFiles disk = source.files.afterProcessDeath();
        if (random.nextBoolean()) {
            disk.delete(Replica.FOLDER.resolve(SegmentList.FILE));
        }
        Replica damaged = new Replica(disk, source.config);
        assertThat(damaged.scrub()).isEmpty();
        damaged.settle();

        // When
        Path file = damaged.segments().get(random.nextInt(3));
        if (random.nextInt(4) == 0) {
            disk.delete(file);
        } else {
            damaged.change(file, random.nextInt(damaged.sizeOf(file)), 1 << random.nextInt(8));
        }
        List<Damage> found = damaged.scrub();
        Replica alone = damaged.copy();
        damaged.repairFrom(source.view(), 10);
        alone.giveUp();

        // Then
        assertThat(found).isNotEmpty().allMatch(range -> range.to() - range.from() < 10);
        assertThat(damaged.copy().served()).isEqualTo(source.served());
        assertThat(alone.committed())
                .isEqualTo(source.committed().stream()
                        .filter(offset -> found.stream().noneMatch(range -> range.overlaps(offset, offset + 1)))
                        .toList());
        alone.compact();
        alone.settle();
        assertThat(alone.scrub()).isEmpty();
        assertThat(restore(alone, 2).committed()).isEqualTo(alone.committed());
    }

    @Example
    void aDumpShowsNoDamage() throws IOException {
        Replica restored = restore(written(new TestConfig(), 1), 1);
        List<SegmentEntry> entries = new ArrayList<>();

        for (Path file : restored.segments()) {
            new LogDump(restored.files, 1 << 20).segment(file, true, entries::add);
        }

        assertThat(entries)
                .map(entry -> ((SegmentEntry.BatchEntry) entry).baseOffset())
                .containsExactly(0L, 1L, SIZE);
    }

    private static Replica restore(Replica lost, int restores) throws IOException {
        LogRestore restore = new LogRestore(restores, RESTORE_MS, id -> id == COMMITTING);
        Replica restored = new Replica(
                SavedLog.of(lost.log, new MemoryStore()).restore(restore, lost.config, new MemoryFiles()), lost.config);
        restored.nowMs = RESTORE_MS;
        return restored;
    }

    private static Replica written(TestConfig config, int records) throws IOException {
        Replica replica = new Replica(new MemoryFiles(), config.build());
        write(replica, records);
        return replica;
    }

    private static void write(Replica replica, int records) throws IOException {
        int epoch = replica.view().lastEpoch() + 1;
        for (int i = 0; i < records; i++) {
            replica.append(BatchBuilder.create().add(replica.nowMs, new byte[] {(byte) (i % 3)}, new byte[1]), epoch);
        }
        replica.log.advanceHighWatermark(Long.MAX_VALUE);
    }

    private static void follow(Replica leader, Replica follower) throws IOException {
        long end = leader.view().logEndOffset();
        while (follower.view().logEndOffset() < end) {
            LogSlice slice = leader.view().read(follower.view().logEndOffset(), 1 << 20, true, LogView.Bound.LOG_END);
            assertThat(follower.log.prepare(slice.copy(), AppendOrigin.REPLICATION, -1))
                    .isInstanceOf(AppendResult.Appended.class);
            slice.release();
            follower.log.write();
        }
    }

    private static long startAt(long nowMs, Replica replica) throws IOException {
        replica.nowMs = nowMs;
        replica.settle();
        return replica.copy().view().logStartOffset();
    }

    private static Map<Path, ByteBuffer> segmentsOf(Replica replica) {
        return replica.segments().stream().collect(Collectors.toMap(file -> file, replica.files::readWhole));
    }

    private static void untilCrash(ThrowingCallable work) {
        assertThat(catchThrowable(work))
                .satisfiesAnyOf(
                        none -> assertThat(none).isNull(),
                        crash -> assertThat(crash).isInstanceOf(MemoryFiles.Crash.class));
    }
}
