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

    /** Where the local log continues after the tiered history: see {@link io.sluice.log.TieredLog#restartAt}. */
    public record History(TierMark mark, Trailer trailer) {}

    private final ObjectStore store;
    private final PartitionBackup backup;
    private final BackupKey key;
    private BackupIndex index;

    /** @param key may be null. It is used only if the parts are encrypted */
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
            String objectKey = backup.prefix() + segment.name();
            for (Trailer.Chunk chunk : trailer(segment).chunks()) {
                ByteBuffer bytes = ByteBuffer.allocate(chunk.bytes());
                store.read(objectKey, chunk.position(), bytes);
                CRC32C crc = new CRC32C();
                crc.update(bytes.flip());
                if ((int) crc.getValue() != chunk.crc()) {
                    throw BackupIndex.damaged(objectKey);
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
        boolean encrypted = index().encrypted();
        if (encrypted && key == null) {
            throw new BackupKey.WrongKeyException("object " + objectKey);
        }
        ByteBuffer content = store.get(objectKey, 0).bytes();
        ByteBuffer batches = encrypted ? key.decrypt(content, Part.PURPOSE, "object " + objectKey) : content;
        if (!Digest.ofPart(batches, encrypted ? key : null).equals(part.digest())) {
            throw BackupIndex.damaged(objectKey);
        }
        return batches;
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
            String restoredKey = target.key(segment.entry().name());
            if (!segment.isAt(store, restoredKey)) {
                trailer(segment); // A damaged backup must not be blamed on the copy.
                segment.copy(store, backup.prefix() + segment.name(), restoredKey);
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
        String objectKey = backup.prefix() + segment.name();
        ByteBuffer content = store.get(objectKey, segment.entry().bytes()).bytes();
        if (!Digest.of(content).equals(segment.digest())) {
            throw BackupIndex.damaged(objectKey);
        }
        return Trailer.decode(content, segment.entry(), objectKey);
    }

    private BackupIndex index() throws IOException {
        if (index == null) {
            index = BackupIndex.load(store, backup);
        }
        return index;
    }
}
