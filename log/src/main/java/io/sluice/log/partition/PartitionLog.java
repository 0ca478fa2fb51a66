/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.partition;

import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.LogConfig;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogView;
import io.sluice.log.LogWriteException;
import io.sluice.log.OffsetOutOfRangeException;
import io.sluice.log.append.AppendChecks;
import io.sluice.log.append.Forcing;
import io.sluice.log.append.LogWriter;
import io.sluice.log.append.Preparation;
import io.sluice.log.backup.PinnedLog;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.batch.RecordValidator;
import io.sluice.log.compaction.CompactionJob;
import io.sluice.log.compaction.LogCompaction;
import io.sluice.log.compaction.Throttle;
import io.sluice.log.file.DiskFullException;
import io.sluice.log.journal.JournaledLog;
import io.sluice.log.journal.Redo;
import io.sluice.log.producer.ProducerState;
import io.sluice.log.producer.ProducerStates;
import io.sluice.log.recovery.Checkpoints;
import io.sluice.log.recovery.LogFolder;
import io.sluice.log.recovery.Recovered;
import io.sluice.log.recovery.Recovery;
import io.sluice.log.repair.LogRepair;
import io.sluice.log.repair.SegmentCheck;
import io.sluice.log.repair.SegmentRepair;
import io.sluice.log.retention.RetentionPolicy;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.Segment;
import io.sluice.log.segment.SegmentSet;
import io.sluice.log.segment.SegmentedView;
import io.sluice.log.tier.Tier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of one partition: a folder of segments. This class is not thread-safe: its one writer calls it; everybody else
 * reads through {@link #view}.
 *
 * <p>An append takes two steps, so that what waits in the writer's mailbox leaves in one gathering write: {@link #prepare}
 * checks and stamps a request's batches in place, {@link #write} writes all that is prepared. Answer nobody before
 * {@code write} has returned, not a {@code Duplicate} either: what it repeats may be part of the same write.
 *
 * <p><b>When a write fails</b> (disk full, I/O error) {@link #write} throws {@link LogWriteException} if the log could be put back to what
 * it was before: everything prepared since the last {@code write} is forgotten and must be answered with a retriable error; the log goes
 * on, and the next write succeeds if there is room again. Nothing needs to be opened anew. Any other {@link IOException}, from any
 * method, means that the state on disk is not known: every later append fails, and the log must be closed and opened again, so
 * that recovery decides what is whole.
 *
 * <p>What is written is in the page cache: it survives the end of the process. It survives a power loss once it is below
 * {@link Forcing#forcedOffset}.
 */
public final class PartitionLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionLog.class);

    private final LogContext context;
    private final LogFolder folder;
    private final SegmentSet segments;
    private final Checkpoints checkpoints;
    private final LogCompaction compaction;
    private final LogWriter writer;
    private final LogRepair repair;

    private final TieredLog tier;
    private LogConfig config;
    private boolean mayHaveLostEnd;
    private long logStartOffset;
    private long highWatermark;

    private PartitionLog(LogContext context, Path path, LogConfig config, Recovered recovered, JournaledLog journal)
            throws IOException {
        this.context = context;
        this.folder = new LogFolder(context.files(), path);
        this.config = config;
        this.logStartOffset = recovered.logStartOffset();
        this.highWatermark = Math.max(logStartOffset, recovered.tier().evictedBefore());
        this.checkpoints = new Checkpoints(folder, context.background(), recovered);
        this.segments = new SegmentSet(
                context.files(), context.openSegments(), path, recovered.segments(), recovered.logEndOffset());
        this.writer = new LogWriter(context, folder, segments, checkpoints, recovered, journal);
        this.compaction = LogCompaction.open(context, path, segments, writer::planList);
        this.repair = new LogRepair(context, folder, segments, checkpoints, writer, compaction);
        this.mayHaveLostEnd = recovered.mayHaveLostEnd();
        this.tier = new TieredLog(this, context, folder, segments, checkpoints, writer, recovered.tier());
        repair.report();
    }

    /**
     * Opens the folder, or makes it. After an unclean stop only what may be torn is read again.
     * A log with damaged segments opens too: see {@link LogView#damage}.
     */
    public static PartitionLog open(LogContext context, Path folder, LogConfig config) throws IOException {
        JournaledLog journal =
                context.journal() == null ? null : context.journal().log(folder);
        Redo redo = journal == null ? new Redo() : journal.open();
        PartitionLog log = null;
        try {
            LogCompaction.recover(context, folder);
            Recovered recovered = Recovery.recover(context, folder, config.compact(), redo.forcedOffset());
            log = new PartitionLog(context, folder, config, recovered, journal);
            log.deleteIfEmpty();
            log.mayHaveLostEnd |= !JournalReplay.run(log, redo) || redo.isIncomplete();
            log.writer.forcing().begin(config, !redo.writes().isEmpty());
            return log;
        } catch (IOException | RuntimeException failure) {
            if (log != null) {
                log.writer.release();
                log.segments.close();
            } else if (journal != null) {
                journal.close(false);
            }
            if (failure.getCause() instanceof DiskFullException full) {
                throw full;
            }
            throw failure;
        }
    }

    /** Whether opening has found signs that the log once had records beyond its end. The replica is suspect then. */
    public boolean mayHaveLostEnd() {
        return mayHaveLostEnd;
    }

    /**
     * Checks the batches of one request and gives them offsets, the leader's epoch and (where configured) the broker's time,
     * in place: the buffer between position and limit is changed, and kept until {@link #write}.
     */
    public AppendResult prepare(ByteBuffer batches, AppendOrigin origin, int leaderEpoch) throws IOException {
        writer.requireIntact();
        return writer.preparation().prepare(batches, origin, false, leaderEpoch, config, logStartOffset);
    }

    /**
     * Whether a client's batches would open a transaction in this log, which the coordinator must allow first. If not,
     * {@link #prepare} decides at once: they are not transactional, part of an open transaction, repeated, or refused.
     */
    public boolean needsEnrolment(ByteBuffer batches) {
        return batches.remaining() >= BatchHeader.SIZE
                && writer.producers().needsEnrolment(batches, batches.position());
    }

    /**
     * Checks a client's batches as {@link #prepare} would, and gives each record to a validator. This does not use the
     * state of the log, so any thread may call it.
     *
     * @return null if they may be prepared as {@link AppendOrigin#VALIDATED_CLIENT}
     */
    public AppendResult.Rejected validate(ByteBuffer batches, LogConfig settings, RecordValidator validator) {
        return new AppendChecks(context.decompressors(), validator)
                .check(batches, AppendOrigin.CLIENT, settings, context.clock().millis());
    }

    /** A client's batches got a retriable error elsewhere. Later ones of a new producer must not overtake the retry. */
    public void expectRetry(ByteBuffer batches) {
        if (batches.remaining() >= BatchHeader.SIZE) {
            writer.producers().expectRetry(batches, batches.position());
        }
    }

    /** Like {@link #prepare} for a client's batches, but they may open a transaction: the coordinator has allowed it. */
    public AppendResult prepareEnrolled(ByteBuffer batches, int leaderEpoch) throws IOException {
        writer.requireIntact();
        return writer.preparation().prepare(batches, AppendOrigin.CLIENT, true, leaderEpoch, config, logStartOffset);
    }

    /**
     * Checks and prepares the end of a transaction.
     *
     * @param transactionVersion from 2 on, the marker has a higher epoch than the records of its transaction (KIP-890)
     * @return {@code Duplicate} if the log has the marker already
     */
    public AppendResult prepareMarker(EndMarker marker, int transactionVersion, int leaderEpoch) throws IOException {
        writer.requireIntact();
        return writer.preparation().prepareMarker(marker, transactionVersion, leaderEpoch, config, logStartOffset);
    }

    /**
     * Writes all that is prepared with one gathering write (one for each segment, where a new one begins in between). After
     * it, also if it fails, the buffers belong to their owners again.
     *
     * @throws LogWriteException nothing was written, the log goes on: see the class comment
     */
    public void write() throws IOException {
        writer.write(config, logStartOffset);
    }

    /** Whether a write of what is prepared, and of a leader's batches after it, begins a segment. That may force files. */
    public boolean beginsSegment(ByteBuffer copies) throws IOException {
        return writer.preparation().beginsSegment(copies, config);
    }

    /** Forgets what is prepared, as if it had never come. The buffers belong to their owners again. */
    public void discard() {
        writer.discard();
    }

    /** Bytes prepared and not written. */
    public long pendingBytes() {
        return writer.preparation().pending().bytes();
    }

    /** Forces to disk what is written. */
    public void force() throws IOException {
        writer.force();
    }

    /** Tells how far the log is on disk, and when that changes. */
    public Forcing forcing() {
        return writer.forcing();
    }

    /** A leader's term begins: its start offset is the log end offset. Written to the leader-epoch history with its first batch. */
    public void beginEpoch(int leaderEpoch) throws IOException {
        writer.requireIntact();
        if (leaderEpoch < checkpoints.epochs().lastEpoch()) {
            throw new IllegalArgumentException(
                    "epoch " + leaderEpoch + " is older than the last of " + checkpoints.epochs());
        }
        checkpoints.epochBegins(leaderEpoch, writer.logEndOffset());
        writer.producers().termBegins();
    }

    /** Moves what readers may see. Never backwards, never beyond the log end offset. */
    public void advanceHighWatermark(long offset) {
        highWatermark = Math.max(highWatermark, Math.min(offset, writer.logEndOffset()));
    }

    /** A new immutable snapshot; cheap. */
    public LogView view() {
        return tier.over(localView(), logStartOffset);
    }

    /** Tells a log that is tiered, or ever was, where its objects are. This comes before its views are read. */
    public TieredLog tiered(Tier shared, UUID topicId, int partition) throws IOException {
        tier.connect(shared, topicId, partition);
        return tier;
    }

    public boolean isTiered() {
        return config.tier().enabled() || tier.mark().isTiered();
    }

    LogConfig config() {
        return config;
    }

    long logStartOffset() {
        return logStartOffset;
    }

    private long localStartOffset() {
        return Math.max(logStartOffset, tier.evictedBefore());
    }

    void restarted(long start, long end) {
        logStartOffset = start;
        highWatermark = end;
    }

    void settleCompaction() throws IOException {
        compaction.settleNow();
    }

    SegmentedView localView() {
        return new SegmentedView(
                segments,
                localStartOffset(),
                highWatermark,
                writer.producers().transactions(),
                writer.producers().seenSinceMs(),
                writer.producers().firstAbortOffset() < writer.logEndOffset(),
                writer.logEndOffset(),
                writer.lastEpoch(),
                checkpoints.epochs(),
                context);
    }

    /**
     * Keeps what is written for a backup. A failure leaves the log intact.
     *
     * @param links a folder on the same file system, which many logs may share
     * @param earlier a pin of this log, or null. The new one takes its files over, so closing it does nothing any more
     */
    public PinnedLog pin(Path links, PinnedLog earlier) throws IOException {
        writer.requireIntact();
        boolean compacted = config.compact() || compaction.cleanedBefore() > 0;
        return PinnedLog.of(context, view(), segments.list(), checkpoints.epochs(), compacted, links, earlier);
    }

    /** The idempotent producers that the log knows, by their id: an immutable copy. */
    public Map<Long, ProducerState> producers() {
        return writer.producers().snapshot();
    }

    /**
     * Cuts the log so that {@code offset} is its end (a follower whose log diverged). A batch that holds the offset goes wholly. An epoch that has begun and
     * written nothing is forgotten, also if there is nothing to cut: records of an older epoch may come in its place. Nothing may be prepared.
     */
    public void truncateTo(long offset) throws IOException {
        requireIdle();
        if (offset >= writer.logEndOffset()) {
            checkpoints.change(checkpoints.epochs().truncateFromEnd(writer.logEndOffset()));
            writer.discard();
        } else if (offset < localStartOffset()) {
            throw new IllegalArgumentException("offset " + offset + " is below the log start " + localStartOffset());
        } else {
            try {
                cutAt(offset);
            } catch (IOException e) {
                writer.fail(e);
                throw e;
            }
        }
        deleteIfEmpty();
    }

    /** A lower epoch may follow, which must not share a file with the deleted records. */
    private void deleteIfEmpty() throws IOException {
        if (writer.logEndOffset() == logStartOffset) {
            deleteOldSegments();
        }
    }

    private void requireIdle() throws IOException {
        writer.requireIntact();
        if (!writer.preparation().pending().isEmpty()) {
            throw new IllegalStateException("prepared appends have not been written yet");
        }
    }

    private void cutAt(long offset) throws IOException {
        tier.evictions().complete();
        compaction.truncating(offset);
        repair.truncating(offset);
        writer.truncateTo(offset, logStartOffset);
        repair.report();
        highWatermark = Math.min(highWatermark, writer.logEndOffset());
    }

    /**
     * Forgets all records: the log is empty and goes on at {@code offset} (a follower whose leader has deleted everything that it would
     * need next). When it returns, that is on disk. Nothing may be prepared.
     *
     * @param epochBefore leader epoch of the record before {@code offset}; -1 if it is not known
     */
    public void restartAt(long offset, int epochBefore) throws IOException {
        requireIdle();
        try {
            cutAt(localStartOffset());
            writer.restartAt(offset, epochBefore);
            tier.startOver();
            restarted(offset, offset);
        } catch (IOException e) {
            writer.fail(e);
            throw e;
        }
    }

    /**
     * Moves the log start offset (DeleteRecords, KIP-107); segments wholly below it go away.
     *
     * @return the new log start offset
     * @throws OffsetOutOfRangeException beyond the high watermark
     */
    public long deleteRecordsBefore(long offset) throws IOException {
        writer.requireIntact();
        if (offset > highWatermark) {
            throw new OffsetOutOfRangeException("offset " + offset + " is beyond the high watermark " + highWatermark);
        }
        if (offset > logStartOffset) {
            startAt(offset);
            deleteOldSegments();
            if (writer.preparation().pending().isEmpty()) {
                repair.startMoved(logStartOffset);
            }
        }
        return logStartOffset;
    }

    private void startAt(long offset) throws IOException {
        if (offset > logStartOffset) {
            // A log that forces every write is believed after a power loss, so its start must be as lasting.
            if (config.forcesEveryWrite()) {
                writer.forcing().forceBelow(offset);
            }
            folder.writeLogStart(offset, config.forcesEveryWrite());
            logStartOffset = offset;
            highWatermark = Math.max(highWatermark, offset);
            checkpoints.startAt(offset);
            writer.markChanged();
        }
    }

    private void deleteOldSegments() throws IOException {
        if (localStartOffset() > logStartOffset) {
            return; // The oldest records are in the store, where the leader applies the retention.
        }
        RetentionPolicy.Deletion deletion = RetentionPolicy.decide(
                segments.summaries(),
                config,
                logStartOffset,
                highWatermark,
                context.clock().millis());
        if (deletion.segments() == 0) {
            return;
        }
        compaction.settleNow();
        if (deletion.rollFirst()) {
            writer.rollNow();
        }
        startAt(deletion.logStartOffset());
        // A power loss may undo any of the deletions. Records must not come back without their marker.
        folder.writeLogStart(logStartOffset, true);
        LOG.info("{}: {}; the log now starts at offset {}", folder.path(), deletion.describe(), logStartOffset);
        writer.deleteOldest(deletion.segments());
    }

    /** A changed topic configuration; acts at once. */
    public void configure(LogConfig config) throws IOException {
        this.config = config;
        writer.forcing().configure(config);
    }

    /**
     * Retention by time and size, roll by time, expiry of producers, deferred flushes: call about once a minute, or by {@code flush.ms}. Not
     * while appends are prepared.
     */
    public void maintain() throws IOException {
        writer.requireIntact();
        if (!writer.preparation().pending().isEmpty()) {
            return;
        }
        compaction.advance();
        long nowMs = context.clock().millis();
        Segment active = segments.active();
        if (active.sizeBytes() > 0 && Preparation.isAged(active.sinceMs(context.clock()), config, nowMs)) {
            writer.rollNow();
        }
        tier.maintain();
        deleteOldSegments();
        repair.startMoved(logStartOffset);
        writer.producers()
                .expire(nowMs, context.limits().producerIdExpirationMs().getAsLong());
        writer.flush(config, nowMs);
    }

    /**
     * The compaction that is due now: {@link CompactionJob#run} it on another thread, then hand it to {@link #applyCompaction}, or to
     * {@link #discardCompaction} if it failed. Appends and reads go on meanwhile.
     *
     * @param allReplicasInSync false lets no marker or tombstone expire: a replica that is behind may need it
     * @return null if none is due, or one is under way
     */
    public CompactionJob planCompaction(boolean allReplicasInSync) throws IOException {
        writer.requireIntact();
        if (!config.compact() || tier.mark().isTiered()) {
            return null;
        }
        compaction.advance();
        CompactionJob.Settings settings = new CompactionJob.Settings(
                config,
                context.limits().dedupeBufferBytes(),
                ThreadLocalRandom.current().nextLong(),
                new Throttle(context.limits().cleanerBytesPerSecond(), System::nanoTime));
        LogView view = view();
        ProducerStates producers = writer.producers();
        try {
            return compaction.plan(
                    settings,
                    logStartOffset,
                    view.lastStableOffset(),
                    () -> new CompactionJob.LogState(
                            view, producers.snapshot(), producers.firstAbortOffset(), allReplicasInSync));
        } catch (LogCorruptException missingFile) {
            if (writer.preparation().pending().isEmpty()) {
                SegmentCheck check = planCheck(missingFile.offset());
                check.run(bytes -> {});
                recordCheck(check);
            }
            return null;
        }
    }

    /** Puts what a compaction has written in the place of the old segments: a new {@link #view} is to be published. */
    public void applyCompaction(CompactionJob job) throws IOException {
        writer.markChanged();
        compaction.apply(job);
    }

    /** What a compaction has written goes; nothing is changed. */
    public void discardCompaction(CompactionJob job) throws IOException {
        compaction.discard(job);
    }

    /** The highest offset below which compaction has removed all replaced records. */
    public long cleanedBefore() throws IOException {
        return compaction.cleanedBefore();
    }

    /** The offset after the last tombstone or marker that has expired here, or 0. */
    public long purgedBefore() throws IOException {
        return compaction.purgedBefore();
    }

    /** A check of the segment at an offset, or of the first; null at the log's end. Run it on any thread, then {@link #recordCheck} it. */
    public SegmentCheck planCheck(long offset) {
        return repair.planCheck(offset);
    }

    /**
     * Takes over what a check has found: a new {@link #view} is to be published. Nothing may be prepared.
     *
     * @return false if the segment has changed meanwhile, so that the result says nothing
     */
    public boolean recordCheck(SegmentCheck check) throws IOException {
        requireIdle();
        try {
            return repair.recordCheck(check, logStartOffset);
        } catch (IOException e) {
            writer.fail(e);
            throw e;
        }
    }

    /**
     * A repair of the damage from an offset on, which must not lie within a batch. Feed and finish it on another thread,
     * then hand it to {@link #applyRepair} or {@link #discardRepair}. It cancels the repair before.
     *
     * @return null if that offset is not damaged
     */
    public SegmentRepair planRepair(long from) throws IOException {
        writer.requireIntact();
        return repair.plan(from, localView());
    }

    /**
     * Puts a finished repair in place: a new {@link #view} is to be published. Nothing may be prepared.
     *
     * @return false if it is empty, or the segment has changed meanwhile
     */
    public boolean applyRepair(SegmentRepair finished) throws IOException {
        requireIdle();
        try {
            return repair.apply(finished, logStartOffset, config.compact());
        } catch (IOException e) {
            writer.fail(e);
            throw e;
        }
    }

    /** What a repair has written goes; nothing is changed. */
    public void discardRepair(SegmentRepair unwanted) throws IOException {
        repair.discard(unwanted);
    }

    /** Clean stop: everything forced and marked, so that the next open scans nothing. */
    @Override
    public void close() throws IOException {
        try {
            repair.cancel();
            compaction.close();
            writer.close();
            tier.close();
        } finally {
            writer.release();
            tier.evictions().abandon();
            segments.close();
        }
    }

    /** Closes and deletes the folder. Slices already taken stay readable. */
    public void delete() throws IOException {
        compaction.cancel();
        writer.release();
        writer.forcing().deleted();
        repair.cancel();
        tier.evictions().abandon();
        writer.fail(new IOException("the log was deleted"));
        for (Segment segment : segments.list()) {
            segment.delete();
        }
        for (var entry : context.files().list(folder.path())) {
            context.files().delete(folder.path().resolve(entry.name()));
        }
        context.files().deleteFolder(folder.path());
    }
}
