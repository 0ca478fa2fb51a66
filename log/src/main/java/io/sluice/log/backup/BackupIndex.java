/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import io.sluice.log.LogCorruptException;
import io.sluice.log.format.CheckedFormat;
import io.sluice.log.tier.Manifest;
import io.sluice.log.tier.ObjectName;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The objects of one partition in one backup, in the order of the log. Big-endian.
 *
 * <pre>
 *    0  header of {@link CheckedFormat}: "SLBI", version 1
 *   12  encrypted int8 | generation int32 | segments int32
 *   21  for each segment:
 *       serial int64 | digest 16 bytes | baseOffset int64 | endOffset int64 | bytes int64 | firstTimestampMs int64 | maxTimestampMs int64
 *       parts up to the end:
 *       serial int64 | digest 16 bytes | baseOffset int64 | endOffset int64 | bytes int32 | lastBatchAt int32 | lastHeaderHash int64
 * </pre>
 *
 * @param encrypted whether the segments and parts are
 * @param generation of the tiered topic from which the history was copied
 */
record BackupIndex(boolean encrypted, int generation, List<CopiedSegment> history, List<Part> parts) {
    static final BackupIndex EMPTY = new BackupIndex(false, 0, List.of(), List.of());

    private static final CheckedFormat FORMAT = new CheckedFormat("backup index", 0x534C4249, (short) 1);
    private static final int HEAD_BYTES = 9;
    private static final int SEGMENT_BYTES = 48 + Digest.BYTES;
    private static final int PART_BYTES = 40 + Digest.BYTES;

    /**
     * The copy of a tiered segment.
     *
     * @param digest of its trailer, which has the CRCs of the rest
     * @param entry for a restored manifest. It has epoch 0, because a leader leaves the objects of higher epochs alone
     */
    record CopiedSegment(long serial, Digest digest, Manifest.Entry entry) {
        String name() {
            return BackupObjects.name(serial, digest, "segment");
        }
    }

    /**
     * A run of whole batches.
     *
     * @param lastHeaderHash covers the offset, epoch, time and CRC of the last batch
     */
    record Part(
            long serial,
            Digest digest,
            long baseOffset,
            long endOffset,
            int bytes,
            int lastBatchAt,
            long lastHeaderHash) {
        static final String PURPOSE = "part";

        String name() {
            return BackupObjects.name(serial, digest, "part");
        }
    }

    boolean isEmpty() {
        return history.isEmpty() && parts.isEmpty();
    }

    long historyBytes() {
        return history.stream().mapToLong(segment -> segment.entry().bytes()).sum();
    }

    long bytes() {
        return historyBytes() + parts.stream().mapToLong(Part::bytes).sum();
    }

    /** Leaves out the objects that have other names. */
    BackupIndex retaining(Set<String> names) {
        return new BackupIndex(
                encrypted,
                generation,
                history.stream()
                        .filter(segment -> names.contains(segment.name()))
                        .toList(),
                parts.stream().filter(part -> names.contains(part.name())).toList());
    }

    ByteBuffer encode() {
        ByteBuffer out = FORMAT.begin(HEAD_BYTES + SEGMENT_BYTES * history.size() + PART_BYTES * parts.size());
        out.put((byte) (encrypted ? 1 : 0)).putInt(generation).putInt(history.size());
        for (CopiedSegment segment : history) {
            Manifest.Entry entry = segment.entry();
            segment.digest().write(out.putLong(segment.serial()));
            out.putLong(entry.baseOffset()).putLong(entry.endOffset()).putLong(entry.bytes());
            out.putLong(entry.firstTimestampMs()).putLong(entry.maxTimestampMs());
        }
        for (Part part : parts) {
            part.digest().write(out.putLong(part.serial()));
            out.putLong(part.baseOffset()).putLong(part.endOffset()).putInt(part.bytes());
            out.putInt(part.lastBatchAt()).putLong(part.lastHeaderHash());
        }
        return FORMAT.seal(out);
    }

    static BackupIndex load(ObjectStore store, PartitionBackup backup) throws IOException {
        if (!backup.hasIndex()) {
            return EMPTY;
        }
        ByteBuffer content = store.get(backup.indexKey(), 0).bytes();
        if (!Digest.of(content).equals(backup.indexDigest())) {
            throw damaged(backup.indexKey());
        }
        ByteBuffer in = FORMAT.open(content, HEAD_BYTES, "object " + backup.indexKey());
        boolean encrypted = in.get() == 1;
        int generation = in.getInt();
        List<CopiedSegment> history = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            history.add(new CopiedSegment(in.getLong(), Digest.read(in), readEntry(in)));
        }
        List<Part> parts = new ArrayList<>();
        while (in.hasRemaining()) {
            parts.add(new Part(
                    in.getLong(), Digest.read(in), in.getLong(), in.getLong(), in.getInt(), in.getInt(), in.getLong()));
        }
        return new BackupIndex(encrypted, generation, history, parts);
    }

    private static Manifest.Entry readEntry(ByteBuffer in) {
        return new Manifest.Entry(
                new ObjectName(in.getLong(), in.getLong(), 0, false), in.getLong(), in.getLong(), in.getLong());
    }

    static LogCorruptException damaged(String key) {
        return CheckedFormat.corrupt("object " + key, "is damaged: its checksum is wrong");
    }
}
