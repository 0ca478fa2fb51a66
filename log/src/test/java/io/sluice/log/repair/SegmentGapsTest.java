/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.AppendOrigin;
import io.sluice.log.LogConfig;
import io.sluice.log.LogModel;
import io.sluice.log.OffsetJumps;
import io.sluice.log.TestConfig;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.segment.SegmentList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovery tells a segment that a power loss has taken from a gap that belongs to the log. A segment has two batches. */
class SegmentGapsTest {
    private static final LogConfig COMPACTED =
            new TestConfig().segmentBytes(150).compactEagerly().build();

    @Test
    void aLogThatWasNeverFlushedLosesOnlyItsEnd() throws IOException {
        Replica replica = new Replica(
                new MemoryFiles(), new TestConfig().segmentBytes(150).build());

        append(replica, 0, 1, 2, 3, 4, 5);

        assertLosesOnlyItsEnd(replica, 0);
    }

    @Test
    void aCompactedLogLosesOnlyItsEnd() throws IOException {
        Replica replica = flushed(0, 1, 2);

        append(replica, 3, 4, 5, 6, 7, 8);

        assertLosesOnlyItsEnd(replica, 3);
    }

    @Test
    void aFollowerCopiesGapsWithoutWaitingForTheDisk() throws IOException {
        Replica replica = flushed(0);
        int forces = replica.files.forces();

        append(replica, 10, 20, 30, 40, 50, 60);

        assertThat(replica.files.forces()).isEqualTo(forces);
        assertLosesOnlyItsEnd(replica, 1);
    }

    @Test
    void theFirstSegmentDoesNotWaitForTheDisk() throws IOException {
        Replica replica = new Replica(new MemoryFiles(), COMPACTED);

        append(replica, 0, 1);

        assertThat(replica.files.forces()).isZero();
    }

    @Test
    void aJumpIsNoLoss() throws IOException {
        Replica replica = flushed(0);

        append(replica, 1, 2, OffsetJumps.SIZE, OffsetJumps.SIZE + 1, OffsetJumps.SIZE + 2);

        assertLosesOnlyItsEnd(replica, 4);
    }

    @Test
    void aTruncationIntoAGapIsNoLoss() throws IOException {
        Replica replica = flushed(0);
        append(replica, 1, 2, 10);
        replica.log.truncateTo(5);

        appendRecord(replica, 5, 5, 100);
        append(replica, 6, 7, 8);

        assertLosesOnlyItsEnd(replica, 3);
    }

    @Test
    void aCompactionOfUnlistedSegmentsIsNoLoss() throws IOException {
        Replica replica = flushed(0);
        int[] keys = {0, 1, 2, 9, 4, 9, 6, 9, 8};
        for (int offset = 1; offset < keys.length; offset++) {
            appendRecord(replica, offset, keys[offset], 1);
        }

        replica.compact();

        assertThat(replica.copy().served()).containsOnlyKeys(0L, 1L, 2L, 4L, 6L, 7L, 8L);
    }

    @Test
    void aLogThatHasStartedOverDoesNotSkipItsFirstSegment() throws IOException {
        Replica replica = flushed(0, 1, 2);
        replica.log.restartAt(10, 1);

        append(replica, 10, 11, 12, 13, 14);

        assertLosesOnlyItsEnd(replica, 0);
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "0, 3000000000", "7, 10"})
    void aGapBeforeTheFirstBatchDoesNotMoveTheLogStart(long start, long first) throws IOException {
        Replica replica = new Replica(new MemoryFiles(), COMPACTED);
        if (start > 0) {
            replica.log.restartAt(start, -1);
        }

        append(replica, first, first + 1, first + 2);

        Random random = new Random(1);
        for (int loss = 0; loss < 100; loss++) {
            Replica after = new Replica(replica.files.afterPowerLoss(random), COMPACTED);
            assertThat(after.view().logStartOffset()).isEqualTo(start);
        }
        assertLosesOnlyItsEnd(replica, 0);
        replica.log.close();
        Replica reopened = new Replica(replica.files, COMPACTED);
        assertThat(reopened.view().logStartOffset()).isEqualTo(start);
        assertThat(reopened.served()).containsOnlyKeys(first, first + 1, first + 2);
    }

    @Test
    void aLogThatIsNotCompactedStartsWithItsFirstSegment() throws IOException {
        Replica replica = flushed(10, 11);

        Replica after = new Replica(
                replica.files.afterProcessDeath(),
                new TestConfig().segmentBytes(150).build());

        assertThat(after.view().logStartOffset()).isEqualTo(10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyTheListTellsALostFirstSegmentFromAGap(boolean hasList) throws IOException {
        Replica replica = flushed(10, 11, 12, 13);
        MemoryFiles files = replica.files.afterProcessDeath();
        files.delete(replica.segments().get(0));
        if (!hasList) {
            files.delete(Replica.FOLDER.resolve(SegmentList.FILE));
        }

        Replica after = new Replica(files, COMPACTED);

        assertThat(after.view().logStartOffset()).isZero();
        assertThat(after.view().damage()).hasSize(hasList ? 1 : 0);
        assertThat(after.served()).containsOnlyKeys(12L, 13L);
    }

    @Test
    void theUnforcedListOfAShutdownIsNotReliedOn() throws IOException {
        Replica closed = flushed(0);
        closed.log.close();
        Replica replica = new Replica(closed.files, COMPACTED);

        append(replica, 1, 2, 3, 4, 5);

        assertLosesOnlyItsEnd(replica, 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKilledFollowerOfAnEarlierBuildKeepsItsGapsAndIsProtected(boolean hasList) throws IOException {
        MemoryFiles files = stored("list-version-2.zip");
        if (!hasList) {
            files.delete(Replica.FOLDER.resolve(SegmentList.FILE));
        }
        Replica replica = new Replica(files, COMPACTED);

        append(replica, 51, 52, 53, 54, 55);

        assertThat(replica.served()).containsKeys(0L, 10L, 20L, 30L, 40L, 50L);
        assertLosesOnlyItsEnd(replica, 6);
    }

    /** The folder of a follower that has copied the offsets 0, 10 and so on to 50, listed the first, and was killed. */
    @Test
    void aStoredLogEndsBeforeItsLostSegment() throws IOException {
        Replica whole = new Replica(stored("list-version-3.zip"), COMPACTED);
        assertThat(whole.served()).containsOnlyKeys(0L, 10L, 20L, 30L, 40L, 50L);
        MemoryFiles files = stored("list-version-3.zip");
        files.delete(whole.segments().get(1));

        Replica replica = new Replica(files, COMPACTED);

        assertThat(replica.served()).containsOnlyKeys(0L, 10L);
        assertThat(replica.log.mayHaveLostEnd()).isTrue();
    }

    /** The folder of a follower that has copied the offsets 0 and 1 in two epochs, listed the first, and was killed. */
    @Test
    void aStoredExactHistoryRulesOutAGap() throws IOException {
        Replica whole = new Replica(stored("exact-epochs.zip"), COMPACTED);
        assertThat(whole.served()).containsOnlyKeys(0L, 1L);
        Path segment = whole.segments().get(0);
        whole.change(segment, whole.sizeOf(segment) / 2 + Long.BYTES - 1, 1 ^ 3);

        Replica replica = whole.copy();

        assertThat(replica.served()).containsOnlyKeys(0L);
        assertThat(replica.log.mayHaveLostEnd()).isTrue();
    }

    /** A kill loses nothing, and a power loss leaves a prefix with at least the forced batches. */
    private static void assertLosesOnlyItsEnd(Replica replica, int forced) throws IOException {
        List<Long> written = List.copyOf(replica.served().keySet());
        assertThat(replica.copy().served().keySet()).containsExactlyElementsOf(written);
        Random random = new Random(1);
        for (int loss = 0; loss < 100; loss++) {
            Replica after = new Replica(replica.files.afterPowerLoss(random), replica.config);
            List<Long> left = List.copyOf(after.served().keySet());
            assertThat(left).hasSizeGreaterThanOrEqualTo(forced).isEqualTo(written.subList(0, left.size()));
            assertThat(written.subList(left.size(), written.size()))
                    .allMatch(lost -> lost >= after.view().logEndOffset());
        }
    }

    private static MemoryFiles stored(String name) throws IOException {
        MemoryFiles files = new MemoryFiles();
        try (ZipInputStream zip = new ZipInputStream(SegmentGapsTest.class.getResourceAsStream("/stored/" + name))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.create(Replica.FOLDER.resolve(entry.getName())).append(ByteBuffer.wrap(zip.readAllBytes()));
            }
        }
        return files.afterProcessDeath();
    }

    private static Replica flushed(long... offsets) throws IOException {
        Replica replica = new Replica(new MemoryFiles(), COMPACTED);
        append(replica, offsets);
        replica.settle();
        return replica;
    }

    private static void append(Replica replica, long... offsets) throws IOException {
        for (long offset : offsets) {
            appendRecord(replica, offset, (int) offset, 1);
        }
    }

    private static void appendRecord(Replica replica, long offset, int key, int valueBytes) throws IOException {
        ByteBuffer batch = BatchBuilder.create()
                .add(LogModel.NOW_MS, new byte[] {(byte) key}, new byte[valueBytes])
                .build();
        BatchHeader.stampPlace(batch, 0, offset, 1);
        replica.log.prepare(batch, AppendOrigin.REPLICATION, -1);
        replica.log.write();
        assertThat(replica.log.view().logEndOffset()).isEqualTo(offset + 1);
    }
}
