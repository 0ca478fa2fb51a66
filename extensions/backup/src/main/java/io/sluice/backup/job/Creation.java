/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.job;

import io.sluice.backup.catalog.BackupCatalog;
import io.sluice.backup.catalog.BackupInfo;
import io.sluice.backup.catalog.BackupManifest;
import io.sluice.backup.cut.Cut;
import io.sluice.backup.job.BackupException.Reason;
import io.sluice.backup.tiered.SavedMetadata;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.Restores;
import io.sluice.cluster.relay.RequestRelay;
import io.sluice.log.LogCorruptException;
import io.sluice.log.backup.BackupKey;
import io.sluice.log.backup.PartitionBackup;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Creates backups: a serial, the cut, the uploads, the manifest, and at last the entry in the catalog. It blocks the job's thread. */
final class Creation {

    private static final int BACKUPS_MAX = 100_000;
    private static final DateTimeFormatter DEFAULT_NAME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final BackupNode here;
    private final Schedule schedule;
    private final RequestRelay<UploadRelay.Request, UploadRelay.Response> relay;
    private volatile long lastPauseMs;

    Creation(BackupNode here, Schedule schedule, RequestRelay<UploadRelay.Request, UploadRelay.Response> relay) {
        this.here = here;
        this.schedule = schedule;
        this.relay = relay;
    }

    double lastPauseSeconds() {
        return lastPauseMs / 1000.0;
    }

    /** Returns the catalog that lists the new backup. */
    BackupCatalog run(RunningJob job, String name, boolean scheduled) throws IOException {
        ObjectStore store = here.store();
        requireKey(here.node().metadata());
        BackupCatalog before = BackupCatalog.read(store);
        job.accept(chooseName(before, name));
        if (here.hasStoreInDataFolder()) {
            job.warn("the store " + store + " is inside the data folder, so the backup is lost with that folder");
        }
        job.checkMayRun();
        BackupCatalog begun = before.begin();
        if (before.lastSerial() > before.newest().map(BackupInfo::serial).orElse(0L)) {
            // Otherwise, backups that are killed again and again would fill the store.
            job.sweep(store, begun, before.lastSerial());
        }
        BackupInfo backup;
        try {
            backup = save(job, begun, scheduled);
            job.checkMayRun();
        } catch (IOException | RuntimeException failure) {
            // No commit was sent, so the serial is never listed.
            job.sweep(store, begun, begun.lastSerial());
            throw failure;
        }
        try {
            return begun.commit(backup, schedule.expired(begun.backups(), backup));
        } catch (IOException failure) {
            throw RunningJob.unconfirmed(failure);
        }
    }

    private void requireKey(MetadataImage image) {
        Optional<String> secrets = SavedMetadata.secrets(image);
        if (secrets.isPresent() && here.key() == null) {
            throw new BackupException(
                    Reason.CONFLICT,
                    "the cluster has " + secrets.get() + ", which are saved only encrypted. Set " + BackupKey.SETTING
                            + " on all nodes, and keep a copy of it");
        }
    }

    private String chooseName(BackupCatalog catalog, String wanted) {
        if (catalog.backups().size() >= BACKUPS_MAX) {
            throw new BackupException(
                    Reason.CONFLICT, "the store has " + BACKUPS_MAX + " backups, which is the limit. Delete some");
        } else if (wanted == null) {
            String time = DEFAULT_NAME.format(Instant.ofEpochMilli(here.nowMs()));
            return chooseName(catalog, catalog.find(time).isEmpty() ? time : time + "-" + (catalog.lastSerial() + 1));
        } else if (catalog.find(wanted).isPresent()) {
            throw new BackupException(
                    Reason.CONFLICT, "there is a backup " + wanted + " already. Choose another name, or delete it");
        }
        return wanted;
    }

    private BackupInfo save(RunningJob job, BackupCatalog catalog, boolean scheduled) throws IOException {
        long serial = catalog.lastSerial();
        boolean encrypted = here.key() != null;
        Optional<BackupManifest> base = base(job, catalog);
        ClusterUpload upload = new ClusterUpload(relay, job, serial, here.keyCheck());
        try {
            Cut cut = here.cuts().take(serial);
            requireKey(cut.image());
            lastPauseMs = cut.pause().toMillis();
            job.plan(
                    cut.partitionsByNode().values().stream()
                            .mapToInt(List::size)
                            .sum(),
                    lastPauseMs);
            List<PartitionBackup> partitions =
                    upload.run(cut, base.map(BackupManifest::partitions).orElse(List.of()));
            BackupInfo backup = new BackupInfo(
                    job.snapshot().name(),
                    serial,
                    base.map(manifest -> manifest.info().serial()).orElse(0L),
                    cut.timeMs(),
                    scheduled,
                    encrypted,
                    cut.image().topics().size(),
                    partitions.size(),
                    partitions.stream().mapToLong(PartitionBackup::bytes).sum(),
                    job.snapshot().bytes(),
                    false);
            ByteBuffer metadata =
                    SavedMetadata.encode(cut.image(), here.context().rules(), encrypted);
            new BackupManifest(backup, Restores.count(cut.image()), partitions, metadata)
                    .write(here.retryingStore(job::checkMayRun), here.key());
            return backup;
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new IOException("the job was interrupted", interrupt);
        } finally {
            here.cuts().release(serial);
        }
    }

    /**
     * After a restore, the same offsets and epochs may have other records. And a key must not vouch for objects that it
     * has not authenticated. In both cases everything is uploaded again.
     */
    private Optional<BackupManifest> base(RunningJob job, BackupCatalog catalog) throws IOException {
        BackupInfo base = catalog.base().orElse(null);
        if (base == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(BackupManifest.read(here.store(), base.serial(), here.key()))
                    .filter(manifest -> manifest.info().encrypted() == (here.key() != null))
                    .filter(manifest -> manifest.restores()
                            == Restores.count(here.context().images().image()));
        } catch (BackupKey.WrongKeyException changed) {
            job.warn("backup " + base.name()
                    + " has another key, so everything is uploaded again. Keep that key for the earlier backups");
        } catch (LogCorruptException | ObjectStore.NoSuchObjectException damage) {
            job.warn("backup " + base.name() + " is damaged, so everything is uploaded again: " + damage.getMessage());
        }
        return Optional.empty();
    }
}
