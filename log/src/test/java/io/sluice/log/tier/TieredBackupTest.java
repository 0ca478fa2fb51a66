/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.AppendOrigin;
import io.sluice.log.backup.BackupDamage;
import io.sluice.log.backup.BackupKey;
import io.sluice.log.backup.BackupObjects;
import io.sluice.log.backup.BackupProgress;
import io.sluice.log.backup.BackupReader;
import io.sluice.log.backup.BackupUpload;
import io.sluice.log.backup.PartitionBackup;
import io.sluice.log.backup.PinnedLog;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.compaction.MemoryFiles;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tiered history in a whole backup. */
class TieredBackupTest {
    private static final BackupKey KEY = BackupKey.of("correct horse battery staple", "cluster");

    private final TieredRig rig = new TieredRig();
    private long serial;
    private BackupKey key;

    TieredBackupTest() throws IOException {}

    @Test
    void aPagedHistoryComesBackAfterItsTopicWasDeleted() throws IOException {
        fill(200);
        rig.log.deleteRecordsBefore(25);
        List<ByteBuffer> expected = batches(rig, 25);
        PinnedLog pinned = pin(rig);
        fill(50);
        PartitionBackup backup = save(pinned, null, BackupProgress.NONE);
        rig.store.list("topics/", "").forEach(rig.store::delete);

        TieredRig restored = restore(backup);

        assertThat(restored.log.view().logStartOffset()).isEqualTo(25);
        assertThat(batches(restored, 25)).isEqualTo(expected);
        assertThat(restored.objects().load().manifest().entries())
                .anyMatch(entry -> entry.name().isPage());
    }

    @Test
    void aLateReplicaLeavesTheRestoredManifestAlone() throws IOException {
        fill(50);
        PartitionBackup backup = save(pin(rig), null, BackupProgress.NONE);
        TieredRig leader = restore(backup);
        leader.append(50);
        leader.upload();
        PartitionObjects.Stored continued = leader.objects().load();

        TieredRig late = restore(backup);

        assertThat(leader.objects().load()).isEqualTo(continued);
        assertThat(batches(late, 0)).isEqualTo(batches(rig, 0));
    }

    @ParameterizedTest
    @CsvSource({"false,false", "true,false", "false,true", "true,true"})
    void aSegmentIsCopiedOnce(boolean afterRestore, boolean encrypted) throws IOException {
        key = encrypted ? KEY : null;
        fill(100);
        PartitionBackup first = save(pin(rig), null, BackupProgress.NONE);
        TieredRig source = afterRestore ? restore(first) : rig;
        source.append(50);
        source.uploadAndEvict();

        save(pin(source), first, BackupProgress.NONE);

        assertThat(segmentsIn(BackupObjects.PREFIX))
                .hasSameSizeAs(segmentsIn(source.objects().prefix()));
    }

    @ParameterizedTest
    @ValueSource(ints = {11, 22, 99, 198})
    void whatRetentionDeletesDuringTheCopyMovesTheStartAndLeavesNoGap(int start) throws IOException {
        fill(200);
        int expectedStart = start == 11 ? 0 : start; // The first segment is copied by then.
        List<ByteBuffer> expected = batches(rig, expectedStart);

        PartitionBackup backup = save(pin(rig), null, (bytes, written) -> {
            if (written > 0) {
                expireBefore(start);
            }
        });

        assertThat(backup.startOffset()).isEqualTo(expectedStart);
        assertThat(batches(restore(backup), expectedStart)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {".segment", ".page", "manifest"})
    void aLostObjectIsNotTakenForRetention(String kind) throws IOException {
        fill(200);
        String lost = rig.store.keys().stream()
                .filter(name -> name.endsWith(kind))
                .findFirst()
                .orElseThrow();
        rig.store.delete(lost);

        assertThatThrownBy(() -> save(pin(rig), null, BackupProgress.NONE)).hasMessageContaining(lost);
    }

    @Test
    void aStoreThatMakesEmptyCopiesFailsTheBackupAndTheRestore() throws IOException {
        fill(50);
        PartitionBackup backup = save(pin(rig), null, BackupProgress.NONE);
        ObjectStore faulty = withEmptyCopies(rig.store);

        rig.open(rig.files.afterProcessDeath(), faulty);

        assertThatThrownBy(() -> save(pin(rig), null, BackupProgress.NONE)).hasMessageContaining("CopyObject");
        assertThatThrownBy(() -> new BackupReader(faulty, backup, null).restoreHistory(rig.tiered.objects(2)))
                .hasMessageContaining("CopyObject");
        assertThat(batches(restore(backup), 0)).as("the empty copy is replaced").hasSize(50);
    }

    private static ObjectStore withEmptyCopies(ObjectStore store) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().equals("copy")) {
                store.put((String) arguments[1], ObjectStore.Content.of(ByteBuffer.allocate(0)));
                return null;
            }
            try {
                return method.invoke(store, arguments);
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
        };
        return (ObjectStore)
                Proxy.newProxyInstance(ObjectStore.class.getClassLoader(), new Class<?>[] {ObjectStore.class}, handler);
    }

    @Test
    void aKeyEncryptsTheHistoryThatAnEarlierBackupHasInPlain() throws IOException {
        rig.append(BatchBuilder.create().add(TieredRig.START_MS, null, "swordfish".getBytes(UTF_8)));
        fill(50);
        PartitionBackup plain = save(pin(rig), null, BackupProgress.NONE);
        key = KEY;

        PartitionBackup backup = save(pin(rig), plain, BackupProgress.NONE);

        assertThat(new BackupReader(rig.store, backup, null).keys())
                .anyMatch(name -> name.endsWith(".segment"))
                .noneMatch(name -> UTF_8.decode(rig.store.peek(name)).toString().contains("swordfish"));
        assertThatThrownBy(() -> new BackupReader(rig.store, backup, null).verify(BackupProgress.NONE))
                .isInstanceOf(BackupKey.WrongKeyException.class);
        assertThat(batches(restore(backup), 0)).isEqualTo(batches(rig, 0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void verifyFindsAnyDamage(boolean encrypted) throws IOException {
        key = encrypted ? KEY : null;
        fill(23);

        BackupDamage.assertAllIsFound(rig.store, save(pin(rig), null, BackupProgress.NONE), key);
    }

    /** A segment has 11 records. */
    private void fill(int records) throws IOException {
        rig.append(records);
        rig.uploadAndEvict();
    }

    private static PinnedLog pin(TieredRig source) throws IOException {
        return source.log.pin(Path.of("/data/pins"), null);
    }

    private PartitionBackup save(PinnedLog pinned, PartitionBackup previous, BackupProgress progress)
            throws IOException {
        try (pinned) {
            return new BackupUpload(rig.tier, ++serial, rig.objects().topicId(), 0, key, progress)
                    .run(pinned, previous);
        }
    }

    private void expireBefore(long offset) throws IOException {
        PartitionObjects objects = rig.objects();
        PartitionObjects.Stored stored = objects.load();
        Manifest next =
                objects.replace(stored, stored.manifest().startingAt(offset)).manifest();
        for (ObjectName name : objects.unlisted(next)) {
            objects.delete(name);
        }
    }

    private TieredRig restore(PartitionBackup backup) throws IOException {
        TieredRig restored = new TieredRig();
        restored.open(new MemoryFiles(), rig.store);
        restored.generation = 2;
        BackupReader reader = new BackupReader(rig.store, backup, key);
        BackupReader.History history = reader.restoreHistory(restored.objects());
        if (history == null) {
            restored.log.restartAt(backup.startOffset(), -1);
        } else {
            restored.tiered.restartAt(backup.startOffset(), history.mark(), history.trailer());
        }
        reader.forEachPart(part -> {
            restored.log.prepare(part, AppendOrigin.REPLICATION, 1);
            restored.log.write();
        });
        restored.log.advanceHighWatermark(Long.MAX_VALUE);
        return restored;
    }

    private List<String> segmentsIn(String prefix) {
        return rig.store.list(prefix, "").stream()
                .filter(name -> name.endsWith(".segment"))
                .toList();
    }

    private static List<ByteBuffer> batches(TieredRig source, long from) throws IOException {
        List<ByteBuffer> all = new ArrayList<>();
        while (from + all.size() < source.log.view().logEndOffset()) {
            all.add(source.batchesAt(from + all.size()).get(0).bytes());
        }
        return all;
    }
}
