/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.repair;

import io.sluice.log.Damage;
import io.sluice.log.LogCorruptException;
import io.sluice.log.OffsetOutOfRangeException;
import io.sluice.log.epoch.LeaderEpochHistory;
import io.sluice.log.file.LogFile;
import io.sluice.log.segment.Extent;
import io.sluice.log.segment.Findings;
import io.sluice.log.segment.Hole;
import io.sluice.log.segment.Inspection;
import io.sluice.log.segment.Segment;
import io.sluice.log.segment.SegmentSet;
import java.io.IOException;
import java.util.List;
import java.util.function.LongConsumer;

/** A check of one segment and its other files. The log's writer plans and records it, and any thread runs it. */
public final class SegmentCheck {
    final Segment segment;
    final Extent extent;
    final int generation;
    private final long endOffset;
    private final LeaderEpochHistory epochs;
    private final boolean complete;
    private final boolean hasAborted;

    /** Null until it has run, and if the segment is gone. */
    Findings findings;

    boolean indexDamaged;
    boolean abortedDamaged;

    SegmentCheck(
            SegmentSet segments, Segment segment, LeaderEpochHistory epochs, long firstAbortOffset, int generation) {
        this.segment = segment;
        this.extent = segment.extent();
        this.endOffset = segments.endOf(segment);
        this.epochs = epochs;
        this.complete = segment != segments.active();
        this.hasAborted = complete && endOffset > firstAbortOffset;
        this.generation = generation;
    }

    public long baseOffset() {
        return extent.baseOffset();
    }

    /** Where the next check begins. */
    public long endOffset() {
        return endOffset;
    }

    public long sizeBytes() {
        return extent.sizeBytes();
    }

    /** @param throttle is told the size of each read. It may block, or throw to end the check */
    public void run(LongConsumer throttle) throws IOException {
        try (LogFile file = segment.openAgain()) {
            findings = new Inspection(extent, epochs::epochAt).run(file, throttle);
        } catch (OffsetOutOfRangeException gone) {
            return;
        }
        indexDamaged = complete && findings.holes().isEmpty() && !segment.hasStoredIndex();
        try {
            abortedDamaged = hasAborted && segment.aborted().read().endOffset() < extent.endOffset();
        } catch (LogCorruptException damaged) {
            abortedDamaged = true;
        }
    }

    /** What it has found. This counts only if the writer records it: the segment may have been truncated meanwhile. */
    public List<Damage> damage() {
        return findings == null
                ? List.of()
                : findings.holes().stream().map(Hole::damage).toList();
    }
}
