/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import io.sluice.log.LogConfig;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.partition.LogRestore;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.segment.LogContext;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.log.tier.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.UUID;

/** The backup of a log, which a test restores onto disks in memory. */
public record SavedLog(ObjectStore store, PartitionBackup backup) {
    public static final Path FOLDER = Path.of("/data/t/0");
    private static final UUID TOPIC = new UUID(1, 2);

    public static SavedLog of(PartitionLog log, ObjectStore store) throws IOException {
        log.advanceHighWatermark(Long.MAX_VALUE);
        try (PinnedLog pinned = log.pin(Path.of("/data/backup/1"), null)) {
            BackupUpload upload =
                    new BackupUpload(tier(store, new MemoryFiles()), 1, TOPIC, 0, null, BackupProgress.NONE);
            return new SavedLog(store, upload.run(pinned, null));
        }
    }

    public MemoryFiles restore(LogRestore restore, LogConfig config, MemoryFiles disk) throws IOException {
        PartitionObjects objects =
                new PartitionObjects(tier(store, disk), TOPIC, config.tier().generation(), 0);
        restore.run(new BackupReader(store, backup, null), objects, config, Path.of("/data/t/draft"), FOLDER);
        return disk;
    }

    static Tier tier(ObjectStore store, MemoryFiles disk) {
        return new Tier(
                store,
                LogContext.of(disk, InstantSource.system()),
                new Tier.Settings(Path.of("/data/cache"), 1 << 20, () -> Long.MAX_VALUE, () -> Long.MAX_VALUE, 400, 3),
                new Tier.Threads(Runnable::run, Runnable::run, Runnable::run));
    }
}
