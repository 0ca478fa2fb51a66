/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.LogCorruptException;
import io.sluice.log.LogView;
import io.sluice.log.TestConfig;
import io.sluice.log.segment.SegmentFiles;
import io.sluice.testing.store.MemoryStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Two replicas that roll and compact at different places take turns as the source of backups. */
class BackupPropertyTest {
    private static final int BATCH_BYTES_MAX = 150;

    @Property(tries = 60)
    void everyBackupReadsBackAsTheLogWasAtItsPin(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        List<SourceLog> replicas = replicas(random, random.nextBoolean());
        int partBytes = 200 + random.nextInt(4_000);
        BackupSeries backups = new BackupSeries(partBytes);
        backups.key = random.nextInt(4) == 0 ? BackupSeries.KEY : null;
        Map<PartitionBackup, SourceLog.Content> expected = new HashMap<>();

        for (int round = 0; round < 10; round++) {
            SourceLog leader = replicas.get(random.nextInt(2));
            PinnedLog prepared = leader.pin();
            change(replicas, random);
            PinnedLog pinned = leader.log.pin(leader.pins, prepared);
            prepared.close();
            PinnedLog twin = leader.pin();
            SourceLog.Content content = leader.content();
            change(replicas, random);

            PartitionBackup backup = backups.save(pinned);
            assertThat(expected.put(backup, content)).isIn(null, content);
            assertThat(backup.bytes())
                    .isEqualTo(backups.doneBytes)
                    .isEqualTo(content.batches().stream()
                            .mapToLong(ByteBuffer::remaining)
                            .sum());
            assertThat(backups.newParts()).allMatch(bytes -> bytes <= partBytes * 9 / 8 + 2 * BATCH_BYTES_MAX);
            long puts = backups.store.requests(MemoryStore.Request.PUT);
            assertThat(backups.save(twin)).isEqualTo(backup);
            assertThat(backups.store.requests(MemoryStore.Request.PUT)).isEqualTo(puts);
        }

        Set<String> used = new HashSet<>();
        for (PartitionBackup backup : expected.keySet()) {
            used.addAll(backups.reader(backup).keys());
        }
        backups.store.keys().stream().filter(key -> !used.contains(key)).forEach(backups.store::delete);
        for (var backup : expected.entrySet()) {
            assertThat(backups.read(backup.getKey())).isEqualTo(backup.getValue());
        }
    }

    @Property(tries = 50)
    void anotherLeaderUploadsOnlyWhatIsNewAndTheRestOfAPartThatWasCut(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        List<SourceLog> replicas = replicas(random, false);
        BackupSeries backups = new BackupSeries(1_000);
        backups.save(replicas.get(0).append(seed, 200).pin());
        SourceLog next = replicas.get(1).append(seed, 203);
        next.log.deleteRecordsBefore(random.nextInt(100));

        PartitionBackup backup = backups.save(next.pin());

        assertThat(backups.newPartBytes()).isLessThan(1_000 + 5 * BATCH_BYTES_MAX);
        assertThat(backups.read(backup)).isEqualTo(next.content());
    }

    @Property(tries = 6)
    void noChangedBitOfASegmentGetsIntoABackup(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        SourceLog source = new SourceLog(new TestConfig().segmentBytes(700).compactEagerly());
        source.append(seed, 30).compact().append(seed + 1, 8).log.deleteRecordsBefore(random.nextInt(30));
        SourceLog.Content content = source.content();

        for (Path segment : source.segments()) {
            long base = SegmentFiles.segmentOf(segment.getFileName().toString());
            for (int at = source.files.readWhole(segment).remaining() - 1; at >= 0; at--) {
                int mask = 1 << random.nextInt(8);
                source.flip(segment, at, mask);
                BackupSeries backups = new BackupSeries(400);
                try {
                    assertThat(backups.read(backups.save(source.pin())))
                            .as("%s, byte %d", segment, at)
                            .isEqualTo(content);
                } catch (LogCorruptException damage) {
                    assertThat(damage.offset()).isNotNegative();
                    assertThat(source.log.planCheck(damage.offset()).baseOffset())
                            .isEqualTo(base);
                }
                source.flip(segment, at, mask);
            }
        }
    }

    private static List<SourceLog> replicas(Random random, boolean compacted) throws IOException {
        TestConfig config = compacted ? new TestConfig().compactEagerly() : new TestConfig();
        return List.of(
                new SourceLog(config.segmentBytes(300 + random.nextInt(2_000))),
                new SourceLog(config.segmentBytes(300 + random.nextInt(2_000))));
    }

    private static void change(List<SourceLog> replicas, Random random) throws IOException {
        for (int left = random.nextInt(4); left > 0; left--) {
            int kind = random.nextInt(12);
            int count = 1 + random.nextInt(random.nextBoolean() ? 2 : 30);
            long seed = random.nextLong();
            for (SourceLog replica : replicas) {
                LogView view = replica.log.view();
                switch (kind) {
                    case 0 -> replica.jump();
                    case 1 -> replica.log.deleteRecordsBefore(Math.max(0, view.logEndOffset() - 5L * (count - 1)));
                    case 2 ->
                        replica.log.deleteRecordsBefore(Math.min(view.logEndOffset(), view.logStartOffset() + count));
                    case 3, 4 -> replicas.get(random.nextInt(2)).compact();
                    default -> replica.append(seed, count);
                }
            }
        }
    }
}
