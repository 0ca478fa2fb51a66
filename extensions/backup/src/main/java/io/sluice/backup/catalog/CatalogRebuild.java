/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.catalog;

import io.sluice.log.LogCorruptException;
import io.sluice.log.backup.BackupReader;
import io.sluice.log.backup.PartitionBackup;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the backups of a store whose catalog is lost. An empty catalog in its place would have them all swept. */
final class CatalogRebuild {
    /** The lost catalog may have given out serials that have no objects yet. */
    private static final long SKIPPED_SERIALS = 1_000;

    private CatalogRebuild() {}

    static BackupCatalog from(ObjectStore store) throws IOException {
        Set<String> keys = new HashSet<>();
        for (List<String> page = store.list(BackupCatalog.FOLDER, "");
                !page.isEmpty();
                page = store.list(BackupCatalog.FOLDER, page.get(page.size() - 1))) {
            keys.addAll(page);
        }
        List<Long> serials = keys.stream()
                .map(BackupManifest::serialOf)
                .filter(serial -> serial > 0)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
        Set<String> names = new HashSet<>();
        Deque<BackupInfo> backups = new ArrayDeque<>();
        for (long serial : serials) {
            if (keys.contains(BackupManifest.key(serial))) {
                BackupInfo found = inspect(store, serial, keys);
                backups.addFirst(names.add(found.name()) ? found : found.with(substituteName(serial), found.damaged()));
            }
        }
        long last = serials.isEmpty() ? 0 : serials.get(0) + SKIPPED_SERIALS;
        return new BackupCatalog(store, null, last, last, List.copyOf(backups));
    }

    /** What lacks an object is listed as damaged, so that the operator decides about the rest. */
    private static BackupInfo inspect(ObjectStore store, long serial, Set<String> keys) throws IOException {
        BackupInfo info = new BackupInfo(substituteName(serial), serial, serial - 1, 0, false, false, 0, 0, 0, 0, true);
        try {
            BackupManifest manifest = BackupManifest.readStored(store, serial);
            info = manifest.info();
            for (PartitionBackup partition : manifest.partitions()) {
                if (!keys.containsAll(new BackupReader(store, partition, null).keys())) {
                    return info.with(info.name(), true);
                }
            }
            return info;
        } catch (LogCorruptException | ObjectStore.NoSuchObjectException damage) {
            return info.with(info.name(), true);
        }
    }

    private static String substituteName(long serial) {
        return "recovered-" + serial;
    }
}
