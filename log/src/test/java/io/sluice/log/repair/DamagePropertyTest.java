/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.Damage;
import io.sluice.log.DamagedRangeException;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogView;
import io.sluice.log.VerifiedBatches;
import io.sluice.log.batch.Batch;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.recovery.LogFolder;
import io.sluice.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Random logs are damaged, checked and repaired, and compared with an intact copy. */
class DamagePropertyTest {
    private static final int SCALE = Integer.getInteger("sluice.damage.runs", 1);

    @FunctionalInterface
    private interface Step<T> {
        void run(T value) throws IOException;
    }

    private static void each(String name, int count, Step<Integer> step) {
        for (int i = 0; i < count; i++) {
            try {
                step.run(i);
            } catch (IOException | RuntimeException | AssertionError e) {
                throw new AssertionError(name + " " + i + ": " + e, e);
            }
        }
    }

    @Test
    void everyChangedByteIsFoundAndRepaired() {
        each("seed", 2 * SCALE, seed -> {
            Replica good = Replica.random(seed, 14);
            Random random = new Random(seed);
            for (Path file : good.segments()) {
                each(file + ", byte", good.sizeOf(file), at -> {
                    Replica bad = damaged(good, random, one -> one.change(file, at, 1 << random.nextInt(8)));
                    assertVouchesOnlyForTheTruth(bad, good);
                    assertThat(bad.scrub()).hasSize(1);
                    if (!good.config.compact()) {
                        assertThat(bad.served()).hasSize(good.served().size() - 1);
                    }
                    assertRepairs(bad, good, random);
                });
            }
        });
    }

    @Test
    void lostEmptyAndShortenedSegmentsAreFoundAndRepaired() {
        each("seed", 100 * SCALE, seed -> {
            Replica good = Replica.random(seed, 30);
            Random random = new Random(seed);
            Replica bad = damaged(good, random, one -> {
                shorten(one, random);
                shorten(one, random);
            });
            assertVouchesOnlyForTheTruth(bad, good);
            assertThat(bad.scrub()).isNotEmpty();
            assertRepairs(bad, good, random);
        });
    }

    @Test
    void aCrashAtAnyOperationOfARepairLosesNothing() {
        each("seed", 10 * SCALE, seed -> {
            Replica good = Replica.random(seed, 20);
            Random random = new Random(seed);
            Replica start = good.copy();
            shorten(start, random);
            Set<Long> intact = start.copy().served().keySet();
            for (int operations = 0; ; operations++) {
                Replica bad = start.copy();
                bad.files.crashAfter(operations);
                try {
                    bad.repairFrom(good.view(), 2);
                    return;
                } catch (MemoryFiles.Crash crash) {
                    Replica again = afterCrash(bad, random);
                    assertThat(again.served().keySet()).containsAll(intact);
                    assertRepairs(again, good, random);
                }
            }
        });
    }

    @Test
    void aDamagedLogCanBeTruncatedAndGoesOn() {
        each("seed", 100 * SCALE, seed -> {
            Replica good = Replica.random(2L * seed, 20);
            Random random = new Random(seed);
            Replica bad = damaged(good, random, one -> shorten(one, random));
            bad.scrub();
            long offset = pick(List.copyOf(good.served().keySet()), random);
            for (Replica one : List.of(good, bad)) {
                one.log.truncateTo(offset);
                one.end(0, false);
                one.end(1, true);
            }
            assertRepairs(bad, good, random);
        });
    }

    @Test
    void aReplayPassesASegmentThatIsLostForTheSecondTime() {
        each("seed", 5, seed -> {
            Replica bad = Replica.random(2L * seed, 30).copy();
            long last = bad.served().lastKey();
            Path file = bad.segments().get(0);
            bad.files.delete(file);
            List<Damage> damage = bad.scrub();
            bad.files.delete(file);
            new LogFolder(bad.files, Replica.FOLDER).deleteSnapshotsBeyond(-1);

            bad.log.truncateTo(last);

            assertThat(bad.log.view().damage()).isNotEmpty().isEqualTo(damage);
        });
    }

    @Test
    void givingUpKeepsTheOutcomeOfAllOtherRecords() {
        each("seed", 100 * SCALE, seed -> {
            Replica good = Replica.random(seed, 30);
            Random random = new Random(seed);
            Replica bad = good.copy();
            shorten(bad, random);
            Damage lost = bad.scrub().get(0);

            bad.giveUp();

            List<Long> expected = good.committed().stream()
                    .filter(offset -> !lost.overlaps(offset, offset + 1))
                    .toList();
            assertThat(bad.committed()).isEqualTo(expected);
            new LogFolder(bad.files, Replica.FOLDER).deleteSnapshotsBeyond(-1);
            Replica replayed = bad.copy();
            assertThat(replayed.scrub()).isEmpty();
            assertThat(replayed.committed()).isEqualTo(expected);
            assertThat(replayed.view().lastStableOffset()).isEqualTo(good.view().logEndOffset());
        });
    }

    @Test
    void aSourceMayBeCompactedMoreOrLess() {
        each("seed", 100 * SCALE, seed -> {
            Random random = new Random(seed);
            Replica less = Replica.random(2L * seed + 1, 30);
            Replica more = less.copy();
            for (int i = 0; i < 20; i++) {
                for (Replica one : List.of(less, more)) {
                    one.append(Replica.batchOf(-1).add(one.nowMs, new byte[1], new byte[1]), 1_000);
                }
                more.compact();
                more.settle();
            }
            less.settle();
            Replica bad = damaged(seed % 2 == 0 ? less : more, random, one -> shorten(one, random));
            bad.scrub();

            bad.repairFrom((seed % 2 == 0 ? more : less).view(), 100);

            for (Replica one : List.of(bad, bad.copy())) {
                assertThat(one.scrub()).isEmpty();
                assertThat(one.committed()).containsAll(more.committed()).isSubsetOf(less.committed());
            }
        });
    }

    @Test
    void noCrashLooksLikeDamage() {
        each("seed", 100 * SCALE, seed -> {
            Random random = new Random(seed);
            Replica replica = Replica.random(seed, 8);
            for (int life = 0; life < 5; life++) {
                replica.files.crashAfter(random.nextInt(300));
                try {
                    for (int step = 0; step < 100; step++) {
                        work(replica, random);
                    }
                    replica.log.close();
                    replica = afterCrash(replica, random);
                } catch (MemoryFiles.Crash crash) {
                    replica = afterCrash(replica, random);
                }
                assertThat(replica.log.view().damage())
                        .as("opened in life %d", life)
                        .isEmpty();
                assertThat(replica.scrub()).as("checked in life %d", life).isEmpty();
            }
        });
    }

    private static void work(Replica replica, Random random) throws IOException {
        LogView view = replica.log.view();
        List<Long> offsets =
                new ArrayList<>(replica.served().tailMap(view.logStartOffset()).keySet());
        offsets.add(view.logEndOffset());
        switch (random.nextInt(24)) {
            case 0 -> replica.log.truncateTo(pick(offsets, random));
            case 1 -> replica.log.deleteRecordsBefore(Math.min(view.highWatermark(), pick(offsets, random)));
            case 2, 3 -> replica.compact();
            case 4, 5 -> replica.log.maintain();
            case 6 -> assertThat(replica.scrub()).isEmpty();
            case 7 -> {
                if (random.nextInt(5) == 0) {
                    replica.log.restartAt(view.logEndOffset() + 5, view.lastEpoch());
                }
            }
            case 8, 9, 10, 11, 12 -> {
                if (!replica.tasks.isEmpty()) {
                    replica.tasks.remove(random.nextInt(replica.tasks.size())).run();
                }
            }
            default -> replica.append(random);
        }
    }

    /** The process dies or the power fails, and perhaps again during the start. */
    private static Replica afterCrash(Replica replica, Random random) throws IOException {
        MemoryFiles left =
                random.nextBoolean() ? replica.files.afterPowerLoss(random) : replica.files.afterProcessDeath();
        left.crashAfter(random.nextInt(30));
        try {
            Replica again = new Replica(left, replica.config);
            left.crashAfter(Integer.MAX_VALUE);
            return again;
        } catch (MemoryFiles.Crash crash) {
            return new Replica(left.afterPowerLoss(random), replica.config);
        }
    }

    /** The damage happens while the log is open, after a kill, or after a clean stop. */
    private static Replica damaged(Replica good, Random random, Step<Replica> damage) throws IOException {
        Replica bad = good.copy();
        int when = random.nextInt(3);
        if (when == 2) {
            bad.end(7, true);
            bad.log.truncateTo(good.log.view().logEndOffset()); // Only a changed log marks a clean stop.
            bad.log.close();
        }
        damage.run(bad);
        return when == 0 ? bad : bad.copy();
    }

    private static void shorten(Replica replica, Random random) throws IOException {
        Path file = pick(replica.segments(), random);
        List<Batch> batches = Batch.in(replica.files.readWhole(file));
        int kind = random.nextInt(3);
        if (kind == 0 || batches.isEmpty()) {
            SegmentFiles.delete(
                    replica.files,
                    Replica.FOLDER,
                    SegmentFiles.segmentOf(file.getFileName().toString()),
                    "");
        } else {
            replica.files
                    .open(file)
                    .truncate(kind == 1 ? pick(batches, random).at() : random.nextInt(replica.sizeOf(file)));
        }
    }

    private static <T> T pick(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    private static void assertVouchesOnlyForTheTruth(Replica bad, Replica good) throws IOException {
        NavigableMap<Long, ByteBuffer> truth = good.served();
        for (long from : truth.keySet()) {
            try {
                VerifiedBatches piece = bad.log.view().readVerified(from, Long.MAX_VALUE, 10_000);
                assertThat(Batch.in(piece.batches()).stream().map(Batch::bytes).toList())
                        .isEqualTo(List.copyOf(
                                truth.subMap(from, piece.endOffset()).values()));
            } catch (LogCorruptException refused) {
                assertThat(refused.offset()).isNotNegative();
            }
        }
    }

    private static void assertRepairs(Replica damaged, Replica good, Random random) throws IOException {
        Replica bad = random.nextBoolean() ? damaged : damaged.copy();
        NavigableMap<Long, ByteBuffer> outside = good.served();
        for (Damage damage : bad.view().damage()) {
            outside.subMap(damage.from(), damage.to()).clear();
            assertThatThrownBy(() -> bad.view().read(damage.to() - 1, 1, true, LogView.Bound.LOG_END))
                    .isInstanceOf(DamagedRangeException.class);
        }
        assertThat(bad.served()).isEqualTo(outside);

        bad.repairFrom(good.view(), 1 + random.nextInt(3));

        for (Replica one : List.of(bad, bad.copy())) {
            assertThat(one.scrub()).isEmpty();
            assertThat(one.served()).isEqualTo(good.served());
            assertThat(one.committed()).isEqualTo(good.committed());
            assertThat(one.view().lastStableOffset()).isEqualTo(good.view().lastStableOffset());
            assertThat(one.view().lastEpoch()).isEqualTo(good.view().lastEpoch());
        }
    }
}
