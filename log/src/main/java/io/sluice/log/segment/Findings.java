/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.LogCorruptException;
import java.util.List;
import java.util.function.LongToIntFunction;

/**
 * What an {@link Inspection} has found. The offsets, epochs and times are those of the intact batches.
 *
 * @param cutShort the last hole begins with a batch that the file has no room for, as after an interrupted write
 * @param intactFingerprint of the intact batches
 * @param fingerprint of the whole segment as it should be, or {@link Extent#UNKNOWN}
 */
public record Findings(
        List<Hole> holes,
        boolean cutShort,
        long endOffset,
        long intactFingerprint,
        long fingerprint,
        List<EpochRun> epochs,
        SegmentIndex index,
        long maxTimestampMs) {

    /** Consecutive batches of one leader epoch. */
    public record EpochRun(int epoch, long firstOffset, long lastOffset) {
        /** A history says nothing about offsets below the log start. */
        public boolean agreesWith(LongToIntFunction epochAt) {
            int first = epochAt.applyAsInt(firstOffset);
            int last = epochAt.applyAsInt(lastOffset);
            return (first < 0 || first == epoch) && (last < 0 || last == epoch);
        }
    }

    public boolean agreesWith(LongToIntFunction epochAt) {
        return epochs.stream().allMatch(run -> run.agreesWith(epochAt));
    }

    /** Holes count as batches, so a segment without gaps stays one. */
    public long fingerprintWith(List<Hole> left) {
        return intactFingerprint
                + left.stream()
                        .mapToLong(hole -> Extent.fingerprintOf(hole.from(), hole.to()))
                        .sum();
    }

    /** Whether the same bytes are damaged. */
    public boolean confirms(List<Hole> known) {
        return holes.stream().allMatch(hole -> hole.isWithin(known))
                && known.stream().allMatch(hole -> hole.isWithin(holes));
    }

    /** @throws LogCorruptException if there is any other damage */
    public void requireOnly(List<Hole> known, long baseOffset) throws LogCorruptException {
        for (Hole hole : holes) {
            if (!hole.isWithin(known)) {
                throw new LogCorruptException(
                        "segment " + SegmentFiles.log(baseOffset) + ", position " + hole.start() + ": " + hole.damage(),
                        hole.from());
            }
        }
    }
}
