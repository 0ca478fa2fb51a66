/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import io.sluice.log.LogCorruptException;
import io.sluice.log.LogView;
import io.sluice.log.NotCachedException;
import io.sluice.log.OffsetOutOfRangeException;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.Segment;
import io.sluice.log.segment.SegmentSet;
import io.sluice.log.segment.SegmentedView;
import java.io.IOException;
import java.util.List;

/**
 * Finds the records of one partition in the store: manifest, page, trailer, chunk. Nothing here blocks. Each step throws
 * {@link NotCachedException} until its download has arrived. Thread-safe.
 */
public final class TierReader {
    private static final int CHUNKS_AHEAD = 4;
    private static final long ENTRY_HEAP_BYTES = 100;
    private static final long USUAL_HEAP_BYTES = 4096;

    /** A chunk and its object. */
    record Place(Manifest.Entry object, Trailer trailer, Trailer.Chunk chunk) {}

    private final PartitionObjects objects;
    private final DownloadCache<Object> indexes;
    private final String manifestKey;

    public TierReader(PartitionObjects objects) {
        this.objects = objects;
        this.indexes = objects.tier().indexes();
        this.manifestKey = objects.manifestKey();
    }

    public PartitionObjects objects() {
        return objects;
    }

    /** After the store was rolled back, the cached manifest would lead to the records that had these offsets before. */
    public void forgetManifest() {
        indexes.forget(manifestKey);
    }

    /** A manifest that reaches an offset which this replica knows to be tiered. */
    Manifest manifest(long endOffset) throws IOException {
        while (true) {
            Manifest known = (Manifest) indexes.get(manifestKey, USUAL_HEAP_BYTES, () -> load(endOffset));
            if (known.endOffset() >= endOffset) {
                return known;
            }
            indexes.forget(manifestKey);
        }
    }

    private DownloadCache.Sized<Object> load(long endOffset) throws IOException {
        PartitionObjects.Stored stored = objects.load();
        if (stored.manifest().endOffset() < endOffset) {
            throw new LogCorruptException("object " + manifestKey
                    + (stored.version() == null ? " is missing in the store" : " does not reach offset " + endOffset));
        }
        return sized(
                stored.manifest(),
                ENTRY_HEAP_BYTES * stored.manifest().entries().size());
    }

    /** The segments that an entry stands for. */
    @SuppressWarnings("unchecked") // the key of a page leads to nothing else
    List<Manifest.Entry> segments(Manifest.Entry entry) throws IOException {
        return !entry.name().isPage()
                ? List.of(entry)
                : (List<Manifest.Entry>) indexes.get(objects.key(entry.name()), USUAL_HEAP_BYTES, listed(() -> {
                    List<Manifest.Entry> page = objects.page(entry.name());
                    return sized(page, ENTRY_HEAP_BYTES * page.size());
                }));
    }

    Trailer trailer(Manifest.Entry segment) throws IOException {
        return (Trailer) indexes.get(objects.key(segment.name()), USUAL_HEAP_BYTES, listed(() -> {
            Trailer trailer = objects.trailer(segment);
            return sized(trailer, trailer.heapBytes());
        }));
    }

    private static DownloadCache.Sized<Object> sized(Object index, long bytes) {
        return new DownloadCache.Sized<>(index, Math.max(bytes, USUAL_HEAP_BYTES));
    }

    /** Retention may have deleted a missing object. The reader's next attempt loads the manifest again, which tells. */
    <V> DownloadCache.Download<V> listed(DownloadCache.Download<V> download) {
        return () -> {
            try {
                return download.run();
            } catch (ObjectStore.NoSuchObjectException missing) {
                indexes.forget(manifestKey);
                throw new LogCorruptException(missing.getMessage());
            }
        };
    }

    /** The segment that holds an offset below the local start. */
    Manifest.Entry segmentAt(long offset) throws IOException {
        Manifest manifest = manifest(offset + 1);
        if (offset < manifest.startOffset()) {
            throw new OffsetOutOfRangeException(
                    "offset " + offset + " is below the log start " + manifest.startOffset());
        }
        List<Manifest.Entry> segments =
                segments(manifest.entries().get(Manifest.firstEndingAfter(manifest.entries(), offset)));
        return segments.get(Manifest.firstEndingAfter(segments, offset));
    }

    /** The first chunk with a batch at or after an offset; null if none begins below the limit. Compaction leaves gaps. */
    Place locate(long offset, long limit) throws IOException {
        for (long next = offset; next < limit; ) {
            Manifest.Entry segment = segmentAt(next);
            Trailer trailer = trailer(segment);
            for (Trailer.Chunk chunk : trailer.chunks()) {
                if (chunk.endOffset() > next) {
                    return chunk.baseOffset() < limit ? new Place(segment, trailer, chunk) : null;
                }
            }
            next = segment.endOffset();
        }
        return null;
    }

    /** A chunk as a log that has the offsets between {@code start} and {@code end}. */
    LogView open(Place place, long start, long end) throws IOException {
        Trailer.Chunk chunk = place.chunk();
        LogContext logs = objects.tier().logs();
        Segment file = objects.tier().chunks().get(objects.key(place.object().name()), chunk, this);
        long visibleEnd = Math.min(end, chunk.endOffset());
        return new SegmentedView(
                new SegmentSet(logs.files(), logs.openSegments(), file.path().getParent(), List.of(file), start),
                start,
                visibleEnd,
                visibleEnd,
                chunk.endOffset(),
                -1,
                place.trailer().epochs(),
                logs);
    }

    /** The next read downloads a chunk again, whose file in the cache is damaged. */
    void discard(Place place, LogCorruptException damage) {
        objects.tier().chunks().discard(objects.key(place.object().name()), place.chunk(), damage);
    }

    void readAhead(Place from, long limit) {
        try {
            Place next = from;
            for (int i = 0; i < CHUNKS_AHEAD && (next = locate(next.chunk().endOffset(), limit)) != null; i++) {
                objects.tier().chunks().prefetch(objects.key(next.object().name()), next.chunk(), this);
            }
        } catch (IOException notNow) {
            // The next trailer is on its way, or the reader will meet the error itself.
        }
    }
}
