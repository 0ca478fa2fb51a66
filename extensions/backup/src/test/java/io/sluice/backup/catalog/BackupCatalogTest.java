/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.backup.BackupKey;
import io.sluice.log.format.CheckedFormat;
import io.sluice.log.tier.ObjectStore;
import io.sluice.testing.store.MemoryStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupCatalogTest {
    private final MemoryStore store = new MemoryStore();
    private SampleBackups samples;
    private BackupInfo first;
    private BackupInfo second;

    @BeforeEach
    void twoBackupsShareAPartition(@TempDir Path folder) throws IOException {
        samples = new SampleBackups(folder);
        first = samples.create(store, 1, 1);
        second = samples.create(store, 1, 2);
    }

    @AfterEach
    void close() throws IOException {
        samples.close();
    }

    @Test
    void aDamagedCatalogSaysWhatToDo() throws IOException {
        damage(BackupCatalog.KEY);

        assertThatThrownBy(() -> BackupCatalog.read(store))
                .hasMessageContainingAll("backups/catalog is damaged", "Delete this object");
    }

    @Test
    void aLostCatalogLosesNoBackup() throws IOException {
        store.delete(BackupCatalog.KEY);

        BackupInfo third = samples.create(store, 3);
        SampleBackups.sweep(store, BackupCatalog.read(store));

        assertThat(BackupCatalog.read(store).backups()).containsExactly(first, second, third);
        assertThat(store.keys()).hasSameElementsAs(SampleBackups.assertWhole(store));
    }

    @ParameterizedTest
    @ValueSource(strings = {".*/2-.*part", ".*/2-.*index"})
    void aRebuiltCatalogMarksABackupThatLacksAnObject(String object) throws IOException {
        store.delete(BackupCatalog.KEY);
        store.delete(find(object));

        assertThat(BackupCatalog.read(store).backups())
                .extracting(BackupInfo::damaged)
                .containsExactly(false, true);
    }

    @ParameterizedTest
    @ValueSource(strings = {".*/manifests/2", ".*/0/1-.*index"})
    void theSweepKeepsWhatADamagedObjectMayPointTo(String object) throws IOException {
        String shared = find(".*/0/1-.*part");
        damage(find(object));

        List<String> warnings =
                SampleBackups.sweep(store, BackupCatalog.read(store).remove(first));

        assertThat(store.keys()).contains(shared);
        assertThat(warnings).singleElement().asString().contains("damaged");
    }

    @Test
    void afterDamageNoEarlierBackupIsBuiltOn() throws IOException {
        BackupCatalog.read(store).mark(first, true).remove(first);

        BackupInfo third = samples.create(store, 1, 2);

        assertThat(third.base()).isZero();
        assertThat(BackupCatalog.read(store).base()).contains(third);
    }

    @Test
    void theKeyHidesTheMetadataAndCoversThePartitions() throws IOException {
        BackupKey key = BackupKey.of("a key that is long enough", "cluster");
        BackupInfo info = new BackupInfo("secret", 3, 0, 0, false, true, 1, 2, 0, 0, false);
        BackupManifest manifest = new BackupManifest(
                info, 0, BackupManifest.read(store, 1, null).partitions(), StandardCharsets.UTF_8.encode("password"));

        manifest.write(store, key);

        assertThat(BackupManifest.read(store, 3, key)).isEqualTo(manifest);
        assertThatThrownBy(() -> BackupManifest.read(store, 3, null)).isInstanceOf(BackupKey.WrongKeyException.class);
        ByteBuffer stored = store.peek(BackupManifest.key(3));
        assertThat(new String(
                        MemoryStore.bytesOf(ObjectStore.Content.of(stored)).array(), StandardCharsets.ISO_8859_1))
                .doesNotContain("password");
        int lastOfPartitions =
                stored.limit() - BackupManifest.readStored(store, 3).metadata().remaining() - 1;
        stored.put(lastOfPartitions, (byte) ~stored.get(lastOfPartitions)).position(stored.limit());
        store.put(BackupManifest.key(3), ObjectStore.Content.of(new CheckedFormat("any", 0, (short) 1).seal(stored)));
        assertThatThrownBy(() -> BackupManifest.read(store, 3, key)).isInstanceOf(BackupKey.WrongKeyException.class);
    }

    private String find(String pattern) {
        return store.keys().stream()
                .filter(key -> key.matches(pattern))
                .findFirst()
                .orElseThrow();
    }

    private void damage(String key) throws IOException {
        ByteBuffer bytes = store.peek(key);
        store.put(key, ObjectStore.Content.of(bytes.put(20, (byte) ~bytes.get(20))));
    }
}
