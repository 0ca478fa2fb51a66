/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.AppendOrigin;
import io.sluice.log.BatchTimes;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogView;
import io.sluice.log.NotCachedException;
import io.sluice.log.OffsetOutOfRangeException;
import io.sluice.log.TestConfig;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.file.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A tiered log answers as it did before its segments were evicted. */
class TieredViewTest {
    private static final LogView.Bound ALL = LogView.Bound.HIGH_WATERMARK;

    @Property(tries = 15)
    void evictionChangesNoAnswer(@ForAll long seed) throws IOException {
        // Given transactions that span segments, and timestamps out of order
        Random random = new Random(seed);
        TieredRig rig = new TieredRig(new TestConfig(), 4_000);
        int[] sequences = new int[3];
        for (int i = 0; i < 200; i++) {
            int producer = random.nextInt(3);
            if (sequences[producer] > 0 && random.nextInt(6) == 0) {
                rig.log.prepareMarker(new EndMarker(producer, (short) 0, random.nextBoolean(), 1), 1, 1);
                rig.log.write();
            } else {
                rig.append(BatchBuilder.create()
                        .add(TieredRig.START_MS - random.nextInt(500), null, new byte[random.nextInt(100)])
                        .producer(producer, (short) 0, sequences[producer]++)
                        .transactional());
            }
        }
        rig.append(1);
        rig.upload();
        rig.log.deleteRecordsBefore(random.nextInt(5));
        List<Object> before = answers(rig);

        // When
        rig.tiered.evictBefore(random.nextInt(300));

        // Then
        assertThat(answers(rig)).isEqualTo(before);
    }

    private static List<Object> answers(TieredRig rig) throws IOException {
        List<Object> answers =
                new ArrayList<>(List.of(rig.readCommitted(), rig.log.view().logStartOffset()));
        for (int ageMs = -1; ageMs < 520; ageMs += 7) {
            long timeMs = TieredRig.START_MS - ageMs;
            answers.add(rig.ask(view -> view.offsetForTimestamp(timeMs, LogView.Bound.LAST_STABLE_OFFSET)));
        }
        answers.add(rig.ask(view -> view.offsetOfMaxTimestamp(ALL)));
        answers.add(rig.ask(view -> view.abortedTransactions(5, view.lastStableOffset())));
        return answers;
    }

    @Test
    void readsCrossTheGapsOfAnEarlierCompaction() throws IOException {
        TieredRig rig = new TieredRig();
        List<Long> offsets = new ArrayList<>();
        for (long offset = 0; offsets.size() < 60; offset += 1 + offset % 3 + offsets.size() % 4) {
            ByteBuffer batch = BatchBuilder.create()
                    .add(TieredRig.START_MS, null, new byte[60])
                    .build();
            BatchHeader.stampPlace(batch, 0, offset, 1);
            rig.log.prepare(batch, AppendOrigin.REPLICATION, -1);
            rig.log.write();
            offsets.add(offset);
        }
        rig.log.advanceHighWatermark(Long.MAX_VALUE);

        rig.uploadAndEvict();

        assertThat(rig.log.view().localStartOffset()).isPositive();
        assertThat(rig.readCommitted()).isEqualTo(offsets);
    }

    /** The bytes are of the offset, the epoch and the value. */
    @ParameterizedTest
    @ValueSource(ints = {7, 15, 100})
    void aChunkThatChangesInTheCacheIsDownloadedAgain(int at) throws IOException {
        TieredRig rig = new TieredRig();
        rig.append(40);
        rig.uploadAndEvict();
        ByteBuffer written = rig.batchesAt(0).get(0).bytes();
        Path chunk = Path.of("/data/cache/1.chunk");
        ByteBuffer bytes = rig.files.readWhole(chunk);
        LogFile file = rig.files.open(chunk);
        file.truncate(0);
        file.append(bytes.put(at, (byte) (bytes.get(at) ^ 1)));
        rig.nowMs += 10_000;

        Batch received = rig.batchesAt(0).get(0);

        assertThat(received.bytes()).isEqualTo(written);
    }

    @Test
    void aLookUpByTimeNeedsFourRequestsAndAStartNone() throws IOException {
        TieredRig rig = new TieredRig();
        rig.append(400);
        rig.uploadAndEvict();
        rig.log.close();
        long before = rig.store.requests();

        rig.open(rig.files);
        long atStart = rig.store.requests();
        LogView.TimestampedOffset found = rig.ask(view -> view.offsetForTimestamp(TieredRig.START_MS + 200, ALL));

        assertThat(found.offset()).isEqualTo(200);
        assertThat(atStart).isEqualTo(before);
        assertThat(rig.store.requests() - atStart).isEqualTo(4);
    }

    @Test
    void aViewFromBeforeAnEvictionSaysTryAgainAndNotOutOfRange() throws IOException {
        TieredRig rig = new TieredRig();
        rig.append(40);
        LogView old = rig.log.view();

        rig.uploadAndEvict();

        assertThatThrownBy(() -> old.read(0, 100, true, ALL)).isInstanceOf(NotCachedException.class);
        assertThatThrownBy(() -> old.offsetForTimestamp(0, ALL)).isInstanceOf(NotCachedException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "batch", "trailer", "short", "other"})
    void aBadObjectIsAnErrorThatNamesIt(String fault) throws IOException {
        TieredRig rig = new TieredRig();
        rig.append(40);
        rig.uploadAndEvict();
        String key = rig.keyOfSegment(0);
        ByteBuffer good = rig.store
                .get(fault.equals("other") ? rig.keyOfSegment(1) : key, 0)
                .bytes();
        ByteBuffer bad = ByteBuffer.allocate(good.remaining()).put(good).flip();
        switch (fault) {
            case "batch" -> bad.put(7, (byte) 9);
            case "trailer" -> bad.put(bad.limit() - 2, (byte) 9);
            case "short" -> bad.limit(100);
            default -> {}
        }
        rig.store.put(key, ObjectStore.Content.of(bad));
        if (fault.equals("missing")) {
            rig.store.delete(key);
        }

        assertThatThrownBy(() -> rig.batchesAt(0))
                .isInstanceOf(LogCorruptException.class)
                .hasMessageContaining(key);
        assertThat(rig.batchesAt(15)).isNotEmpty();
    }

    @Test
    void anObjectThatIsPutBackCanBeReadAgain() throws IOException {
        TieredRig rig = new TieredRig();
        rig.append(40);
        rig.uploadAndEvict();
        String key = rig.keyOfSegment(0);
        ByteBuffer good = rig.store.get(key, 0).bytes();
        rig.store.delete(key);
        assertThatThrownBy(() -> rig.batchesAt(0)).isInstanceOf(LogCorruptException.class);

        rig.store.put(key, ObjectStore.Content.of(good));
        rig.nowMs += 60_000;

        assertThat(rig.readCommitted()).hasSize(40);
    }

    @Test
    void anObjectThatAnotherLeaderDeletedIsOutOfRange() throws IOException {
        // Given a reader that knows the manifest
        TieredRig rig = new TieredRig();
        rig.append(40);
        rig.uploadAndEvict();
        rig.batchesAt(25);
        String key = rig.keyOfSegment(0);

        // When
        PartitionObjects.Stored stored = rig.objects().load();
        rig.objects()
                .replace(
                        stored,
                        stored.manifest()
                                .startingAt(stored.manifest().entries().get(0).endOffset()));
        rig.store.delete(key);

        // Then
        assertThatThrownBy(() -> rig.batchesAt(0)).isInstanceOf(OffsetOutOfRangeException.class);
    }

    @Test
    void aSegmentThatWasCompletedInTheMiddleOfAWriteCanBeEvicted() throws IOException {
        TieredRig rig = new TieredRig();
        for (int i = 0; i < 15; i++) {
            rig.log.prepareEnrolled(
                    BatchBuilder.create()
                            .add(TieredRig.START_MS, null, new byte[60])
                            .build(),
                    1);
        }
        rig.append(1);

        rig.uploadAndEvict();

        assertThat(rig.log.view().localStartOffset())
                .isPositive()
                .isEqualTo(rig.tiered.mark().endOffset());
    }

    @Test
    void theAgeOfARecordIsEstimatedWithoutItsChunk() throws IOException {
        TieredRig rig = new TieredRig();
        rig.append(100);
        rig.uploadAndEvict();

        long timeMs = rig.ask(view -> BatchTimes.firstFrom(view, 50, ALL));

        assertThat(timeMs - TieredRig.START_MS).isBetween(48L, 52L);
        assertThat(rig.tier.chunks().bytes()).isZero();
    }

    @Test
    void aCrashAtAnyStepOfAnEvictionLosesNoRecordAndNoProducer() throws IOException {
        int crashes = 0;
        for (boolean done = false; !done; crashes++) {
            TieredRig rig = new TieredRig();
            rig.append(BatchBuilder.create()
                    .add(TieredRig.START_MS, null, new byte[1])
                    .producer(7, (short) 0, 0));
            rig.append(39);
            rig.tiered.roll();
            rig.log.force();
            rig.upload();
            rig.files.crashAfter(crashes);
            try {
                rig.tiered.evictBefore(Long.MAX_VALUE);
                done = true;
            } catch (MemoryFiles.Crash crash) {
                assertThat(crashes).isLessThan(100);
            }

            rig.open(rig.files.afterPowerLoss(new Random(crashes)));
            rig.log.advanceHighWatermark(Long.MAX_VALUE);

            assertThat(rig.readCommitted()).as("after %d steps", crashes).hasSize(40);
            assertThat(rig.log.producers()).as("after %d steps", crashes).containsKey(7L);
            assertThat(rig.log.view().epochAt(0)).isEqualTo(1);
        }
        assertThat(crashes).isGreaterThan(10);
    }

    @Test
    void deletedRecordsAreOutOfRangeWhileTheStoreStillHasThem() throws IOException {
        TieredRig rig = new TieredRig();
        rig.append(40);
        rig.uploadAndEvict();

        rig.log.deleteRecordsBefore(5);

        assertThatThrownBy(() -> rig.batchesAt(4)).isInstanceOf(OffsetOutOfRangeException.class);
    }

    @Test
    void aMissingManifestIsAnErrorAndNotOutOfRange() throws IOException {
        TieredRig rig = new TieredRig();
        rig.append(40);
        rig.uploadAndEvict();

        rig.store.delete(rig.objects().manifestKey());

        assertThatThrownBy(() -> rig.batchesAt(0))
                .isInstanceOf(LogCorruptException.class)
                .hasMessageContaining("is missing in the store");
    }
}
