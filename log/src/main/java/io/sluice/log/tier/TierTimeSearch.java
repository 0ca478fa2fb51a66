/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import io.sluice.log.LogView;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Finds tiered records by their time. The largest timestamps lead from the manifest through a page and a trailer to one chunk.
 *
 * @param start the log start
 * @param end the local start
 */
record TierTimeSearch(TierReader reader, long start, long end) {
    private static final LogView.Bound ALL = LogView.Bound.HIGH_WATERMARK;

    /** The first match in the order of the offsets; null if there is none. */
    LogView.TimestampedOffset firstAtOrAfter(long timestampMs) throws IOException {
        Manifest manifest = reader.manifest(end);
        long from = Math.max(start, manifest.startOffset());
        for (Manifest.Entry entry : manifest.entries()) {
            for (Manifest.Entry segment :
                    mayHold(entry, from, timestampMs) ? reader.segments(entry) : List.<Manifest.Entry>of()) {
                LogView.TimestampedOffset found =
                        mayHold(segment, from, timestampMs) ? firstIn(segment, from, timestampMs) : null;
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }

    private boolean mayHold(Manifest.Entry entry, long from, long timestampMs) {
        return entry.maxTimestampMs() >= timestampMs && entry.endOffset() > from && entry.baseOffset() < end;
    }

    private LogView.TimestampedOffset firstIn(Manifest.Entry segment, long from, long timestampMs) throws IOException {
        Trailer trailer = reader.trailer(segment);
        for (Trailer.Chunk chunk : trailer.chunks()) {
            if (chunk.maxTimestampMs() >= timestampMs && chunk.endOffset() > from && chunk.baseOffset() < end) {
                LogView.TimestampedOffset found = reader.open(new TierReader.Place(segment, trailer, chunk), from, end)
                        .offsetForTimestamp(timestampMs, ALL);
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }

    /** The first record with the largest timestamp. It begins with the local log's, which is null if that is empty. */
    LogView.TimestampedOffset latest(LogView.TimestampedOffset local) throws IOException {
        Manifest manifest = reader.manifest(end);
        return latestIn(manifest.entries(), Math.max(start, manifest.startOffset()), local);
    }

    private LogView.TimestampedOffset latestIn(
            List<Manifest.Entry> entries, long from, LogView.TimestampedOffset before) throws IOException {
        LogView.TimestampedOffset best = before;
        for (Manifest.Entry entry : latestFirst(entries, Manifest.Entry::maxTimestampMs)) {
            if (mayHold(entry, from, Long.MIN_VALUE) && beats(entry.maxTimestampMs(), entry.baseOffset(), best)) {
                best = entry.name().isPage()
                        ? latestIn(reader.segments(entry), from, best)
                        : latestIn(entry, from, best);
            }
        }
        return best;
    }

    private LogView.TimestampedOffset latestIn(Manifest.Entry segment, long from, LogView.TimestampedOffset before)
            throws IOException {
        LogView.TimestampedOffset best = before;
        Trailer trailer = reader.trailer(segment);
        for (Trailer.Chunk chunk : latestFirst(trailer.chunks(), Trailer.Chunk::maxTimestampMs)) {
            if (chunk.endOffset() > from
                    && chunk.baseOffset() < end
                    && beats(chunk.maxTimestampMs(), chunk.baseOffset(), best)) {
                LogView.TimestampedOffset found = reader.open(new TierReader.Place(segment, trailer, chunk), from, end)
                        .offsetOfMaxTimestamp(ALL);
                if (found != null && beats(found.timestampMs(), found.offset(), best)) {
                    best = found;
                }
            }
        }
        return best;
    }

    private static <T> List<T> latestFirst(List<T> parts, ToLongFunction<T> maxTimestampMs) {
        return parts.stream()
                .sorted(Comparator.comparingLong(maxTimestampMs).reversed())
                .toList();
    }

    private static boolean beats(long timestampMs, long offset, LogView.TimestampedOffset best) {
        return best == null
                || timestampMs > best.timestampMs()
                || (timestampMs == best.timestampMs() && offset < best.offset());
    }

    /** Assumes that the records of a segment came at an even rate. It downloads none of them. */
    long estimateAt(long offset) throws IOException {
        Manifest.Entry segment = reader.segmentAt(offset);
        double part = (double) (offset - segment.baseOffset()) / (segment.endOffset() - segment.baseOffset());
        long firstMs = segment.firstTimestampMs() < 0 ? segment.maxTimestampMs() : segment.firstTimestampMs();
        return firstMs + (long) (part * (segment.maxTimestampMs() - firstMs));
    }
}
