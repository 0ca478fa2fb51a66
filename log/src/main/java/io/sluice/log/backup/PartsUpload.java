/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import io.sluice.log.backup.BackupIndex.Part;
import io.sluice.log.backup.PinnedReader.Boundary;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Divides the local batches of a pinned log into parts. Wherever a part of the previous backup still equals the log, it is
 * reused. The batches between such parts are uploaded.
 */
final class PartsUpload {
    /** A part is small below this fraction of the full size. */
    private static final int SMALL_DIVISOR = 8;

    private final BackupUpload upload;
    private final PinnedReader log;
    private final boolean mayBeCompacted;
    private final long partBytes;
    private final Map<Long, Part> previous = new HashMap<>();
    private final List<Part> parts = new ArrayList<>();

    PartsUpload(BackupUpload upload, PinnedReader log, boolean mayBeCompacted, BackupIndex reusable) {
        this.upload = upload;
        this.log = log;
        this.mayBeCompacted = mayBeCompacted;
        this.partBytes = 2L * upload.tier().settings().chunkBytes();
        if (reusable.encrypted() == (upload.key() != null)) {
            reusable.parts().forEach(part -> previous.put(part.baseOffset(), part));
        }
    }

    List<Part> run(Boundary first) throws IOException {
        Boundary saved = first;
        Boundary at = first;
        long lastBatchAt = -1;
        while (at.position() < log.size()) {
            // This header confirms the length of the batch before it, so no memory is taken for a damaged length.
            Batch header = log.header(at);
            Part same = previous.get(header.baseOffset());
            if (same != null && isAt(same, at.position())) {
                save(saved, at, lastBatchAt);
                parts.add(same);
                upload.progress().advanced(same.bytes(), 0);
                at = new Boundary(at.position() + same.bytes(), same.endOffset());
                saved = at;
            } else {
                if (at.position() - saved.position() >= partBytes) {
                    save(saved, at, lastBatchAt);
                    saved = at;
                }
                lastBatchAt = at.position();
                at = at.after(header);
            }
        }
        save(saved, at, lastBatchAt);
        return parts;
    }

    /** Two logs with the same batch at an offset have the same batches before it, unless compaction has changed them. */
    private boolean isAt(Part part, long position) throws IOException {
        return part.bytes() <= log.size() - position
                && part.lastHeaderHash() == headerHash(log.read(position + part.lastBatchAt(), BatchHeader.SIZE))
                && (!mayBeCompacted
                        || part.digest().equals(Digest.ofPart(log.read(position, part.bytes()), upload.key())));
    }

    private long headerHash(ByteBuffer header) {
        return Digest.ofPart(header, upload.key()).high();
    }

    private void save(Boundary from, Boundary to, long lastBatchAt) throws IOException {
        if (from.equals(to)) {
            return;
        }
        Boundary start = mergeSmallParts(from, to);
        ByteBuffer batches = log.verified(start, to);
        int last = (int) (lastBatchAt - start.position());
        BackupKey key = upload.key();
        Part part = new Part(
                upload.serial(),
                Digest.ofPart(batches, key),
                BatchHeader.baseOffset(batches, 0),
                to.offset(),
                batches.remaining(),
                last,
                headerHash(batches.slice(last, BatchHeader.SIZE)));
        upload.put(
                upload.prefix() + part.name(),
                key == null ? batches : key.encrypt(batches, Part.PURPOSE),
                to.position() - from.position());
        parts.add(part);
    }

    /**
     * A new part takes in the small ones before it, unless they have more than twice its size. So their number, and how
     * often a byte is uploaded, grow only with the logarithm of the number of backups.
     */
    private Boundary mergeSmallParts(Boundary from, Boundary to) {
        Boundary start = from;
        while (!parts.isEmpty()) {
            Part last = parts.get(parts.size() - 1);
            long bytes = to.position() - start.position();
            if (last.bytes() >= partBytes / SMALL_DIVISOR || last.bytes() > 2 * bytes || bytes >= partBytes) {
                break;
            }
            parts.remove(parts.size() - 1);
            start = new Boundary(start.position() - last.bytes(), last.baseOffset());
        }
        return start;
    }
}
