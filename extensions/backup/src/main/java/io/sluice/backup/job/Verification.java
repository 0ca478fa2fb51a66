/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.job;

import io.sluice.backup.catalog.BackupInfo;
import io.sluice.backup.catalog.BackupManifest;
import io.sluice.backup.tiered.SavedMetadata;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.log.LogCorruptException;
import io.sluice.log.backup.BackupReader;
import io.sluice.log.backup.PartitionBackup;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** Reads every byte of one backup, and reports damage as warnings of the job. It blocks the job's thread. */
final class Verification {
    private final BackupNode here;
    private final RunningJob job;
    private final Queue<PartitionBackup> unchecked = new ConcurrentLinkedQueue<>();
    private volatile boolean whole = true;

    Verification(BackupNode here, RunningJob job) {
        this.here = here;
        this.job = job;
    }

    /** @throws IOException if that can't be told, as in an outage or with a wrong key */
    boolean isWhole(BackupInfo backup) throws IOException {
        ClusterImage saved;
        try {
            BackupManifest manifest = BackupManifest.read(here.store(), backup.serial(), here.key());
            saved = SavedMetadata.decode(manifest.metadata(), manifest.info().encrypted());
            unchecked.addAll(manifest.partitions());
        } catch (LogCorruptException | ObjectStore.NoSuchObjectException damage) {
            job.warn(damage.getMessage());
            return false;
        }
        job.plan(unchecked.size(), 0);
        job.await(CompletableFuture.allOf(
                Stream.generate(() -> CompletableFuture.runAsync(() -> checkPartitions(saved), here.transfers()))
                        .limit(BackupNode.TRANSFER_THREADS)
                        .toArray(CompletableFuture[]::new)));
        return whole;
    }

    private void checkPartitions(ClusterImage saved) {
        for (PartitionBackup next = unchecked.poll(); next != null; next = unchecked.poll()) {
            try {
                new BackupReader(here.store(), next, here.key()).verify((bytes, uploaded) -> advanced(bytes));
            } catch (LogCorruptException | ObjectStore.NoSuchObjectException damage) {
                whole = false;
                job.warn(saved.topic(next.topicId()).orElseThrow().name() + "-" + next.partition() + ": "
                        + damage.getMessage());
            } catch (IOException failure) {
                unchecked.clear();
                throw new UncheckedIOException(failure);
            }
            job.advance(1, 0);
        }
    }

    private void advanced(long bytes) throws IOException {
        job.advance(0, bytes);
        job.checkMayRun();
        here.tier().downloadRate().pass(bytes);
    }
}
