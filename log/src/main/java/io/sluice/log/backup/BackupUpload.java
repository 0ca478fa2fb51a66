/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import io.sluice.log.LogCorruptException;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.Tier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves one partition for one backup. It holds the indexes and one part in memory.
 *
 * @param key null if the backup is not encrypted
 */
public record BackupUpload(
        Tier tier, long serial, UUID topicId, int partition, BackupKey key, BackupProgress progress) {
    private static final Logger LOG = LoggerFactory.getLogger(BackupUpload.class);

    /**
     * This blocks, and leaves the log pinned. The result starts later than the log if tiered segments were deleted
     * before they could be copied.
     *
     * @param previous the same partition in an earlier backup, whose objects may be reused; or null
     * @throws LogCorruptException with an offset if this replica is damaged
     */
    public PartitionBackup run(PinnedLog log, PartitionBackup previous) throws IOException {
        progress.advanced(0, 0);
        BackupIndex reusable = reusable(previous);
        BackupIndex index;
        try (PinnedReader reader = new PinnedReader(log)) {
            PinnedReader.Boundary first = reader.first();
            index = new BackupIndex(
                    key != null,
                    log.mark().generation(),
                    new HistoryCopy(this, log, reusable).run(),
                    new PartsUpload(this, reader, log.mayBeCompacted(), reusable).run(first));
        }
        long start = startOf(index, log);
        if (index.isEmpty()) {
            return PartitionBackup.empty(topicId, partition, start, log.endOffset());
        }
        ByteBuffer content = index.encode();
        Digest digest = Digest.of(content);
        boolean unchanged = !reusable.isEmpty() && digest.equals(previous.indexDigest());
        PartitionBackup backup = new PartitionBackup(
                topicId,
                partition,
                start,
                log.endOffset(),
                index.bytes(),
                unchanged ? previous.indexSerial() : serial,
                digest);
        if (!unchanged) {
            put(backup.indexKey(), content, 0);
        }
        return backup;
    }

    private BackupIndex reusable(PartitionBackup previous) throws IOException {
        if (previous == null || !previous.hasIndex()) {
            return BackupIndex.EMPTY;
        }
        try {
            return BackupIndex.load(tier.store(), previous).retaining(BackupObjects.namesIn(tier.store(), prefix()));
        } catch (LogCorruptException | ObjectStore.NoSuchObjectException damage) {
            LOG.warn("{}; the partition is uploaded again. Verify the earlier backups", damage.getMessage());
            return BackupIndex.EMPTY;
        }
    }

    private long startOf(BackupIndex index, PinnedLog log) {
        long start = index.history().isEmpty()
                ? log.localStartOffset()
                : Math.max(log.startOffset(), index.history().get(0).entry().baseOffset());
        if (start > log.startOffset()) {
            LOG.warn(
                    "partition {} of topic {}: the tiered offsets {} to {} were deleted during the backup, which starts after them",
                    partition,
                    topicId,
                    log.startOffset(),
                    start - 1);
        }
        return start;
    }

    String prefix() {
        return BackupObjects.prefix(topicId, partition);
    }

    /** @param newBytes of batches that the progress does not count yet */
    void put(String objectKey, ByteBuffer content, long newBytes) throws IOException {
        tier.uploadRate().pass(content.remaining());
        tier.store().put(objectKey, ObjectStore.Content.of(content));
        progress.advanced(newBytes, content.remaining());
    }
}
