/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * What the manifest of a backup says of one partition. Big-endian.
 *
 * <pre>
 *   topicId 16 bytes | partition int32 | startOffset int64 | endOffset int64 | bytes int64 | indexSerial int64 | indexDigest 16 bytes
 * </pre>
 *
 * @param startOffset the log start, which may lie inside the first batch or in a gap before it
 * @param bytes of the batches, with the tiered history
 * @param indexSerial of the backup that wrote the index; -1 if the partition has no objects
 */
public record PartitionBackup(
        UUID topicId,
        int partition,
        long startOffset,
        long endOffset,
        long bytes,
        long indexSerial,
        Digest indexDigest) {
    /** What {@link #write} needs. */
    public static final int BYTES = 52 + Digest.BYTES;

    /** A partition without batches. */
    public static PartitionBackup empty(UUID topicId, int partition, long startOffset, long endOffset) {
        return new PartitionBackup(topicId, partition, startOffset, endOffset, 0, -1, Digest.NONE);
    }

    public static PartitionBackup read(ByteBuffer in) {
        return new PartitionBackup(
                new UUID(in.getLong(), in.getLong()),
                in.getInt(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                Digest.read(in));
    }

    public void write(ByteBuffer out) {
        out.putLong(topicId.getMostSignificantBits()).putLong(topicId.getLeastSignificantBits());
        out.putInt(partition).putLong(startOffset).putLong(endOffset).putLong(bytes);
        indexDigest.write(out.putLong(indexSerial));
    }

    /** The folder of its objects. */
    public String prefix() {
        return BackupObjects.prefix(topicId, partition);
    }

    boolean hasIndex() {
        return indexSerial >= 0;
    }

    String indexKey() {
        return prefix() + BackupObjects.name(indexSerial, indexDigest, "index");
    }
}
