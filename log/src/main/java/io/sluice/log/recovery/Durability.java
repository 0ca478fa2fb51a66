/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.recovery;

import io.sluice.log.LogCorruptException;
import io.sluice.log.OffsetOutOfRangeException;
import io.sluice.log.journal.JournaledLog;
import io.sluice.log.segment.Extent;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.Segment;
import io.sluice.log.segment.SegmentList;
import io.sluice.log.segment.SegmentSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows how far a log is forced to disk, and forces it: at once when the writer asks, else in the background, so that a
 * complete segment of a gigabyte does not hold up its partition.
 *
 * <p>A failed force in the background is told to the writer at its next call: the kernel may have dropped what could not be
 * written, so the log must go through recovery.
 *
 * <p>It also keeps the {@link SegmentList}, which must never promise more than a power loss leaves.
 */
public final class Durability {
    private static final Logger LOG = LoggerFactory.getLogger(Durability.class);
    private static final long CLOSED = Long.MAX_VALUE;

    /** A partition's folder, its topic's, and the one of all topics. */
    private static final int LEVELS = 3;

    private final LogContext context;
    private final Path folder;
    private final SegmentList list;
    private final Checkpoints checkpoints;
    private final Object forcing = new Object();

    private volatile long forcedUpTo;
    private volatile IOException failure;
    private volatile boolean entriesUnforced;
    private long scheduledUpTo;

    /** Truncations so far; the writer's, guarded by {@code forcing} for the background. */
    private int cuts;

    /** The newest list that was planned, and how many were. The writer's. */
    private List<Extent> listed;

    private long listsPlanned;

    /** The number of the list that is in the folder, guarded by {@code list}. An older one never follows it. */
    private long listWritten;

    /** The lists up to this number were planned before the segments below that offset went. Guarded by {@code list}. */
    private long listsBeforeDeletion;

    private long deletedBelow;
    private volatile boolean listFailed;

    /**
     * A power loss leaves a list that has all gaps, and the file names of the segments that begin below this offset. It is
     * 0 if that is not known. Changes are guarded by {@code list}.
     */
    private volatile long protectedBelow;

    /** Forces the segments as they were when it was planned, and then lists them. Any thread may run it. */
    @FunctionalInterface
    public interface Listing {
        void run() throws IOException;
    }

    /**
     * @param forcedUpTo the recovery point: everything below is on disk
     * @param checkpoints has the leader epochs, with which recovery compares the listed batches
     */
    public Durability(LogContext context, Path folder, long forcedUpTo, List<Extent> listed, Checkpoints checkpoints) {
        this.checkpoints = checkpoints;
        this.list = new SegmentList(context.files(), folder);
        this.listed = listed;
        this.context = context;
        this.folder = folder;
        this.forcedUpTo = forcedUpTo;
        this.scheduledUpTo = forcedUpTo;
    }

    /** Everything below this offset is on disk. */
    public long forcedUpTo() {
        return forcedUpTo;
    }

    /** @throws IOException if a force in the background has failed */
    public void requireIntact() throws IOException {
        IOException failed = failure;
        if (failed != null) {
            throw new IOException(folder + ": an earlier attempt to force the log to disk failed", failed);
        }
    }

    /** A file was made: the folder has to be forced, too. */
    public void fileMade() {
        entriesUnforced = true;
    }

    /** Forces everything, now. */
    public void force(Segment[] segments, long logEndOffset) throws IOException {
        forceSegments(unforced(segments), logEndOffset, cuts);
    }

    /** The result forces what is written by now, with its epochs. Planning costs next to nothing, so every write may do it. */
    public JournaledLog.Force planForce(Segment[] segments, long logEndOffset) {
        int cutsNow = cuts;
        return () -> {
            synchronized (forcing) {
                try {
                    checkpoints.forceFile();
                } catch (IOException e) {
                    failure = e;
                }
                forceSegments(unforced(segments), logEndOffset, cutsNow);
            }
        };
    }

    /** Everything below this offset is on disk, or a task will force it. */
    public long scheduledUpTo() {
        return Math.max(scheduledUpTo, forcedUpTo);
    }

    /** Forces everything that is written by now, soon. */
    public void forceInBackground(Segment[] segments, long logEndOffset) {
        if (logEndOffset <= scheduledUpTo) {
            return;
        }
        scheduledUpTo = logEndOffset;
        JournaledLog.Force force = planForce(segments, logEndOffset);
        try {
            context.background().execute(() -> {
                try {
                    force.run();
                } catch (IOException e) {
                    LOG.debug("{}: the writer learns of this failure with its next call", folder, e);
                }
            });
        } catch (RejectedExecutionException e) {
            // The node stops: closing the log forces what is left.
            scheduledUpTo = forcedUpTo;
        }
    }

    /** Whether the list says this, or soon will. */
    public boolean lists(List<Extent> extents) {
        return !listFailed && extents.equals(listed);
    }

    public boolean listsBeyond(long offset) {
        return !listed.isEmpty() && listed.get(listed.size() - 1).endOffset() > offset;
    }

    /** @param replaces the old list is about to be wrong, so a power loss must not bring it back */
    public Listing planList(Segment[] segments, long logEndOffset, List<Extent> extents, boolean replaces) {
        listed = extents;
        listFailed = false;
        long number = ++listsPlanned;
        List<Segment> unforced = extents.isEmpty() ? List.of() : unforced(segments);
        Listing forceEpochs = extents.isEmpty() ? () -> {} : checkpoints.planEpochs();
        SegmentList.Content content = new SegmentList.Content(extents, checkpoints.epochs(), true);
        long upTo = extents.isEmpty() ? 0 : logEndOffset;
        int cutsNow = cuts;
        return () -> {
            forceSegments(unforced, upTo, cutsNow);
            writeList(number, content, replaces, forceEpochs);
        };
    }

    /** Forces and lists everything that is written by now, soon. The next call makes up for a failure. */
    public void listInBackground(Segment[] segments, long logEndOffset, List<Extent> extents) {
        if (lists(extents)) {
            forceInBackground(segments, logEndOffset);
            return;
        }
        Listing listing = planList(segments, logEndOffset, extents, false);
        try {
            context.background().execute(() -> {
                try {
                    listing.run();
                } catch (IOException e) {
                    LOG.debug("{}: the list of segments is written with the next flush", folder, e);
                }
            });
        } catch (RejectedExecutionException stopping) {
            listFailed = true;
        }
    }

    /**
     * Comes before a segment that follows another gets its file. To notice the loss of an earlier one, recovery needs a
     * list and the name of the first segment. This waits for the disk only if no flush has stored both yet.
     *
     * @param settledEnd where the log ended before the write that is under way, which may still be undone
     */
    public void beforeNextSegment(SegmentSet segments, long settledEnd) throws IOException {
        long first = segments.array()[0].baseOffset();
        if (first < protectedBelow) {
            return;
        }
        List<Extent> extents = segments.extents();
        boolean mayHaveGaps = extents.size() > 1 || !extents.stream().allMatch(Extent::isDense);
        if (mayHaveGaps && !list.read().hasAllGaps()) {
            planList(segments.array(), settledEnd, segments.extentsBelow(settledEnd), false)
                    .run();
        }
        synchronized (list) {
            SegmentList.Content stored = list.read();
            // Earlier versions did not force the list of a single segment at a shutdown.
            boolean forced = stored.hasAllGaps() && stored.extents().size() > 1 && first < stored.endOffset();
            if (!forced) {
                list.update(new SegmentList.Content(stored.extents(), stored.epochs(), true));
                context.files().forceDirectory(folder);
            }
            protectedBelow = Math.max(first + 1, stored.endOffset());
        }
    }

    private void writeList(long number, SegmentList.Content planned, boolean replaces, Listing forceEpochs)
            throws IOException {
        synchronized (list) {
            SegmentList.Content content = number > listsBeforeDeletion ? planned : planned.from(deletedBelow);
            if (number > listWritten) {
                boolean written = false;
                try {
                    forceEpochs.run();
                    if (replaces) {
                        written = list.replace(content);
                    } else {
                        list.update(content);
                        if (protectedBelow == 0) {
                            context.files().forceDirectory(folder);
                        }
                        written = true;
                    }
                    protectedBelow = written ? content.endOffset() : 0;
                    listWritten = number;
                } finally {
                    listFailed = !written;
                }
            } else if (replaces && listWritten != CLOSED) {
                context.files().forceDirectory(folder);
            }
        }
    }

    /** The oldest segments were deleted. The list must say so itself, because a power loss can tear the log start. */
    public void deletedBelow(long baseOffset) throws IOException {
        synchronized (list) {
            listsBeforeDeletion = listsPlanned;
            deletedBelow = baseOffset;
            if (!list.dropBelow(baseOffset)) {
                protectedBelow = 0;
            }
        }
    }

    /** Everything is forced, and this list is the last. */
    public void closeWith(List<Extent> extents) throws IOException {
        close();
        list.store(new SegmentList.Content(extents, checkpoints.epochs(), true));
    }

    /** No list is written from now on: the folder may be deleted, or opened again. */
    public void close() {
        synchronized (list) {
            listWritten = CLOSED;
        }
    }

    private List<Segment> unforced(Segment[] segments) {
        List<Segment> unforced = new ArrayList<>();
        for (Segment segment : segments) {
            if (segment.endOffset() > forcedUpTo) {
                unforced.add(segment);
            }
        }
        return unforced;
    }

    /** A failure is final, because the next attempt could succeed for pages that the kernel has dropped. */
    private void forceSegments(List<Segment> segments, long upTo, int cutsBefore) throws IOException {
        synchronized (forcing) {
            requireIntact();
            try {
                for (Segment segment : segments) {
                    force(segment);
                }
                if (entriesUnforced) {
                    entriesUnforced = false;
                    forceEntries();
                }
            } catch (IOException e) {
                failure = e;
                throw e;
            }
            if (cuts == cutsBefore) {
                forcedUpTo = Math.max(forcedUpTo, upTo);
            }
        }
    }

    private void force(Segment segment) throws IOException {
        try {
            segment.force();
            context.meters().forces.increment();
        } catch (OffsetOutOfRangeException e) {
            // Deleted meanwhile, or replaced by compaction, which forces what it writes: nothing to do.
        } catch (LogCorruptException missingFile) {
            // The list will name it, so that a check or the next start finds the damage.
        }
    }

    /** The folder and its topic's may be new, too. A journal has forced those. */
    private void forceEntries() throws IOException {
        Path entered = folder;
        for (int level = 0; level < (context.journal() == null ? LEVELS : 1) && entered != null; level++) {
            context.files().forceDirectory(entered);
            entered = entered.getParent();
        }
    }

    /** The log is empty, and its start at this offset is on disk. */
    public void continuesAt(long offset) {
        synchronized (forcing) {
            forcedUpTo = offset;
        }
    }

    /** The log was cut: what comes from there on is not on disk. */
    public void truncatedTo(long offset) {
        synchronized (forcing) {
            cuts++;
            forcedUpTo = Math.min(forcedUpTo, offset);
            scheduledUpTo = Math.min(scheduledUpTo, offset);
        }
        synchronized (list) {
            protectedBelow = Math.min(protectedBelow, offset);
        }
    }
}
