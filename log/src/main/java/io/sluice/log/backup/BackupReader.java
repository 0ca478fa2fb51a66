/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import io.sluice.log.TierMark;
import io.sluice.log.backup.BackupIndex.CopiedSegment;
import io.sluice.log.backup.BackupIndex.Part;
import io.sluice.log.tier.Manifest;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.log.tier.Trailer;
import io.sluice.log.tier.Upload;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Reads one partition of a backup. Every method blocks. Not thread-safe.
 *
 * <p>A damaged backup throws {@link LogCorruptException} or {@link ObjectStore.NoSuchObjectException}. Other failures,
 * such as {@link BackupKey.WrongKeyException}, say nothing about the backup.
 */
public final class BackupReader {
    /** Is given the parts in the order of the log. */
    @FunctionalInterface
    public interface PartConsumer {
        /** @param batches whole and verified, with any gaps and jumps between them. The consumer may keep or change them */
        void accept(ByteBuffer batches) throws IOException;
    }

    /** Where the local log continues after the tiered history: see {@link io.sluice.log.partition.TieredLog#restartAt}. */
    public record History(TierMark mark, Trailer trailer) {}

    private final ObjectStore store;
    private final PartitionBackup backup;
    private final BackupKey key;
    private BackupIndex index;

    /** @param key may be null. It is used only if the partition is encrypted */
    public BackupReader(ObjectStore store, PartitionBackup backup, BackupKey key) {
        this.store = store;
        this.backup = backup;
        this.key = key;
    }

    public PartitionBackup backup() {
        return backup;
    }

    /** All objects that it needs, with its index. This needs no key. */
    public List<String> keys() throws IOException {
        List<String> keys = new ArrayList<>();
        if (backup.hasIndex()) {
            keys.add(backup.indexKey());
        }
        index().history().forEach(segment -> keys.add(backup.prefix() + segment.name()));
        index().parts().forEach(part -> keys.add(backup.prefix() + part.name()));
        return keys;
    }

    /** Downloads and checks every byte. */
    public void verify(BackupProgress progress) throws IOException {
        for (CopiedSegment segment : index().history()) {
            SegmentObject object = object(segment);
            for (Trailer.Chunk chunk : trailer(segment).chunks()) {
                CRC32C crc = new CRC32C();
                crc.update(object.read(chunk.position(), chunk.bytes()));
                if ((int) crc.getValue() != chunk.crc()) {
                    throw BackupIndex.damaged(object.name());
                }
                progress.advanced(chunk.bytes(), 0);
            }
        }
        forEachPart(batches -> progress.advanced(batches.remaining(), 0));
    }

    /** The batches after the tiered history. The first may begin below the log start. */
    public void forEachPart(PartConsumer consumer) throws IOException {
        for (Part part : index().parts()) {
            consumer.accept(read(part));
        }
    }

    private ByteBuffer read(Part part) throws IOException {
        String objectKey = backup.prefix() + part.name();
        BackupKey needed = keyOf(objectKey);
        ByteBuffer content = store.get(objectKey, 0).bytes();
        ByteBuffer batches = needed == null ? content : needed.decrypt(content, Part.PURPOSE, "object " + objectKey);
        if (!Digest.ofPart(batches, needed).equals(part.digest())) {
            throw BackupIndex.damaged(objectKey);
        }
        return batches;
    }

    /** Null if the partition is not encrypted. */
    private BackupKey keyOf(String objectKey) throws IOException {
        if (index().encrypted() && key == null) {
            throw new BackupKey.WrongKeyException("object " + objectKey);
        }
        return index().encrypted() ? key : null;
    }

    private SegmentObject object(CopiedSegment segment) throws IOException {
        String objectKey = backup.prefix() + segment.name();
        return new SegmentObject(store, objectKey, segment, keyOf(objectKey));
    }

    public boolean hasHistory() throws IOException {
        return !index().history().isEmpty();
    }

    /**
     * Copies the tiered history into a new generation, unless that has a manifest already. All replicas may call this, at
     * once or later, and get the same answer.
     *
     * @param target in this reader's store
     * @return null if the partition has no tiered history
     */
    public History restoreHistory(PartitionObjects target) throws IOException {
        if (!hasHistory()) {
            return null;
        }
        CopiedSegment last = index().history().get(index().history().size() - 1);
        long endOffset = last.entry().endOffset();
        Trailer trailer = trailer(last);
        PartitionObjects.Stored stored = target.load();
        if (stored.version() == null) {
            try {
                stored = target.replace(
                        stored, copyHistory(target, trailer.epochs().epochAt(endOffset - 1)));
            } catch (ObjectStore.ConflictException anotherReplica) {
                stored = target.load();
            }
        }
        if (stored.manifest().endOffset() < endOffset) {
            throw new IOException("object " + target.manifestKey() + " does not reach offset " + endOffset);
        }
        return new History(new TierMark(target.generation(), endOffset, index().historyBytes()), trailer);
    }

    private Manifest copyHistory(PartitionObjects target, int lastEpoch) throws IOException {
        Manifest manifest = Manifest.EMPTY.claimedBy(0).startingAt(backup.startOffset());
        for (CopiedSegment segment : index().history()) {
            SegmentObject saved = object(segment);
            var restored = new SegmentObject(store, target.key(segment.entry().name()), segment, null);
            if (!restored.isWhole(saved.key())) {
                trailer(segment); // A damaged backup must not be blamed on the copy.
                restored.copyFrom(saved, target.tier(), BackupProgress.NONE);
            }
            manifest = manifest.plus(new Upload.Result(segment.entry(), lastEpoch, 0));
            List<Manifest.Entry> folded =
                    manifest.toFold(target.tier().settings().pageEntries());
            if (!folded.isEmpty()) {
                Manifest.Entry page = manifest.pageOf(folded);
                target.putPage(page.name(), folded);
                manifest = manifest.replacing(folded, List.of(page));
            }
        }
        return manifest;
    }

    private Trailer trailer(CopiedSegment segment) throws IOException {
        SegmentObject object = object(segment);
        ByteBuffer content = object.trailer();
        if (!Digest.ofPart(content, object.key()).equals(segment.digest())) {
            throw BackupIndex.damaged(object.name());
        }
        return Trailer.decode(content, segment.entry(), object.name());
    }

    private BackupIndex index() throws IOException {
        if (index == null) {
            index = BackupIndex.load(store, backup);
        }
        return index;
    }
}
