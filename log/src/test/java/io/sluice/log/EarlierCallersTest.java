/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.append.ControlBatch;
import io.sluice.log.append.Preparation;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.Compression;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.dump.SegmentEntry;
import io.sluice.log.epoch.LeaderEpochHistory;
import io.sluice.log.file.NioLogFiles;
import io.sluice.log.producer.ProducerState;
import io.sluice.log.producer.ProducerStates;
import io.sluice.log.producer.Verdict;
import io.sluice.log.recovery.LogFolder;
import io.sluice.log.recovery.Recovery;
import io.sluice.log.segment.EmptySlice;
import io.sluice.log.segment.Segment;
import io.sluice.log.segment.SegmentBuilder;
import io.sluice.log.segment.SegmentSet;
import io.sluice.log.segment.SegmentedView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Overloads of internal classes that earlier versions had. They stay, and no new ones are added. */
class EarlierCallersTest {
    private static final short EPOCH = 0;

    private final LogContext context = LogContext.of(new NioLogFiles(), () -> Instant.ofEpochMilli(1000));

    @TempDir
    Path folder;

    private static ByteBuffer batch(long offset) {
        return BatchBuilder.create()
                .baseOffset(offset)
                .producer(7, EPOCH, (int) offset)
                .add(1000, null, new byte[1])
                .build();
    }

    private Segment segmentOfTwoBatches() throws IOException {
        SegmentBuilder builder = SegmentBuilder.create(context.files(), context.openSegments(), folder, 0, "", 4096);
        builder.append(batch(0));
        builder.append(batch(1));
        return builder.finish(2);
    }

    @Test
    void limitsTakeAFixedExpiration() {
        LogLimits limits = new LogLimits(1, 2, 3L, 4, 5L, 6L);

        assertThat(limits.producerIdExpirationMs().getAsLong()).isEqualTo(3);
        assertThat(limits).isEqualTo(new LogLimits(1, 2, limits.producerIdExpirationMs(), 4, 5L, 6L));
    }

    @Test
    void anEmptySliceIsCopiedWithoutACheckedException() {
        assertThat(new EmptySlice(5).copy().remaining()).isZero();
    }

    @Test
    void onlyAMarkerHasACoordinatorEpoch() {
        ByteBuffer marker = new EndMarker(7, EPOCH, true, 42).toBatch(1000);

        assertThat(ControlBatch.coordinatorEpoch(marker, 0)).isEqualTo(42);
        assertThat(ControlBatch.coordinatorEpoch(batch(0), 0)).isEqualTo(-1);
    }

    @Test
    void aPreparationGivesOffsets() throws IOException {
        Preparation preparation = new Preparation(context.decompressors(), new ProducerStates(), context.clock());
        preparation.rewind(5, Segment.create(context.files(), context.openSegments(), folder, 5));

        AppendResult result = preparation.prepare(batch(0), AppendOrigin.CLIENT, 1, LogConfig.DEFAULTS, 2);

        assertThat(result).isEqualTo(new AppendResult.Appended(5, 5, -1, 2));
    }

    @Test
    void anEntryNeedsNoMarker() {
        assertThat(new SegmentEntry.BatchEntry(
                        1,
                        2,
                        3,
                        4,
                        5,
                        Compression.NONE,
                        6,
                        7,
                        EPOCH,
                        8,
                        true,
                        false,
                        true,
                        9,
                        10,
                        11,
                        12,
                        List.of(),
                        "fault"))
                .isEqualTo(new SegmentEntry.BatchEntry(
                        1,
                        2,
                        3,
                        4,
                        5,
                        Compression.NONE,
                        6,
                        7,
                        EPOCH,
                        8,
                        true,
                        false,
                        null,
                        true,
                        9,
                        10,
                        11,
                        12,
                        List.of(),
                        "fault"));
    }

    @Test
    void aProducerStateNeedsNoMarkerOffset() {
        assertThat(new ProducerState(EPOCH, 1, 2, 3, List.of()))
                .isEqualTo(new ProducerState(EPOCH, 1, 2, -1, 3, List.of()));
    }

    @Test
    void batchesThatAreGivenByTheirNumbersOpenTransactions() {
        ProducerStates states = new ProducerStates();
        states.prepared(6, EPOCH, 0, 9, 9, -1, false, 1000);
        assertThat(states.oldestTransactionFirstOffset()).isEqualTo(-1);

        states.prepared(8, EPOCH, 0, 2, 12, -1, true, 1000);
        states.prepared(7, EPOCH, 0, 0, 13, -1, true, 1000);

        assertThat(states.oldestTransactionFirstOffset()).isEqualTo(10);
        assertThat(states.check(8, EPOCH, 0, 2)).isEqualTo(new Verdict.Duplicate(10, 12, -1));
    }

    @Test
    void producersAreReadFromABuiltSegment() throws IOException {
        List<Segment> segments = List.of(segmentOfTwoBatches());

        ProducerStates states = Recovery.producersOf(context, new LogFolder(context.files(), folder), segments, 2);

        assertThat(states.get(7).nextSequence()).isEqualTo(2);
    }

    @Test
    void aViewHasTheLastStableOffsetThatItIsGiven() throws IOException {
        SegmentSet segments =
                new SegmentSet(context.files(), context.openSegments(), folder, List.of(segmentOfTwoBatches()), 0);

        LogView view = new SegmentedView(segments, 0, 2, 1, 2, 0, LeaderEpochHistory.EMPTY, 1024);

        assertThat(view.lastStableOffset()).isEqualTo(1);
        assertThat(view.highWatermark()).isEqualTo(2);
        assertThat(view.abortedTransactions(0, 2)).isEmpty();
    }

    @Test
    void filesHaveTheTimesOfTheFileSystemByDefault() throws IOException {
        Path file = folder.resolve("file");
        context.files().writeAtomically(file, ByteBuffer.allocate(1), false);

        context.files().setLastWritten(file, 5000);

        assertThat(context.files().lastWrittenMs(file)).isEqualTo(5000);
    }
}
