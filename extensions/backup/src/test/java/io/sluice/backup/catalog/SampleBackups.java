/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.AppendOrigin;
import io.sluice.log.LogConfig;
import io.sluice.log.backup.BackupProgress;
import io.sluice.log.backup.BackupReader;
import io.sluice.log.backup.BackupUpload;
import io.sluice.log.backup.PartitionBackup;
import io.sluice.log.backup.PinnedLog;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.file.NioLogFiles;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.LogLimits;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.Tier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Real uploads of a log that was pinned at several lengths. A partition of a backup is one of these. */
final class SampleBackups implements AutoCloseable {
    static final int LENGTHS = 4;

    private static final UUID TOPIC = new UUID(1, 2);

    private final Path folder;
    private final LogContext context =
            LogContext.of(new NioLogFiles(), () -> Instant.EPOCH, Runnable::run, LogLimits.DEFAULTS);
    private final PartitionLog log;
    private final List<PinnedLog> pins = new ArrayList<>();

    SampleBackups(Path folder) throws IOException {
        this.folder = folder;
        this.log = PartitionLog.open(context, folder.resolve("log"), LogConfig.DEFAULTS);
        log.beginEpoch(1);
        for (int i = 0; i < LENGTHS; i++) {
            log.prepare(
                    BatchBuilder.create()
                            .add(0, null, new byte[4096 >> (2 * i)])
                            .build(),
                    AppendOrigin.CLIENT,
                    1);
            log.write();
            log.advanceHighWatermark(Long.MAX_VALUE);
            pins.add(log.pin(Files.createDirectory(folder.resolve("pin-" + i)), null));
        }
    }

    /** Does everything between {@link BackupCatalog#begin} and the commit. */
    BackupInfo upload(ObjectStore store, BackupCatalog begun, int... records) throws IOException {
        long serial = begun.lastSerial();
        long base = begun.base().map(BackupInfo::serial).orElse(0L);
        List<PartitionBackup> previous =
                base == 0 ? List.of() : BackupManifest.read(store, base, null).partitions();
        Tier tier = new Tier(
                store,
                context,
                new Tier.Settings(folder.resolve("cache"), 1 << 20, () -> Long.MAX_VALUE, () -> Long.MAX_VALUE, 400, 3),
                new Tier.Threads(Runnable::run, Runnable::run, Runnable::run));
        List<PartitionBackup> partitions = new ArrayList<>();
        for (int i = 0; i < records.length; i++) {
            partitions.add(new BackupUpload(tier, serial, TOPIC, i, null, BackupProgress.NONE)
                    .run(pins.get(records[i] - 1), i < previous.size() ? previous.get(i) : null));
        }
        BackupInfo info =
                new BackupInfo("b" + serial, serial, base, serial, false, false, 1, records.length, 0, 0, false);
        new BackupManifest(info, 0, partitions, ByteBuffer.allocate(1)).write(store, null);
        return info;
    }

    BackupInfo create(ObjectStore store, int... records) throws IOException {
        BackupCatalog begun = BackupCatalog.read(store).begin();
        return begun.commit(upload(store, begun, records), old -> false)
                .newest()
                .orElseThrow();
    }

    /** Returns the warnings. */
    static List<String> sweep(ObjectStore store, BackupCatalog catalog) throws IOException {
        List<String> warnings = new ArrayList<>();
        new Sweep(store, catalog.backups(), catalog.lastSerial(), warnings::add).run(() -> {});
        return warnings;
    }

    /** Reads all listed backups, without the short cuts of the sweep, and returns their objects. */
    static Set<String> assertWhole(ObjectStore store) {
        Set<String> used = new HashSet<>(Set.of(BackupCatalog.KEY));
        try {
            for (BackupInfo backup : BackupCatalog.read(store).backups()) {
                BackupManifest manifest = BackupManifest.read(store, backup.serial(), null);
                assertThat(manifest.info()).isEqualTo(backup);
                used.add(BackupManifest.key(backup.serial()));
                for (PartitionBackup partition : manifest.partitions()) {
                    BackupReader reader = new BackupReader(store, partition, null);
                    reader.verify(BackupProgress.NONE);
                    used.addAll(reader.keys());
                }
            }
        } catch (IOException damage) {
            throw new AssertionError("a listed backup is not whole", damage);
        }
        return used;
    }

    @Override
    public void close() throws IOException {
        pins.forEach(PinnedLog::close);
        log.close();
    }
}
