/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.restore;

import io.sluice.backup.tiered.MetadataBackup;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.Restores;
import io.sluice.log.LogCorruptException;
import io.sluice.log.tier.JumpSegment;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.log.tier.Tier;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds a {@link JumpSegment} to every restored partition. An attempt continues where the one before has failed. */
final class PartitionJumps {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionJumps.class);
    private static final int PARTITIONS_AT_ONCE = 8;

    private final Tier tier;
    private final int restores;
    private final Queue<PartitionObjects> pending = new ConcurrentLinkedQueue<>();

    PartitionJumps(ClusterImage image, Tier tier) {
        this.tier = tier;
        this.restores = Restores.count(image);
        image.topics().values().stream().filter(MetadataBackup::isSaved).forEach(topic -> {
            int generation = image.tier().generation(topic.id());
            for (int partition = 0; partition < topic.partitions().size(); partition++) {
                pending.add(new PartitionObjects(tier, topic.id(), generation, partition));
            }
        });
    }

    /** This blocks. */
    void run() throws IOException {
        CompletableFuture<?>[] workers = Stream.generate(() ->
                        CompletableFuture.runAsync(this::work, tier.threads().downloads()))
                .limit(PARTITIONS_AT_ONCE)
                .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(workers).get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof UncheckedIOException outage) {
                throw outage.getCause();
            }
            throw new IllegalStateException(failed.getCause());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node is stopping");
        }
    }

    private void work() {
        for (PartitionObjects next = pending.poll(); next != null; next = pending.poll()) {
            try {
                JumpSegment.append(next, restores);
            } catch (LogCorruptException damaged) {
                LOG.error(
                        "{}; its partition stays offline. Put the object back and restore again, or new records get old offsets",
                        damaged.getMessage());
            } catch (IOException outage) {
                pending.add(next);
                throw new UncheckedIOException(outage);
            }
        }
    }
}
