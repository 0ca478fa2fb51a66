/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.catalog;

import io.sluice.log.LogCorruptException;
import io.sluice.log.backup.BackupReader;
import io.sluice.log.backup.PartitionBackup;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Deletes the objects that no listed backup uses. It may run late, and beside other jobs: a later backup uses only objects
 * with a higher serial, and those of the backups that are listed here. Not thread-safe.
 *
 * <p>Design note: a backup uses only its own objects and those of its base. So only the indexes of backups whose base is
 * gone have to be read, however many backups are kept.
 */
public final class Sweep {
    /** Throws to end the sweep. */
    @FunctionalInterface
    public interface Cancellation {
        void check() throws IOException;
    }

    private final ObjectStore store;
    private final List<BackupInfo> backups;
    private final Set<Long> listed;
    private final long serialMax;
    private final Consumer<String> warnings;
    private final Map<String, Set<PartitionBackup>> indexesByFolder = new HashMap<>();
    private final Set<String> usedInFolder = new HashSet<>();
    private String folder = "";

    /** A damaged manifest may use any object up to this serial. */
    private long unknown;

    private long unknownInFolder;

    /**
     * @param backups of a catalog that the caller has written
     * @param serialMax no other backup up to this serial can be listed any more
     */
    public Sweep(ObjectStore store, List<BackupInfo> backups, long serialMax, Consumer<String> warnings) {
        this.store = store;
        this.backups = backups;
        this.listed = backups.stream().map(BackupInfo::serial).collect(Collectors.toSet());
        this.serialMax = serialMax;
        this.warnings = warnings;
    }

    /** The manifests sort first, so a rebuilt catalog finds no backup that is half deleted. */
    public void run(Cancellation cancellation) throws IOException {
        for (BackupInfo backup : backups) {
            if (backup.damaged() || (backup.base() > 0 && !listed.contains(backup.base()))) {
                cancellation.check();
                readManifest(backup);
            }
        }
        for (List<String> page = store.list(BackupCatalog.FOLDER, "");
                !page.isEmpty();
                page = store.list(BackupCatalog.FOLDER, page.get(page.size() - 1))) {
            for (String key : page) {
                cancellation.check();
                if (isUnused(key)) {
                    store.delete(key);
                }
            }
        }
    }

    private void readManifest(BackupInfo backup) throws IOException {
        try {
            for (PartitionBackup partition :
                    BackupManifest.readStored(store, backup.serial()).partitions()) {
                indexesByFolder
                        .computeIfAbsent(partition.prefix(), first -> new HashSet<>())
                        .add(partition);
            }
        } catch (LogCorruptException | ObjectStore.NoSuchObjectException damage) {
            unknown = Math.max(unknown, backup.base());
            warnings.accept(damage.getMessage() + ". Older objects stay until backup " + backup.name() + " is deleted");
        }
    }

    private boolean isUnused(String key) throws IOException {
        long serial = BackupManifest.serialOf(key);
        if (serial < 0 || serial > serialMax || listed.contains(serial)) {
            return false;
        } else if (key.startsWith(BackupManifest.FOLDER)) {
            return true;
        }
        enter(key.substring(0, key.lastIndexOf('/') + 1));
        return serial > unknownInFolder && !usedInFolder.contains(key);
    }

    private void enter(String next) throws IOException {
        if (next.equals(folder)) {
            return;
        }
        folder = next;
        usedInFolder.clear();
        unknownInFolder = unknown;
        for (PartitionBackup partition : indexesByFolder.getOrDefault(folder, Set.of())) {
            try {
                usedInFolder.addAll(new BackupReader(store, partition, null).keys());
            } catch (LogCorruptException | ObjectStore.NoSuchObjectException damage) {
                unknownInFolder = Math.max(unknownInFolder, partition.indexSerial());
                warnings.accept(damage.getMessage() + ". The older objects of its partition stay. Verify the backups");
            }
        }
    }
}
