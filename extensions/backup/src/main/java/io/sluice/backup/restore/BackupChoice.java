/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.restore;

import io.sluice.backup.catalog.BackupCatalog;
import io.sluice.backup.catalog.BackupInfo;
import io.sluice.backup.tiered.MetadataBackup;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the value of {@code --restore} means in a store.
 *
 * @param whole empty for a tiered restore
 */
record BackupChoice(String clusterId, Optional<BackupInfo> whole) {
    static final String TIERED = "tiered";
    private static final String NEWEST = "true";

    /** @param store the whole store, with the folders of all clusters */
    static BackupChoice of(ObjectStore store, String wanted) throws IOException {
        int slash = wanted.indexOf('/');
        if (slash >= 0) {
            return in(store, wanted.substring(0, slash), wanted.substring(slash + 1));
        }
        Set<String> folders = StoreView.folders(store);
        return folders.contains(wanted) && !wanted.equals(TIERED)
                ? in(store, wanted, NEWEST)
                : in(store, onlyCluster(store, folders), wanted);
    }

    private static BackupChoice in(ObjectStore store, String clusterId, String name) throws IOException {
        if (name.equalsIgnoreCase(TIERED)) {
            return new BackupChoice(clusterId, Optional.empty());
        }
        BackupCatalog catalog = catalog(store, clusterId);
        if (!name.equalsIgnoreCase(NEWEST)) {
            BackupInfo named = catalog.find(name)
                    .orElseThrow(() -> new IOException("it has no backup and no cluster named " + name + "; cluster "
                            + clusterId + " has " + names(catalog)));
            return new BackupChoice(clusterId, Optional.of(named));
        } else if (catalog.newest().filter(BackupInfo::damaged).isPresent()) {
            throw new IOException(
                    "its newest backup was found damaged; choose one with --restore=NAME: " + names(catalog));
        }
        return new BackupChoice(clusterId, catalog.newest());
    }

    private static String onlyCluster(ObjectStore store, Set<String> folders) throws IOException {
        SortedMap<String, String> clusters = new TreeMap<>();
        for (String folder : folders) {
            Optional<BackupInfo> newest = catalog(store, folder).newest();
            if (newest.isPresent()) {
                clusters.put(folder, "backup " + newest.get().name());
            } else {
                MetadataBackup.read(store, folder)
                        .map(MetadataBackup::topics)
                        .filter(topics -> !topics.isEmpty())
                        .ifPresent(topics -> clusters.put(folder, RestoreWarnings.some(topics)));
            }
        }
        if (clusters.isEmpty()) {
            for (String folder : folders) {
                if (store.list(folder + "/backup/", "").contains(folder + "/backup/schemas")) {
                    clusters.put(folder, "only schemas");
                }
            }
        }
        if (clusters.isEmpty()) {
            throw new IOException(
                    "it has no backup and no tiered topic; give sluice.tier.store the value that the lost cluster had");
        } else if (clusters.size() > 1) {
            throw new IOException(
                    "it has backups of several clusters; choose one with --restore=ID or --restore=ID/NAME: "
                            + clusters.entrySet().stream()
                                    .map(one -> one.getKey() + " (" + one.getValue() + ")")
                                    .collect(Collectors.joining(", ")));
        }
        return clusters.firstKey();
    }

    private static BackupCatalog catalog(ObjectStore store, String clusterId) throws IOException {
        return BackupCatalog.read(StoreView.of(store, clusterId));
    }

    /** All of them, the newest first, because a lost cluster can't be asked for its list. */
    private static String names(BackupCatalog catalog) {
        return catalog.backups().isEmpty()
                ? "no whole backup"
                : catalog.backups().stream()
                        .sorted(Comparator.comparingLong(BackupInfo::serial).reversed())
                        .map(backup -> backup.name() + (backup.damaged() ? " (damaged)" : ""))
                        .collect(Collectors.joining(", "));
    }
}
