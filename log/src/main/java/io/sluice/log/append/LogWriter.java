/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.append;

import io.sluice.log.LogConfig;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogWriteException;
import io.sluice.log.epoch.LeaderEpochHistory;
import io.sluice.log.file.DiskFullException;
import io.sluice.log.journal.JournaledLog;
import io.sluice.log.producer.ProducerStates;
import io.sluice.log.recovery.Checkpoints;
import io.sluice.log.recovery.Durability;
import io.sluice.log.recovery.LogFolder;
import io.sluice.log.recovery.Recovered;
import io.sluice.log.recovery.Replay;
import io.sluice.log.recovery.Truncation;
import io.sluice.log.segment.Extent;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.Segment;
import io.sluice.log.segment.SegmentSet;
import io.sluice.log.transaction.AbortedTransactions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The end of a log: writes prepared batches, starts new segments, truncates, and forces data to disk. It keeps the
 * producers' states in step with the segments. Not thread-safe.
 */
public final class LogWriter {
    private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);

    /** A short {@code flush.ms} does not rewrite the list of segments more often than this. */
    private static final long LISTING_INTERVAL_MS = 60_000;

    /** A segment may begin with a gap of so many offsets. With more, its relative offsets might not fit the index. */
    private static final long MAX_LEADING_GAP = Integer.MAX_VALUE / 4;

    private final LogContext context;
    private final LogFolder folder;
    private final SegmentSet segments;
    private final Checkpoints checkpoints;
    private final Durability durability;

    private final Forcing forcing;
    private ProducerStates producers;
    private Preparation preparation;
    private PendingAppends pending;
    private long logEndOffset;
    private int lastEpoch;
    private boolean changed;
    private boolean rolledOverGap;
    private long nextListingMs;
    private IOException broken;

    public LogWriter(
            LogContext context,
            LogFolder folder,
            SegmentSet segments,
            Checkpoints checkpoints,
            Recovered recovered,
            JournaledLog journal)
            throws IOException {
        this.context = context;
        this.folder = folder;
        this.segments = segments;
        this.checkpoints = checkpoints;
        this.durability =
                new Durability(context, folder.path(), recovered.recoveryPoint(), recovered.listed(), checkpoints);
        this.forcing = new Forcing(durability, segments, journal);
        this.logEndOffset = recovered.logEndOffset();
        this.lastEpoch = recovered.lastEpoch();
        if (recovered.recoveryPoint() < logEndOffset) {
            durability.fileMade(); // The process that made these segments may have died before it forced the folder.
        }
        continueWith(recovered.replay());
        if (checkpoints.hasInexactTail()) {
            makeEpochsExact();
        } else if (recovered.listed().isEmpty() && segments.damage().isEmpty()) {
            listInBackground();
        }
    }

    /** Otherwise the next recovery would believe a changed offset in the batches that are written from now on. */
    private void makeEpochsExact() throws IOException {
        try {
            planList().run();
            checkpoints.storeExact(logEndOffset);
        } catch (DiskFullException full) {
            LOG.debug("{}: no space to store the epochs; the next flush does it", folder.path());
        }
    }

    /** Restores the producers and transactions from the files. Nothing may be prepared. */
    public void replay(long logStartOffset) throws IOException {
        changed = true;
        continueWith(Replay.run(context, folder, segments.list(), logStartOffset, logEndOffset, checkpoints.epochs()));
    }

    private void continueWith(Replay.Result replay) throws IOException {
        segments.holesChanged();
        segments.setUndecided(replay.undecided());
        producers = replay.producers();
        preparation = new Preparation(context.decompressors(), producers, context.clock(), this::expiredOnArrival);
        pending = preparation.pending();
        rewind();
    }

    /** The folder above that of a partition has the name of its topic. */
    private void expiredOnArrival(int records) {
        Path topic = folder.path().resolve("..").normalize();
        context.meters()
                .expiredOnArrival(
                        String.valueOf(topic.getFileName()),
                        records,
                        context.clock().millis());
    }

    public long logEndOffset() {
        return logEndOffset;
    }

    /** Everything below this offset is on disk. */
    public long forcedUpTo() {
        return durability.forcedUpTo();
    }

    public Forcing forcing() {
        return forcing;
    }

    public int lastEpoch() {
        return lastEpoch;
    }

    /** Valid until the log is truncated. */
    public ProducerStates producers() {
        return producers;
    }

    /** Collects the batches of the next write. Valid until the log is truncated. */
    public Preparation preparation() {
        return preparation;
    }

    /** See {@link io.sluice.log.partition.PartitionLog#write}. */
    public void write(LogConfig config, long logStartOffset) throws IOException {
        requireIntact();
        if (pending.isEmpty()) {
            return;
        }
        long endBefore = logEndOffset;
        LeaderEpochHistory epochsBefore = checkpoints.epochs();
        Segment activeBefore = segments.active();
        int lastEpochBefore = lastEpoch;
        boolean mustForce;
        boolean followsRoll = activeBefore.sizeBytes() == 0 && segments.array().length > 1;
        try {
            changed = true;
            if (segments.lastWithBatches() == null && pending.baseOffset(0) > logEndOffset) {
                // A follower begins with a gap, so the name of its first segment will not tell the log start.
                folder.writeLogStart(logStartOffset, true);
            }
            announceBatches();
            checkpoints.beforeWrite();
            for (int first = 0; first < pending.bufferCount(); ) {
                int end = first + 1;
                while (end < pending.bufferCount() && !pending.rollBefore(end)) {
                    end++;
                }
                writeOne(first, end, endBefore, logStartOffset, config);
                first = end;
            }
            mustForce =
                    forcing.written(pending, endBefore, config, context.clock().millis());
        } catch (IOException e) {
            undo(endBefore, e);
            checkpoints.change(epochsBefore);
            lastEpoch = lastEpochBefore;
            throw new LogWriteException(folder.path() + ": " + e.getMessage(), e);
        } finally {
            rewind();
        }
        recordAborts();
        if (segments.active() != activeBefore) {
            storeAborted(endBefore);
            if (config.tier().enabled() && endBefore < segments.active().baseOffset()) {
                snapshotForEviction();
            }
        }
        if (followsRoll || segments.active() != activeBefore) {
            listAfterRoll();
        }
        if (mustForce) {
            force();
        }
    }

    /** Recovery takes a gap before an unlisted segment for a power loss. */
    private void listAfterRoll() throws IOException {
        if (rolledOverGap && segments.array().length > 1) {
            try {
                planList().run();
            } catch (IOException e) {
                broken = e;
                throw e;
            }
        } else {
            listInBackground();
        }
        rolledOverGap = false;
    }

    /** The snapshot of a roll in the middle of a write lies inside the complete segment, which needs a later one to go. */
    private void snapshotForEviction() {
        try {
            storeProducers(segments.active());
        } catch (IOException e) {
            LOG.warn("{}: could not write a producer snapshot: {}", folder.path(), e.getMessage());
        }
    }

    /** The history is stored before the batches, so that recovery can check their epochs and offsets. */
    private void announceBatches() {
        long next = logEndOffset;
        for (int batch = 0; batch < pending.endBatch(pending.bufferCount() - 1); batch++) {
            long base = pending.baseOffset(batch);
            long end = base + pending.lastOffsetDelta(batch) + 1;
            // Also for the epoch of the batch before, which the history forgets if all of its records are deleted.
            checkpoints.epochBegins(pending.leaderEpoch(batch), base);
            if (base != next
                    || pending.leaderEpoch(batch) != checkpoints.epochs().lastEpoch()) {
                checkpoints.inexactBelow(end);
            }
            next = end;
        }
    }

    private void recordAborts() throws IOException {
        try {
            for (AbortedTransactions.Entry aborted : producers.written()) {
                segments.addAborted(aborted);
            }
        } catch (IOException e) {
            broken = e;
            throw e;
        }
    }

    /** Stores the aborted transactions of the segments that were completed since the log ended at an offset. */
    private void storeAborted(long endBefore) {
        try {
            segments.storeAborted(Math.max(endBefore, producers.firstAbortOffset()));
        } catch (IOException e) {
            // They stay in memory, and the next recovery rebuilds the file.
            LOG.warn("{}: could not write the aborted transactions of a segment: {}", folder.path(), e.getMessage());
        }
    }

    private void writeOne(int first, int end, long settledEnd, long logStart, LogConfig config) throws IOException {
        if (pending.rollBefore(first) || segments.active().sizeBytes() == 0) {
            beginSegment(pending.baseOffset(pending.firstBatch(first)), settledEnd, logStart);
        }
        Segment active = segments.active();
        ByteBuffer[] buffers = pending.buffers();
        active.write(
                first == 0 ? buffers : Arrays.copyOfRange(buffers, first, end),
                end - first,
                context.clock().millis());
        if (active.sizeBytes() == 0) {
            durability.fileMade(); // Not earlier: a force in the background would take the note and miss the file.
        }
        for (int batch = pending.firstBatch(first); batch < pending.endBatch(end - 1); batch++) {
            active.added(
                    pending.baseOffset(batch),
                    pending.lastOffsetDelta(batch),
                    pending.sizeInBytes(batch),
                    pending.maxTimestampMs(batch),
                    config.indexIntervalBytes());
            lastEpoch = pending.leaderEpoch(batch);
            if (lastEpoch != checkpoints.epochs().epochAt(pending.baseOffset(batch))) {
                active.setFingerprint(Extent.UNKNOWN); // The history can't vouch for this batch.
            }
        }
        active.publish();
        logEndOffset = active.endOffset();
    }

    /** A gap that a follower copies becomes part of the new segment, because one between segments must be listed at once. */
    private void beginSegment(long firstOffset, long settledEnd, long logStart) throws IOException {
        Segment active = segments.active();
        long baseOffset = firstOffset;
        if (active.sizeBytes() > 0 || segments.array().length > 1) {
            durability.beforeNextSegment(segments, settledEnd);
            long previousEnd = active.sizeBytes() > 0 ? logEndOffset : active.baseOffset();
            baseOffset = firstOffset - previousEnd <= MAX_LEADING_GAP ? previousEnd : firstOffset;
        } else if (active.baseOffset() > logStart && firstOffset - active.baseOffset() <= MAX_LEADING_GAP) {
            baseOffset = active.baseOffset(); // Only the name of this empty segment tells where the log ends.
        }
        if (baseOffset > active.baseOffset()) {
            roll(baseOffset, settledEnd);
        }
    }

    private void undo(long endBefore, IOException cause) throws IOException {
        producers.rollback();
        try {
            if (cause.getSuppressed().length > 0) {
                throw cause;
            }
            if (logEndOffset > endBefore) {
                durability.truncatedTo(endBefore);
                segments.truncateTo(endBefore);
                segments.active().force();
                context.files().forceDirectory(folder.path());
                folder.deleteSnapshotsBeyond(endBefore);
                logEndOffset = endBefore;
            }
        } catch (IOException e) {
            broken = cause;
            throw new IOException(folder.path() + ": a write failed and could not be undone", cause);
        }
    }

    /**
     * The active segment is complete, a new one begins.
     *
     * @param settledEnd where the log ended before the write that is under way: as of there the producers' states are told
     */
    private void roll(long baseOffset, long settledEnd) throws IOException {
        Segment complete = segments.active();
        long end = logEndOffset;
        if (complete.sizeBytes() > 0) {
            durability.forceInBackground(segments.array(), end);
        }
        segments.roll(baseOffset);
        rolledOverGap |= baseOffset > end;
        try {
            complete.storeIndex();
            writeSnapshot(settledEnd);
            if (!needsMark()) {
                checkpoints.advanceTo(durability.forcedUpTo(), logEndOffset);
            }
        } catch (IOException e) {
            // Only a quicker opening is lost; if the disk is full, the write that follows says so.
            LOG.warn(
                    "{}: could not write the index or the producer snapshot of a segment: {}",
                    folder.path(),
                    e.getMessage());
        }
    }

    /** Nothing is prepared: the next append goes to the log's end. */
    private void rewind() {
        preparation.rewind(
                logEndOffset, Math.min(lastEpoch, checkpoints.epochs().lastEpoch()), segments.active());
    }

    /** @throws IOException if the state on disk is unknown after an earlier failure */
    public void requireIntact() throws IOException {
        if (broken != null) {
            throw new IOException(folder.path() + ": the log must be reopened after an earlier failure", broken);
        }
        durability.requireIntact();
        forcing.requireIntact();
    }

    public boolean isIntact() {
        return broken == null;
    }

    /** Makes every later append fail. */
    public void fail(IOException cause) {
        broken = cause;
    }

    /** Notes a change that did not go through this class, so that {@link #close} stores the log's state. */
    public void markChanged() {
        changed = true;
    }

    /** Forgets what is prepared. */
    public void discard() {
        producers.rollback();
        rewind();
    }

    /** Completes the active segment. Nothing may be prepared. */
    public void rollNow() throws IOException {
        roll(logEndOffset, logEndOffset);
        storeAborted(logEndOffset);
        rewind();
        listInBackground();
    }

    private void listInBackground() {
        durability.listInBackground(segments.array(), logEndOffset, segments.extents());
    }

    /** Deletes segments that the folder already declares to be below the log start. */
    public void deleteOldest(int count) throws IOException {
        segments.deleteOldest(count);
        durability.deletedBelow(segments.array()[0].baseOffset());
    }

    /** Segments were replaced or found damaged. The result forces the folder, and then replaces the list. */
    public Durability.Listing planList() {
        changed = true;
        durability.fileMade();
        return durability.planList(segments.array(), logEndOffset, segments.extents(), true);
    }

    /** Forces to disk what is written. */
    public void force() throws IOException {
        try {
            checkpoints.beforeForce();
            durability.force(segments.array(), logEndOffset);
        } catch (IOException e) {
            broken = e;
            throw e;
        }
    }

    /** Forces what is written, in the background. */
    public void flush(LogConfig config, long nowMs) throws IOException {
        if (needsMark()) {
            forcing.restartAt(logEndOffset);
        }
        if (config.flushMs() >= LISTING_INTERVAL_MS || nowMs >= nextListingMs) {
            nextListingMs = nowMs + LISTING_INTERVAL_MS;
            listInBackground();
        } else {
            durability.forceInBackground(segments.array(), logEndOffset);
        }
        checkpoints.advanceTo(durability.forcedUpTo(), logEndOffset);
    }

    /**
     * Once the recovery point has passed a gap, the history says that none follows that point. A power loss can undo the
     * point and keep the history, so the journal's mark must pass the gap first.
     */
    private boolean needsMark() {
        return checkpoints.hasInexactTail() && forcing.usesJournal();
    }

    /** Removes the batch that holds the offset and all later ones. */
    public void truncateTo(long offset, long logStartOffset) throws IOException {
        changed = true;
        List<Extent> kept = segments.extentsBelow(offset);
        // The offset may lie within a batch.
        long end = kept.isEmpty()
                ? Math.min(offset, segments.array()[0].baseOffset())
                : Math.min(offset, kept.get(kept.size() - 1).endOffset());
        forcing.restartAt(end);
        checkpoints.beforeCut(end);
        Truncation truncation = new Truncation(context.files(), folder.path(), end);
        boolean mayEndInGap = !kept.isEmpty() && !kept.get(kept.size() - 1).isDense();
        if (durability.listsBeyond(end) || mayEndInGap) {
            truncation.begin();
            durability.planList(segments.array(), logEndOffset, kept, true).run();
        }
        durability.truncatedTo(end);
        segments.truncateTo(offset);
        logEndOffset = segments.active().endOffset();
        checkpoints.change(checkpoints.epochs().truncateFromEnd(logEndOffset));
        lastEpoch = checkpoints.epochs().lastEpoch();
        // What was cut must not come back after a power loss and be taken for what was written in its place.
        segments.active().force();
        truncation.end();
        if (logEndOffset != end) {
            forcing.restartAt(logEndOffset);
        }
        replay(logStartOffset);
    }

    /** Continues a log without visible records at a later offset. See {@link io.sluice.log.partition.PartitionLog#restartAt}. */
    public void restartAt(long offset, int epochBefore) throws IOException {
        forcing.restartAt(offset);
        if (epochBefore < 0) {
            // The last epoch here may be higher than those of the records to come, which would then be taken for it.
            folder.deleteEpochs();
        }
        folder.writeLogStart(offset, true);
        // The markers of transactions that are open here may be among the skipped records.
        folder.deleteSnapshotsBeyond(-1);
        continueAt(
                offset,
                epochBefore < 0 ? LeaderEpochHistory.EMPTY : LeaderEpochHistory.EMPTY.assign(epochBefore, offset));
    }

    /** Deletes all segments, which the folder already declares to be below the local start. */
    public void continueAt(long offset, LeaderEpochHistory epochs) throws IOException {
        changed = true;
        checkpoints.beforeCut(offset);
        if (durability.listsBeyond(-1)) {
            durability.planList(segments.array(), logEndOffset, List.of(), true).run();
        }
        durability.truncatedTo(offset);
        segments.roll(offset);
        segments.deleteOldest(segments.array().length - 1);
        folder.deleteSnapshotsBelow(offset + 1);
        context.files().forceDirectory(folder.path());
        logEndOffset = offset;
        checkpoints.change(epochs);
        lastEpoch = checkpoints.epochs().lastEpoch();
        try {
            checkpoints.forcedUpTo(offset);
        } catch (DiskFullException full) {
            LOG.debug("{}: no space for the recovery point; it is written with the next flush", folder.path());
        }
        durability.continuesAt(offset);
        forcing.restartAt(offset);
        continueWith(Replay.run(context, folder, List.of(), offset, offset, epochs));
    }

    /** Forces everything and marks a clean stop, unless nothing has changed or the log has failed. */
    public void close() throws IOException {
        if (broken == null && (changed || !durability.lists(segments.extents()))) {
            durability.requireIntact();
            try {
                storeAll();
            } catch (DiskFullException full) {
                LOG.debug("{}: no space to mark a clean stop; the next start checks the log", folder.path());
            }
        }
    }

    /** The background leaves the folder alone from now on. */
    public void release() {
        durability.close();
        forcing.close(broken == null);
    }

    private void storeAll() throws IOException {
        force();
        Segment last = segments.lastWithBatches();
        if (last == null) {
            return;
        }
        checkpoints.storeEpochs();
        durability.closeWith(segments.extents());
        try {
            last.storeIndex();
        } catch (LogCorruptException damaged) {
            LOG.warn("{}; the next start checks the segment", damaged.getMessage());
            folder.deleteCleanStop();
            return;
        }
        storeProducers(last);
        checkpoints.cleanStop(logEndOffset, lastEpoch, last.baseOffset(), last.sizeBytes());
    }

    /** A snapshot inside a segment is usable only with that segment's aborted transactions. */
    private void storeProducers(Segment last) throws IOException {
        if (producers.firstAbortOffset() < logEndOffset) {
            last.aborted().store(logEndOffset);
        }
        writeSnapshot(logEndOffset);
    }

    private void writeSnapshot(long offset) throws IOException {
        if (segments.undecided().isEmpty()) {
            folder.writeSnapshot(producers, offset);
        }
    }
}
