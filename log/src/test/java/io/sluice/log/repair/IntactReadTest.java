/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.Damage;
import io.sluice.log.DamagedRangeException;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.TestConfig;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.compaction.MemoryFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** What clients get of old records whose bytes have changed. */
class IntactReadTest {
    private static final int LATER_MS = 10_000;
    private static final LogView.Bound ALL = LogView.Bound.LOG_END;

    /** Half of the logs are compacted, so that a batch can move within a gap. */
    @Property(tries = 500)
    void aChangedBitReachesNoClientAndCostsOnlyWhatACheckMarks(
            @ForAll @IntRange(max = 40) int seed,
            @ForAll @IntRange(max = 10_000) int place,
            @ForAll @IntRange(max = 7) int bit,
            @ForAll boolean inOffset)
            throws IOException {
        Replica replica = Replica.random(seed, 30);
        NavigableMap<Long, ByteBuffer> written = replica.served();
        Path file = replica.segments().get(place % replica.segments().size());
        List<Batch> batches = Batch.in(replica.files.readWhole(file));
        Batch batch = batches.get(place / 7 % batches.size());
        int at = inOffset ? Long.BYTES - 1 : place % batch.sizeInBytes();
        replica.change(file, batch.at() + at, 1 << (inOffset ? bit % 2 : bit));
        replica.nowMs += LATER_MS;

        NavigableMap<Long, ByteBuffer> received = readAll(replica, seed % 4 < 2);

        List<Damage> damage = replica.view().damage();
        assertThat(damage).isNotEmpty();
        assertThat(written).containsAllEntriesOf(received);
        written.keySet().removeIf(offset -> damage.stream().anyMatch(range -> range.overlaps(offset, offset + 1)));
        assertThat(received).containsAllEntriesOf(written);
    }

    @Example
    void theBatchesBeforeTheDamageAreServedAtOnce() throws IOException {
        Replica replica = new Replica(new MemoryFiles(), new TestConfig().build());
        for (int i = 0; i < 3; i++) {
            replica.append(BatchBuilder.create().add(replica.nowMs, null, new byte[200_000]), 1);
        }
        Path file = replica.segments().get(0);
        replica.nowMs += LATER_MS;
        replica.view().load(0, 1 << 20, ALL);
        replica.change(file, replica.sizeOf(file) - 100, 1);
        replica.nowMs += LATER_MS;
        LogView view = replica.view();

        view.load(0, 1 << 20, ALL);

        assertThat(view.isCached(2, 1 << 20)).isTrue();
        assertThat(batchesAt(view, 0, 1 << 20)).extracting(Batch::baseOffset).containsExactly(0L, 1L);
        assertThatThrownBy(() -> batchesAt(view, 2, 1 << 20))
                .hasMessageContaining("wrong CRC")
                .isInstanceOfSatisfying(
                        LogCorruptException.class,
                        damage -> assertThat(damage.offset()).isEqualTo(2));
    }

    @Example
    void aViewFromBeforeATruncationRaisesNoFalseAlarm() throws IOException {
        Replica replica = new Replica(new MemoryFiles(), new TestConfig().build());
        replica.append(BatchBuilder.create().add(replica.nowMs, null, new byte[10]), 1);
        replica.append(BatchBuilder.create().add(replica.nowMs, null, new byte[10]), 1);
        LogView before = replica.log.view();
        replica.log.truncateTo(1);
        replica.append(BatchBuilder.create().add(replica.nowMs, null, new byte[20]), 2);
        replica.nowMs += LATER_MS;

        before.load(0, 1 << 20, ALL);

        assertThat(batchesAt(replica.view(), 1, 1 << 20))
                .extracting(Batch::leaderEpoch)
                .containsExactly(2);
    }

    /** Reads as a client does, whose replica checks the segment that a failed read names. */
    private static NavigableMap<Long, ByteBuffer> readAll(Replica replica, boolean loads) throws IOException {
        NavigableMap<Long, ByteBuffer> all = new TreeMap<>();
        for (long next = 0; next < replica.view().logEndOffset(); ) {
            LogView view = replica.view();
            try {
                if (loads) {
                    view.load(next, 250, ALL);
                    assertThat(view.isCached(next, 250)).isTrue();
                }
                List<Batch> batches = batchesAt(view, next, 250);
                batches.forEach(batch -> all.put(batch.baseOffset(), batch.bytes()));
                next = batches.isEmpty()
                        ? view.logEndOffset()
                        : Math.max(next, batches.get(batches.size() - 1).lastOffset()) + 1;
            } catch (DamagedRangeException known) {
                next = known.damage().to();
            } catch (LogCorruptException unknown) {
                assertThat(view.damage()).as("after a check: %s", unknown).isEmpty();
                SegmentCheck check = replica.log.planCheck(Math.max(next, unknown.offset()));
                check.run(bytes -> {});
                replica.log.recordCheck(check);
                assertThat(check.damage()).as("%s", unknown).isNotEmpty();
            }
        }
        return all;
    }

    private static List<Batch> batchesAt(LogView view, long offset, int maxBytes) throws IOException {
        LogSlice slice = view.readIntact(offset, maxBytes, true, ALL);
        try {
            return Batch.in(slice.copy());
        } finally {
            slice.release();
        }
    }
}
