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

    /** @param throttle is told the size of each read. It may throw to end the check */
    public void run(LongConsumer throttle) throws IOException {
        try (Reading reading = new Reading(throttle)) {
            reading.advance(Integer.MAX_VALUE);
        }
    }

    /** Runs the check in steps, for a caller that pauses between them. One thread may use it at a time. */
    public final class Reading implements AutoCloseable {
        private final Inspection inspection = new Inspection(extent, epochs::epochAt);
        private final LongConsumer throttle;
        private LogFile file;

        /** @param throttle is told the size of each read */
        public Reading(LongConsumer throttle) {
            this.throttle = throttle;
        }

        /** Checks about so many bytes, and returns whether the check is complete. */
        public boolean advance(int bytes) throws IOException {
            try {
                if (file == null) {
                    file = segment.openAgain();
                    inspection.begin(file, throttle);
                }
                if (!inspection.advance(bytes)) {
                    return false;
                }
                findings = inspection.finish();
            } catch (OffsetOutOfRangeException gone) {
                return true;
            }
            checkOtherFiles();
            return true;
        }

        @Override
        public void close() throws IOException {
            if (file != null) {
                file.close();
            }
        }
    }

    private void checkOtherFiles() throws IOException {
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
