/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import io.sluice.log.batch.Batch;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.segment.LogContext;
import io.sluice.log.tier.Tier;
import io.sluice.testing.store.MemoryStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The backups of one partition in a store in memory. Each builds on the one before. */
final class BackupSeries {
    static final String SECRET = "correct horse battery staple";
    static final BackupKey KEY = BackupKey.of(SECRET, "cluster");

    final MemoryStore store = new MemoryStore();
    BackupKey key;
    PartitionBackup last;

    /** What the progress has reported of the last backup. */
    long doneBytes;

    long writtenBytes;

    private final Tier tier;
    private long serial;

    BackupSeries(int partBytes) {
        tier = new Tier(
                store,
                LogContext.of(new MemoryFiles(), InstantSource.system()),
                new Tier.Settings(Path.of("/cache"), 1, () -> Long.MAX_VALUE, () -> Long.MAX_VALUE, partBytes / 2, 3),
                new Tier.Threads(Runnable::run, Runnable::run, Runnable::run));
    }

    /** Closes the pin. */
    PartitionBackup save(PinnedLog pinned) throws IOException {
        doneBytes = 0;
        writtenBytes = 0;
        try (pinned) {
            ByteBuffer stored = ByteBuffer.allocate(PartitionBackup.BYTES);
            new BackupUpload(tier, ++serial, new UUID(1, 2), 3, key, this::count)
                    .run(pinned, last)
                    .write(stored);
            last = PartitionBackup.read(stored.flip());
            return last;
        }
    }

    private void count(long bytes, long written) {
        doneBytes += bytes;
        writtenBytes += written;
    }

    BackupReader reader(PartitionBackup backup) {
        return new BackupReader(store, backup, key);
    }

    SourceLog.Content read(PartitionBackup backup) throws IOException {
        List<ByteBuffer> batches = new ArrayList<>();
        reader(backup).forEachPart(part -> Batch.in(part).forEach(batch -> batches.add(batch.bytes())));
        return new SourceLog.Content(backup.startOffset(), backup.endOffset(), batches);
    }

    /** The sizes of the parts that the last backup has uploaded. */
    List<Integer> newParts() {
        return store.keys().stream()
                .filter(name -> name.endsWith(".part") && BackupObjects.serialOf(name) == serial)
                .map(name -> store.peek(name).remaining())
                .toList();
    }

    long newPartBytes() {
        return newParts().stream().mapToLong(Integer::longValue).sum();
    }
}
