/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import io.sluice.log.DamagedRangeException;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogView;
import io.sluice.log.epoch.LeaderEpochHistory;
import io.sluice.log.producer.ProducerSnapshot;
import io.sluice.log.segment.Findings;
import io.sluice.log.segment.HeldSegment;
import io.sluice.log.segment.Hole;
import io.sluice.log.segment.Inspection;
import io.sluice.log.segment.Segment;
import io.sluice.log.segment.SegmentScan;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies a complete segment to the store, from the tiered end on. The log's writer plans it, and another thread runs it.
 * Replicas roll at different offsets, so it may begin in the middle of the file.
 *
 * @param view of the log when it was planned
 * @param epochs of the same moment
 */
public record Upload(Segment segment, long baseOffset, long endOffset, LogView view, LeaderEpochHistory epochs) {
    private static final Logger LOG = LoggerFactory.getLogger(Upload.class);

    /** What the manifest needs to know of the object. */
    public record Result(Manifest.Entry entry, int lastEpoch, int lastCrc) {}

    /** @param manifest ends where this upload begins, and has the epoch of this leader */
    public Result run(PartitionObjects objects, Manifest manifest) throws IOException {
        Tier tier = objects.tier();
        HeldSegment held = segment.hold(endOffset);
        try {
            requireIntact(held);
            Chunks chunks = new Chunks(baseOffset, producersBefore(objects, manifest), tier);
            SegmentScan.Result scan = new SegmentScan(
                            held.file(), held.summary().sizeBytes())
                    .scan(segment.positionOf(baseOffset), segment.baseOffset(), baseOffset, chunks);
            if (scan.damage() != null) {
                throw new LogCorruptException(
                        segment.path() + ": position " + scan.sizeBytes() + ", offset " + scan.endOffset() + ": "
                                + scan.damage().cause(),
                        baseOffset);
            }
            Trailer trailer = chunks.trailer(
                    endOffset, view.abortedTransactions(baseOffset, endOffset), epochs.truncateFromEnd(endOffset));
            ObjectName name = new ObjectName(baseOffset, endOffset, manifest.epoch(), false);
            ObjectStore.Content content = new ObjectStore.Content(
                    held.file(), scan.sizeBytes() - chunks.bytes(), chunks.bytes(), trailer.encode());
            tier.uploadRate().pass(content.length());
            tier.store().put(objects.key(name), content);
            long maxTimestampMs = trailer.chunks().stream()
                    .mapToLong(Trailer.Chunk::maxTimestampMs)
                    .filter(timeMs -> timeMs >= 0)
                    .max()
                    .orElse(held.summary().maxTimestampMs());
            return new Result(
                    new Manifest.Entry(name, chunks.bytes(), chunks.firstTimestampMs(), maxTimestampMs),
                    epochs.epochAt(endOffset - 1),
                    chunks.lastCrc(endOffset));
        } finally {
            held.release();
        }
    }

    private void requireIntact(HeldSegment held) throws IOException {
        List<Hole> known = segment.holes();
        Hole hole = segment.holeFrom(baseOffset);
        if (hole != null) {
            throw new DamagedRangeException(hole.damage());
        }
        Findings findings = known.isEmpty()
                ? held.inspectHeaders(epochs::epochAt, bytes -> {})
                : segment.inspect(new Inspection(segment.extent(), epochs::epochAt));
        findings.requireOnly(known, segment.baseOffset());
    }

    /** Each trailer continues the one before, so it does not matter where this replica has its snapshots. */
    private ProducerSnapshot producersBefore(PartitionObjects objects, Manifest manifest) throws IOException {
        try {
            if (!manifest.entries().isEmpty()) {
                return objects.trailerAt(manifest, baseOffset).producers();
            }
        } catch (LogCorruptException | ObjectStore.NoSuchObjectException damage) {
            LOG.error("{}; uploads continue without the state of its producers", damage.getMessage());
        }
        return Trailer.ofNothing(baseOffset).producers();
    }
}
