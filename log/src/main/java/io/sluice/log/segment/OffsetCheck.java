/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.LogCorruptException;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Verifies the offsets in a part of a segment that may have gaps, on any thread. Only the fingerprint shows whether a
 * batch has moved within a gap, so the first check reads all headers. It keeps partial sums, and later checks read only
 * between two of these. An instance is valid until its segment is truncated.
 */
final class OffsetCheck {
    private static final int INTERVAL_BYTES = 256 << 10;

    /** The first batches of the segment. */
    private record Prefix(int bytes, long fingerprint) {}

    private final Segment segment;
    private final SegmentHandle handle;

    /** By their end offset. They need about 400 kB for each GB, so the collector may drop them. */
    private SoftReference<NavigableMap<Long, Prefix>> cache;

    OffsetCheck(Segment segment, SegmentHandle handle) {
        this.segment = segment;
        this.handle = handle;
    }

    /**
     * Covers the batches and gaps from an offset up to a position.
     *
     * @param extent as the reader knows it
     */
    void verify(Extent extent, long from, long endPosition) throws IOException {
        SegmentHandle.OpenFile open = handle.acquire(false);
        try {
            if (extent.hasFingerprint() && segment.holes().isEmpty()) {
                compareWithFingerprint(open, extent, from, endPosition);
            } else {
                compareWithIndex(open, extent, from, endPosition);
            }
        } finally {
            open.release();
        }
    }

    private void compareWithFingerprint(SegmentHandle.OpenFile open, Extent extent, long from, long endPosition)
            throws IOException {
        NavigableMap<Long, Prefix> known = prefixes();
        Prefix last = known.floorEntry(from).getValue();
        Prefix expected = new Prefix(extent.sizeBytes(), extent.fingerprint());
        for (Prefix later : known.tailMap(from, false).values()) {
            if (later.bytes() >= endPosition && later.bytes() < expected.bytes()) {
                expected = later;
                break;
            }
        }
        Map<Long, Prefix> found = new HashMap<>();
        long sum = last.fingerprint();
        HeaderReader header = new HeaderReader(open.file(), segment, last.bytes(), expected.bytes());
        while (header.load()) {
            long end = header.lastOffset() + 1;
            sum += Extent.fingerprintOf(header.baseOffset(), end);
            header.skip();
            if (header.position() - last.bytes() >= INTERVAL_BYTES) {
                last = new Prefix(header.position(), sum);
                found.put(end, last);
            }
        }
        require(sum == expected.fingerprint(), from);
        known.putAll(found);
    }

    private synchronized NavigableMap<Long, Prefix> prefixes() {
        NavigableMap<Long, Prefix> known = cache == null ? null : cache.get();
        if (known == null) {
            known = new ConcurrentSkipListMap<>(Map.of(0L, new Prefix(0, 0)));
            cache = new SoftReference<>(known);
        }
        return known;
    }

    /** Without a sum to compare with, the batches must be intact and in order between two entries of the index. */
    private void compareWithIndex(SegmentHandle.OpenFile open, Extent extent, long from, long endPosition)
            throws IOException {
        SegmentIndex.Snapshot index = segment.index();
        int entry = index.floorByOffset((int) Math.min(Integer.MAX_VALUE, from - extent.baseOffset()));
        HeaderReader header = HeaderReader.atEntry(open.file(), segment, index, entry, extent.sizeBytes());
        for (entry = Math.max(0, entry); header.load(); header.skip()) {
            if (entry < index.count() && index.position(entry) == header.position()) {
                require(header.baseOffset() == extent.baseOffset() + index.relativeOffset(entry++), from);
                if (header.position() >= endPosition) {
                    return;
                }
            }
            header.verify();
            long limit = segment.holes().stream()
                    .filter(hole -> hole.start() > header.position())
                    .mapToLong(Hole::from)
                    .findFirst()
                    .orElse(extent.endOffset());
            require(header.lastOffset() < limit, from);
        }
    }

    private void require(boolean fits, long from) throws LogCorruptException {
        if (!fits) {
            throw new LogCorruptException(segment.path() + ": a batch has a wrong offset", from);
        }
    }
}
