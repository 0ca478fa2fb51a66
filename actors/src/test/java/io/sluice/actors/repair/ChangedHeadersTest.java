/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.tier.simulation.SimulatedDisk;
import io.sluice.log.AppendOrigin;
import io.sluice.log.Damage;
import io.sluice.log.LogConfig;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.epoch.LeaderEpochHistory;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.repair.SegmentCheck;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.LogLimits;
import io.sluice.log.segment.SegmentFiles;
import io.sluice.log.segment.SegmentList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No CRC covers the offset and the epoch of a batch. A replica must not pass on changed ones. */
class ChangedHeadersTest {
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.EPOCH);
    private static final Path SEGMENT = Path.of(SegmentFiles.log(0));

    private final SimulatedDisk disk = new SimulatedDisk(CLOCK);
    private PartitionLog log;

    /** Without a close before, this is the start after a kill. */
    @BeforeEach
    void open() throws IOException {
        log = PartitionLog.open(
                LogContext.of(disk, CLOCK, task -> {}, LogLimits.DEFAULTS), Path.of("log"), LogConfig.DEFAULTS);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 9, 11})
    void aBatchThatHasMovedWithinAGapIsNotSent(long to) throws IOException {
        copy(1, 0, 10, 20);

        change(1, to, 1);

        assertThatThrownBy(() -> fetch(1)).isInstanceOf(LogCorruptException.class);
    }

    @Test
    void aMoveBetweenTwoPiecesOfARepairIsFound() throws IOException {
        copy(1, 0, 10, 20);
        long next = log.view().readVerified(0, 21, 1).endOffset();

        change(1, 11, 1);

        assertThatThrownBy(() -> log.view().readVerified(next, 21, 1)).isInstanceOf(LogCorruptException.class);
    }

    @Test
    void laterFetchesReadOnlyTheirOwnPartOfTheSegment() throws IOException {
        copy(1, LongStream.range(0, 900).map(i -> 10 * i).toArray());
        fetch(0);

        change(450, 4_501, 1);

        assertThat(fetch(11)).isPositive();
        assertThat(fetch(8_900)).isPositive();
        assertThatThrownBy(() -> fetch(4_491)).isInstanceOf(LogCorruptException.class);
    }

    @Test
    void otherBatchesAfterATruncationAreNoDamage() throws IOException {
        copy(1, LongStream.range(0, 300).map(i -> 10 * i).toArray());
        fetch(0);

        log.truncateTo(1);
        copy(1, LongStream.range(1, 300).map(i -> 7 * i).toArray());

        assertThat(fetch(1)).isPositive();
    }

    @Test
    void theTailAfterTheLastGapNeedsNoCheck() throws IOException {
        copy(1, 0, 10, 11);

        assertThat(log.view().mayHaveGaps(9)).isTrue();
        assertThat(log.view().mayHaveGaps(10)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "2, 2"})
    void aSegmentWithoutAFingerprintPassesNoChangeOn(long offset, int epoch) throws IOException {
        copy(1, 0, 1, 2);
        copy(2, 3, 4);
        log.close();
        disk.lose(Path.of(SegmentList.FILE));
        open();

        change(2, offset, epoch);

        assertThatThrownBy(() -> fetch(2)).isInstanceOf(LogCorruptException.class);
        assertThatThrownBy(() -> new RepairRules().read(log.view(), 2, 3, 1)).isInstanceOf(LogCorruptException.class);
    }

    @ParameterizedTest
    @CsvSource({"2, 4", "2, 2", "2, 1", "3, 3"})
    void aChangedLastBatchIsDroppedAfterAKill(long offset, int epoch) throws IOException {
        copy(1, 0, 1);
        copy(3, 2);
        change(2, offset, epoch);

        open();

        assertThat(log.view().logEndOffset()).isEqualTo(2);
        assertThat(log.mayHaveLostEnd()).isTrue();
    }

    @Test
    void anEpochThatFitsBetweenItsNeighboursIsDamageAfterAKill() throws IOException {
        copy(1, 0, 1);
        copy(3, 2);
        change(1, 1, 3);

        open();

        assertThat(log.view().damage()).extracting(Damage::from).containsExactly(1L);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 5})
    void aNewEpochAndARealGapSurviveAKill(long offset) throws IOException {
        copy(1, 0);
        copy(3, offset);

        open();

        assertThat(log.view().logEndOffset()).isEqualTo(offset + 1);
        assertThat(log.mayHaveLostEnd()).isFalse();
    }

    @Test
    void aForcedBatchOfANewEpochSurvivesAPowerLoss() throws IOException {
        for (int epoch = 0; epoch < 20; epoch++) {
            copy(epoch, epoch);
            log.force();

            disk.losePower(new SplittableRandom(epoch));
            open();

            assertThat(log.view().logEndOffset()).isEqualTo(epoch + 1);
        }
    }

    /** Earlier builds leave the flag 0, and their followers store an epoch after its first batch. */
    @ParameterizedTest
    @CsvSource({"0, 2", "1, 1"})
    void onlyAHistoryWithTheFlagOverrulesABatch(short flag, long end) throws IOException {
        copy(1, 0);
        copy(3, 1);
        ByteBuffer history = LeaderEpochHistory.EMPTY.assign(1, 0).encode().putShort(6, flag);
        disk.writeAtomically(Path.of("leader-epochs"), history, true);

        open();

        assertThat(log.view().logEndOffset()).isEqualTo(end);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void anIntactLastBatchSurvivesRaisedOffsetsBeforeIt(int intact) throws IOException {
        copy(1, LongStream.rangeClosed(0, intact).toArray());
        for (int batch = 0; batch < intact; batch++) {
            change(batch, (1 << 24) >> (4 * batch), 1);
        }

        open();

        assertThat(log.view().logEndOffset()).isEqualTo(intact + 1);
        assertThat(log.view().damage()).extracting(Damage::to).containsExactly((long) intact);
    }

    @Test
    void aRaisedOffsetIsNotBelievedInTheLifeAfterATornHistory() throws IOException {
        copy(1, 0);
        disk.damage(Path.of("leader-epochs"), new byte[5]);
        open();
        copy(1, 1);
        change(1, 3, 1);

        open();

        assertThat(log.view().logEndOffset()).isOne();
        assertThat(log.mayHaveLostEnd()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void aRaisedEpochIsFoundAfterACleanStopAndAPowerLoss(int seed) throws IOException {
        copy(1, 0, 1);
        log.close();
        disk.losePower(new SplittableRandom(seed));
        change(1, 1, 9);
        open();

        SegmentCheck check = log.planCheck(0);
        check.run(bytes -> {});
        log.recordCheck(check);

        assertThat(log.view().damage()).extracting(Damage::from).containsExactly(1L);
    }

    @Test
    void bytesBeyondTheEndAreCutOffIfTheLastListedBatchIsDamagedToo() throws IOException {
        copy(1, 0);
        log.close();
        int listedBytes = disk.readWhole(SEGMENT).remaining();
        open();
        copy(1, 1);
        change(0, 0, 9);
        change(1, 1, 9);

        open();

        assertThat(log.view().logEndOffset()).isOne();
        assertThat(log.mayHaveLostEnd()).isTrue();
        assertThat(disk.readWhole(SEGMENT).remaining()).isEqualTo(listedBytes);
    }

    private void copy(int epoch, long... offsets) throws IOException {
        for (long offset : offsets) {
            ByteBuffer batch =
                    BatchBuilder.create().add(0, null, new byte[1_000]).build();
            BatchHeader.stampPlace(batch, 0, offset, epoch);
            log.prepare(batch, AppendOrigin.REPLICATION, -1);
        }
        log.write();
    }

    private void change(int batch, long offset, int epoch) throws IOException {
        ByteBuffer stored = disk.readWhole(SEGMENT);
        ByteBuffer bytes = ByteBuffer.allocate(stored.remaining());
        bytes.put(stored).flip();
        BatchHeader.stampPlace(bytes, Batch.in(bytes).get(batch).at(), offset, epoch);
        disk.damage(SEGMENT, bytes.array());
    }

    private int fetch(long offset) throws IOException {
        LogView view = log.view();
        LogSlice slice = view.read(offset, 2_500, true, LogView.Bound.LOG_END);
        try {
            return FetchCheck.bytesToSend(view, offset, view.lastEpoch(), slice);
        } finally {
            slice.release();
        }
    }
}
