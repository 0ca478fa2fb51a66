/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import io.sluice.log.LogCorruptException;
import io.sluice.log.backup.BackupIndex.CopiedSegment;
import io.sluice.log.file.LogFile;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.Tier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * A tiered segment in the store: that of a topic, or its copy in a backup. An encrypted copy has the batches in pieces of
 * {@value #PIECE_BYTES} bytes, and then the trailer. Each of these is encrypted by itself. Every method blocks.
 *
 * @param name the key of the object
 * @param key null if the object is not encrypted
 */
record SegmentObject(ObjectStore store, String name, CopiedSegment segment, BackupKey key) {
    private static final int PIECE_BYTES = 64 << 10;
    private static final int TRANSFER_BYTES = 64 * PIECE_BYTES;
    private static final String TRAILER = "trailer";

    /** The caller compares it with the digest. */
    ByteBuffer trailer() throws IOException {
        ByteBuffer stored = store.get(name, storedBefore(batchBytes())).bytes();
        return key == null ? stored : key.decrypt(stored, TRAILER, "object " + name);
    }

    /** Whether the object has its length and its trailer. */
    boolean isWhole(BackupKey digestKey) throws IOException {
        try {
            return Digest.ofPart(trailer(), digestKey).equals(segment.digest());
        } catch (ObjectStore.NoSuchObjectException | LogCorruptException missingOrShort) {
            return false;
        }
    }

    /** A range of the batches. Read the {@link #trailer} first, which tells a wrong key from damage. */
    ByteBuffer read(long position, int bytes) throws IOException {
        if (key == null) {
            return readStored(position, position + bytes);
        }
        long from = position / PIECE_BYTES * PIECE_BYTES;
        long to = Math.min(batchBytes(), Math.ceilDiv(position + bytes, PIECE_BYTES) * PIECE_BYTES);
        ByteBuffer stored = readStored(storedBefore(from), storedBefore(to));
        ByteBuffer plain = ByteBuffer.allocate((int) (to - from));
        for (long at = from; at < to; at += PIECE_BYTES) {
            int length = (int) Math.min(PIECE_BYTES, to - at) + BackupKey.OVERHEAD_BYTES;
            plain.put(decrypt(stored.slice((int) (storedBefore(at) - storedBefore(from)), length), at));
        }
        return plain.slice((int) (position - from), bytes);
    }

    @SuppressWarnings("UnusedException") // The key has fitted the trailer, so its message would mislead.
    private ByteBuffer decrypt(ByteBuffer piece, long position) throws LogCorruptException {
        try {
            return key.decrypt(piece, purpose(position), "object " + name);
        } catch (BackupKey.WrongKeyException ofAnotherPlace) {
            throw BackupIndex.damaged(name);
        }
    }

    private ByteBuffer readStored(long from, long to) throws IOException {
        ByteBuffer stored = ByteBuffer.allocate((int) (to - from));
        store.read(name, from, stored);
        return stored.flip();
    }

    /**
     * Writes this object. Between plain objects the store copies. Otherwise the segment passes through a file in the
     * tier's cache, because a store may read its upload several times.
     *
     * @param transferred is told of the bytes that pass through this node
     */
    void copyFrom(SegmentObject source, Tier tier, BackupProgress transferred) throws IOException {
        if (key == null && source.key == null) {
            store.copy(source.name, name);
            // A server that does not know copies may store an empty object, and report success.
            if (!isWhole(null)) {
                throw new IOException("the copy of object " + source.name
                        + " differs from it. Check that the store supports CopyObject");
            }
            return;
        }
        ByteBuffer trailer = source.trailer();
        Path path = tier.chunks().nextFile();
        try (LogFile file = tier.logs().files().create(path)) {
            for (long at = 0; at < batchBytes(); at += TRANSFER_BYTES) {
                int bytes = (int) Math.min(TRANSFER_BYTES, batchBytes() - at);
                append(source.read(at, bytes), at, file);
                transferred.advanced(bytes, bytes);
            }
            store.put(
                    name,
                    new ObjectStore.Content(
                            file, 0, file.size(), key == null ? trailer : key.encrypt(trailer, TRAILER)));
        } finally {
            tier.logs().files().delete(path);
        }
    }

    private void append(ByteBuffer batches, long position, LogFile file) throws IOException {
        for (int at = 0; at < batches.remaining(); at += PIECE_BYTES) {
            ByteBuffer piece = batches.slice(at, Math.min(PIECE_BYTES, batches.remaining() - at));
            ByteBuffer stored = key == null ? piece : key.encrypt(piece, purpose(position + at));
            while (stored.hasRemaining()) {
                file.append(stored);
            }
        }
    }

    private String purpose(long position) {
        return "segment " + segment.digest() + " " + position;
    }

    private long batchBytes() {
        return segment.entry().bytes();
    }

    /** @param position the start of a piece, or the end of the batches */
    private long storedBefore(long position) {
        return key == null ? position : position + Math.ceilDiv(position, PIECE_BYTES) * BackupKey.OVERHEAD_BYTES;
    }
}
