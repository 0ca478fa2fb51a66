/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.append;

import io.sluice.log.LogConfig;
import io.sluice.log.journal.JournaledLog;
import io.sluice.log.journal.Redo;
import io.sluice.log.recovery.Durability;
import io.sluice.log.segment.SegmentSet;
import java.io.IOException;

/**
 * Makes the writes of a log durable as its settings ask. A node's log leaves the waiting to the journal. A log without one, as in
 * a restore, forces its segments before the write returns.
 */
public final class Forcing {
    private final Durability durability;
    private final SegmentSet segments;

    /** Null without a journal. */
    private final JournaledLog journal;

    private boolean begun;
    private boolean everyWrite;

    Forcing(Durability durability, SegmentSet segments, JournaledLog journal) {
        this.durability = durability;
        this.segments = segments;
        this.journal = journal;
    }

    /** Comes after the replay, whose writes need no journal. It waits for the disk if the log has unforced records. */
    public void begin(LogConfig config, boolean replayed) throws IOException {
        everyWrite = config.forcesEveryWrite();
        if (everyWrite || replayed) {
            forceBelow(end());
        }
        if (journal != null) {
            journal.begin(everyWrite ? end() : Redo.UNKNOWN);
        }
        begun = true;
    }

    /** Waits for the disk if {@code log.flush} has changed. */
    public void configure(LogConfig config) throws IOException {
        if (config.forcesEveryWrite() != everyWrite) {
            everyWrite = config.forcesEveryWrite();
            restartAt(end());
        }
    }

    public boolean forcesEveryWrite() {
        return everyWrite;
    }

    boolean usesJournal() {
        return everyWrite && journal != null;
    }

    /** A power loss leaves everything below this offset. */
    public long forcedOffset() throws IOException {
        requireIntact();
        return usesJournal() ? journal.durableOffset() : durability.forcedUpTo();
    }

    /** See {@link JournaledLog#onProgress}. */
    public void onProgress(Runnable listener) {
        if (journal != null) {
            journal.onProgress(listener);
        }
    }

    /** Returns whether the caller must force the log itself. */
    boolean written(PendingAppends batches, long from, LogConfig config, long nowMs) {
        if (usesJournal()) {
            journal.append(
                    new JournaledLog.Write(
                            from,
                            end(),
                            batches.bytes(),
                            batches::copyTo,
                            durability.planForce(segments.array(), end())),
                    nowMs);
        } else if (begun && !everyWrite && end() - durability.scheduledUpTo() >= config.flushMessages()) {
            inBackground();
        }
        return everyWrite && journal == null;
    }

    /** Forces what is written, soon. */
    public void inBackground() {
        durability.forceInBackground(segments.array(), end());
    }

    /** Comes before the log's start moves to an offset for good, because a replay can't begin within a batch. */
    public void forceBelow(long offset) throws IOException {
        if (durability.forcedUpTo() < Math.min(offset, end())) {
            durability.planForce(segments.array(), end()).run();
        }
    }

    /** Comes before the log is cut at an offset, and after it has moved to one. No replay brings back what was beyond. */
    public void restartAt(long offset) throws IOException {
        if (everyWrite || journal != null) {
            forceBelow(end());
        }
        if (journal != null) {
            journal.begin(everyWrite ? Math.min(offset, end()) : Redo.UNKNOWN);
            journal.awaitBegin();
        }
    }

    void requireIntact() throws IOException {
        if (journal != null) {
            journal.requireIntact();
        }
    }

    void close(boolean intact) {
        if (journal != null) {
            journal.close(intact && (!everyWrite || durability.forcedUpTo() >= end()));
        }
    }

    /** The log's folder is about to go. */
    public void deleted() {
        if (journal != null) {
            journal.deleted();
        }
    }

    private long end() {
        return segments.active().endOffset();
    }
}
