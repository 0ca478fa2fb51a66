/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.repair;

import io.sluice.log.Damage;
import io.sluice.log.LogCorruptException;
import io.sluice.log.append.LogWriter;
import io.sluice.log.compaction.LogCompaction;
import io.sluice.log.epoch.LeaderEpochHistory;
import io.sluice.log.file.DiskFullException;
import io.sluice.log.file.LogFile;
import io.sluice.log.recovery.Checkpoints;
import io.sluice.log.recovery.LogFolder;
import io.sluice.log.segment.Extent;
import io.sluice.log.segment.Findings;
import io.sluice.log.segment.Hole;
import io.sluice.log.segment.Inspection;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.Segment;
import io.sluice.log.segment.SegmentFiles;
import io.sluice.log.segment.SegmentIndex;
import io.sluice.log.segment.SegmentSet;
import io.sluice.log.segment.SegmentedView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The writer's side of checks and repairs in one partition. Not thread-safe. A repair takes the place of segment A in
 * steps, each of which is on disk before the next:
 * <pre>
 *   step                                  after a crash, recovery
 *   repair.tmp written                    deletes it
 *   repair.tmp -> A.repaired.tmp          goes on with the steps that follow
 *   list of segments replaced             the same
 *   A.repaired.tmp -> A.log               has nothing to do
 * </pre>
 */
public final class LogRepair {
    private static final Logger LOG = LoggerFactory.getLogger(LogRepair.class);
    private static final String DRAFT = "repair.tmp";

    private final LogContext context;
    private final LogFolder folder;
    private final SegmentSet segments;
    private final Checkpoints checkpoints;
    private final LogWriter writer;
    private final LogCompaction compaction;
    private List<Damage> reported = List.of();
    private SegmentRepair running;

    /** Rises whenever checks that are under way may have read outdated bytes. */
    private int generation;

    public LogRepair(
            LogContext context,
            LogFolder folder,
            SegmentSet segments,
            Checkpoints checkpoints,
            LogWriter writer,
            LogCompaction compaction) {
        this.context = context;
        this.folder = folder;
        this.segments = segments;
        this.checkpoints = checkpoints;
        this.writer = writer;
        this.compaction = compaction;
    }

    /** Logs new damage, and makes it survive a restart. */
    public void report() throws IOException {
        Set<Damage> known = Set.copyOf(reported);
        reported = segments.damage();
        List<Damage> found =
                reported.stream().filter(damage -> !known.contains(damage)).toList();
        if (found.isEmpty()) {
            return;
        }
        LOG.error(
                "{}: {}{}; they are not served from here until they are repaired",
                folder.path(),
                found.get(0),
                found.size() == 1 ? "" : " (the first of " + found.size() + " ranges)");
        compaction.close();
        try {
            checkpoints.storeEpochs();
            writer.planList().run();
        } catch (DiskFullException full) {
            LOG.debug("{}: no space to note the damage; the next flush does it", folder.path());
        }
    }

    /** See {@link io.sluice.log.partition.PartitionLog#planCheck}. */
    public SegmentCheck planCheck(long offset) {
        return offset >= writer.logEndOffset()
                ? null
                : new SegmentCheck(
                        segments,
                        segments.holding(offset),
                        checkpoints.epochs(),
                        writer.producers().firstAbortOffset(),
                        generation);
    }

    /** See {@link io.sluice.log.partition.PartitionLog#recordCheck}. */
    public boolean recordCheck(SegmentCheck check, long logStartOffset) throws IOException {
        Segment segment = check.segment;
        Findings findings = check.findings;
        if (findings == null || check.generation != generation || !isInLog(segment)) {
            return false;
        }
        boolean hasGrown = segment.sizeBytes() != check.extent.sizeBytes();
        if (!findings.confirms(segment.holes())) {
            adopt(segment, hasGrown ? segment.inspect(inspection(segment)) : findings);
            if (!segments.undecided().isEmpty()) {
                writer.replay(logStartOffset);
            }
        } else if (!hasGrown && !check.extent.hasFingerprint() && findings.agreesWith(checkpoints.epochs()::epochAt)) {
            segment.setFingerprint(findings.fingerprint());
        }
        if (check.indexDamaged || check.abortedDamaged) {
            rebuildFiles(check, logStartOffset);
        }
        report();
        return true;
    }

    private boolean isInLog(Segment segment) {
        return segments.holding(segment.baseOffset()) == segment;
    }

    private Inspection inspection(Segment segment) {
        return new Inspection(segment.extent(), checkpoints.epochs()::epochAt);
    }

    private void adopt(Segment segment, Findings findings) throws IOException {
        generation++;
        if (running != null && running.segment == segment) {
            cancel();
        }
        compaction.close();
        segment.adopt(findings, findings.holes());
        if (segment == segments.active()) {
            writer.rollNow();
        }
        segment.seal();
        segments.holesChanged();
    }

    private void rebuildFiles(SegmentCheck check, long logStartOffset) throws IOException {
        compaction.settleNow();
        Segment segment = check.segment;
        try {
            if (check.indexDamaged) {
                segment.adopt(check.findings, segment.holes());
                segment.seal();
                segment.storeIndex();
            }
            if (check.abortedDamaged) {
                segment.aborted().store(check.endOffset());
            }
        } catch (LogCorruptException notInMemory) {
            writer.replay(logStartOffset);
        } catch (DiskFullException full) {
            LOG.debug("{}: no space for the files of a segment; the next check writes them", folder.path());
        }
    }

    /** The log is about to be cut, which relies on the headers of the segment that will be its last. */
    public void truncating(long offset) throws IOException {
        generation++;
        cancel();
        Segment segment = segments.holding(offset - 1);
        if (!isSafeToCut(segment, offset)) {
            adopt(segment, segment.inspect(inspection(segment)));
        }
    }

    private boolean isSafeToCut(Segment segment, long offset) throws IOException {
        // A file that is still open can be read although it was deleted, and appends to it would be lost.
        try (LogFile file = segment.openAgain()) {
            if (file == null && segment.sizeBytes() > 0) {
                return false;
            }
        }
        if (!segment.extent().isDense()) {
            return segment.inspect(inspection(segment).quickBelow(Long.MAX_VALUE))
                    .confirms(segment.holes());
        }
        try {
            SegmentIndex.Snapshot index = segment.index();
            int entry = index.floorByOffset((int) (Math.min(offset, segment.endOffset()) - 1 - segment.baseOffset()));
            // A cut within a batch also takes the entry of that batch.
            segment.visit(segment.baseOffset() + index.relativeOffset(entry - 1), (buffer, at, position) -> {});
            return true;
        } catch (LogCorruptException damaged) {
            return false;
        }
    }

    /** Damage that has been deleted will never be repaired, so nothing may wait for that any more. */
    public void startMoved(long logStartOffset) throws IOException {
        if (!segments.undecided().isEmpty() && segments.undecided().get(0).to() <= logStartOffset) {
            writer.replay(logStartOffset);
            report();
        }
    }

    /** See {@link io.sluice.log.partition.PartitionLog#planRepair}. */
    public SegmentRepair plan(long offset, SegmentedView view) throws IOException {
        cancel();
        long from = Math.max(offset, view.logStartOffset());
        Segment segment = segments.holding(from);
        Hole hole = segment.holeFrom(from);
        if (hole == null || hole.from() > from) {
            return null;
        }
        boolean outcomesKnown = segments.undecided().stream().allMatch(range -> range.to() > hole.to());
        LostMarkers markers = new LostMarkers(view, writer.producers().snapshot(), outcomesKnown);
        context.files().delete(draft());
        running =
                new SegmentRepair(segment, from, view, markers, context.files().create(draft()));
        return running;
    }

    private Path draft() {
        return folder.path().resolve(DRAFT);
    }

    /** See {@link io.sluice.log.partition.PartitionLog#applyRepair}. */
    public boolean apply(SegmentRepair repair, long logStartOffset, boolean compacted) throws IOException {
        if (repair != running || repair.findings == null || !isInLog(repair.segment)) {
            discard(repair);
            return false;
        }
        running = null;
        repair.close();
        Extent old = repair.extent;
        LeaderEpochHistory epochs = learnEpochs(repair, logStartOffset);
        long fingerprint = repair.findings.agreesWith(epochs::epochAt)
                ? repair.findings.fingerprintWith(repair.holes)
                : Extent.UNKNOWN;
        Extent extent = new Extent(old.baseOffset(), old.endOffset(), repair.sizeBytes, fingerprint, false);
        boolean sameBatches = old.hasFingerprint() ? fingerprint == old.fingerprint() : extent.isDense() && !compacted;
        if (!sameBatches || extent.sizeBytes() != old.sizeBytes()) {
            compaction.dirtyFrom(repair.hole.from());
        }
        // A source that has compacted more or less has other transactions than this log remembers.
        boolean otherTransactions = (repair.gaveUp ? !repair.outcomesKnown() : !sameBatches)
                && (repair.hasTransactions || writer.producers().firstAbortOffset() < writer.logEndOffset());
        if (otherTransactions) {
            folder.deleteSnapshotsBeyond(repair.hole.from());
        }
        Segment repaired = Segment.existing(context.files(), context.openSegments(), draft(), extent);
        repaired.adopt(repair.findings, repair.holes);
        repaired.seal();
        repaired.aborted().inherit(repair.segment.aborted());
        swap(repair.segment, repaired);
        reported = segments.damage();
        if (otherTransactions || !segments.undecided().isEmpty()) {
            writer.replay(logStartOffset);
            report();
        }
        return true;
    }

    private LeaderEpochHistory learnEpochs(SegmentRepair repair, long logStartOffset) throws IOException {
        LeaderEpochHistory epochs = checkpoints.epochs();
        for (Map.Entry<Integer, Long> start : repair.epochStarts.entrySet()) {
            epochs = epochs.including(start.getKey(), start.getValue());
        }
        checkpoints.change(epochs.truncateFromStart(logStartOffset));
        checkpoints.storeEpochs();
        return epochs;
    }

    private void swap(Segment old, Segment repaired) throws IOException {
        repaired.moveTo(folder.path().resolve(SegmentFiles.name(old.baseOffset(), SegmentFiles.REPAIRED_ENDING)));
        segments.replace(List.of(old), List.of(repaired));
        old.replaceBy(repaired);
        try {
            writer.planList().run();
        } finally {
            old.close();
        }
        repaired.moveTo(old.path());
        context.files().forceDirectory(folder.path());
        repaired.storeIndex();
    }

    /** Deletes what a repair has written. */
    public void discard(SegmentRepair repair) throws IOException {
        if (repair == running) {
            cancel();
        }
    }

    /** A repair that is under way fails soon, and can't be applied. */
    public void cancel() throws IOException {
        SegmentRepair cancelled = running;
        if (cancelled != null) {
            running = null;
            cancelled.close();
            context.files().delete(draft());
        }
    }
}
