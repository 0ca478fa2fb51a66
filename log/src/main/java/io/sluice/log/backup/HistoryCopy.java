/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import io.sluice.log.LogCorruptException;
import io.sluice.log.backup.BackupIndex.CopiedSegment;
import io.sluice.log.tier.Manifest;
import io.sluice.log.tier.ObjectName;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.log.tier.Trailer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Copies the segments below the tiered end of a pinned log. Nothing pins them, so the leader may delete
 * the oldest meanwhile. The history then begins after these.
 */
final class HistoryCopy {
    private final BackupUpload upload;
    private final PinnedLog log;
    private final PartitionObjects source;
    private final boolean sameGeneration;
    private final Map<Manifest.Entry, CopiedSegment> previous = new HashMap<>();
    private final List<CopiedSegment> history = new ArrayList<>();
    private long nextOffset;

    HistoryCopy(BackupUpload upload, PinnedLog log, BackupIndex reusable) {
        this.upload = upload;
        this.log = log;
        this.source =
                new PartitionObjects(upload.tier(), upload.topicId(), log.mark().generation(), upload.partition());
        this.sameGeneration = reusable.generation() == source.generation();
        this.nextOffset = log.startOffset();
        if (reusable.encrypted() == (upload.key() != null)) {
            reusable.history().forEach(segment -> previous.put(segment.entry(), segment));
        }
    }

    /** The segments have no gaps between them, and reach the tiered end. */
    List<CopiedSegment> run() throws IOException {
        long endOffset = log.mark().endOffset();
        String lastMissing = null;
        while (nextOffset < endOffset) {
            Manifest manifest = source.load().manifest();
            long oldest = manifest.entries().isEmpty()
                    ? manifest.startOffset()
                    : manifest.entries().get(0).baseOffset();
            if (oldest > nextOffset) {
                history.clear();
                nextOffset = Math.min(oldest, endOffset);
            }
            try {
                copyAll(manifest.entries());
                if (nextOffset != endOffset) {
                    throw new IOException("object " + source.manifestKey() + " lists no segment that ends at offset "
                            + endOffset + "; was the topic deleted, or its tiering turned off?");
                }
            } catch (LogCorruptException damage) {
                throw lost(damage);
            } catch (ObjectStore.NoSuchObjectException missing) {
                // A leader changes the manifest before it deletes, so an object that is missed twice is lost.
                if (missing.getMessage().equals(lastMissing)) {
                    throw lost(missing);
                }
                lastMissing = missing.getMessage();
            }
        }
        return history;
    }

    private static IOException lost(IOException cause) {
        return new IOException(
                cause.getMessage() + ". Put the object back, or delete the records below the second offset in its name",
                cause);
    }

    private void copyAll(List<Manifest.Entry> entries) throws IOException {
        for (Manifest.Entry entry : entries) {
            if (entry.endOffset() <= nextOffset || nextOffset >= log.mark().endOffset()) {
                continue;
            }
            if (entry.name().isPage()) {
                copyAll(source.page(entry.name()));
            } else {
                history.add(copy(entry));
                nextOffset = entry.endOffset();
            }
        }
    }

    private CopiedSegment copy(Manifest.Entry segment) throws IOException {
        Manifest.Entry entry = new Manifest.Entry(
                new ObjectName(segment.baseOffset(), segment.endOffset(), 0, false),
                segment.bytes(),
                segment.firstTimestampMs(),
                segment.maxTimestampMs());
        CopiedSegment known = previous.get(entry);
        if (known != null && (sameGeneration || known.digest().equals(trailerDigest(segment)))) {
            upload.progress().advanced(entry.bytes(), 0);
            return known;
        }
        CopiedSegment saved = new CopiedSegment(upload.serial(), trailerDigest(segment), entry);
        ObjectStore store = upload.tier().store();
        new SegmentObject(store, upload.prefix() + saved.name(), saved, upload.key())
                .copyFrom(new SegmentObject(store, source.key(segment.name()), saved, null), upload.tier(), this::pace);
        upload.progress().advanced(entry.bytes(), entry.bytes());
        return saved;
    }

    private void pace(long bytes, long written) throws IOException {
        upload.tier().uploadRate().pass(written);
        upload.progress().advanced(0, 0);
    }

    private Digest trailerDigest(Manifest.Entry segment) throws IOException {
        String key = source.key(segment.name());
        ByteBuffer trailer = upload.tier().store().get(key, segment.bytes()).bytes();
        Trailer.decode(trailer, segment, key);
        return Digest.ofPart(trailer, upload.key());
    }
}
