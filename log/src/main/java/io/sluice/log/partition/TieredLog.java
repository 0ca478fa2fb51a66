/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.partition;

import io.sluice.log.LogConfig;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogView;
import io.sluice.log.TierConfig;
import io.sluice.log.TierMark;
import io.sluice.log.append.LogWriter;
import io.sluice.log.epoch.LeaderEpochHistory;
import io.sluice.log.file.DiskFullException;
import io.sluice.log.producer.ProducerSnapshot;
import io.sluice.log.recovery.Checkpoints;
import io.sluice.log.recovery.Evictions;
import io.sluice.log.recovery.LogFolder;
import io.sluice.log.recovery.TierFile;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.Segment;
import io.sluice.log.segment.SegmentSet;
import io.sluice.log.segment.SegmentedView;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.log.tier.Tier;
import io.sluice.log.tier.TierReader;
import io.sluice.log.tier.TieredView;
import io.sluice.log.tier.Trailer;
import io.sluice.log.tier.Upload;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.UUID;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The side of a {@link PartitionLog} that faces the object store: what is known to be there, what to upload next, and
 * which local segments may go. It never talks to the store. Not thread-safe: the log's writer calls it, and not while
 * appends are prepared unless it only asks.
 */
public final class TieredLog {
    private static final Logger LOG = LoggerFactory.getLogger(TieredLog.class);

    private final PartitionLog log;
    private final LogContext context;
    private final LogFolder folder;
    private final SegmentSet segments;
    private final Checkpoints checkpoints;
    private final LogWriter writer;
    private final Evictions evictions;
    private IntFunction<PartitionObjects> objects;
    private TierReader reader;
    private TierMark mark;
    private TierMark stored;

    /** Readers look at it when a segment of their view is gone. */
    private volatile long evictedBefore;

    TieredLog(
            PartitionLog log,
            LogContext context,
            LogFolder folder,
            SegmentSet segments,
            Checkpoints checkpoints,
            LogWriter writer,
            TierFile file) {
        this.log = log;
        this.context = context;
        this.folder = folder;
        this.segments = segments;
        this.checkpoints = checkpoints;
        this.writer = writer;
        this.evictions = new Evictions(folder, context);
        this.mark = file.mark();
        this.stored = file.mark();
        this.evictedBefore = file.evictedBefore();
    }

    void connect(Tier tier, UUID topicId, int partition) throws IOException {
        objects = generation -> new PartitionObjects(tier, topicId, generation, partition);
        know(mark);
        followConfig();
    }

    private void know(TierMark next) {
        mark = next;
        if (objects != null
                && next.isTiered()
                && (reader == null || reader.objects().generation() != next.generation())) {
            reader = new TierReader(objects.apply(next.generation()));
        }
    }

    public PartitionObjects objects(int generation) {
        return objects.apply(generation);
    }

    public LogView view() {
        return log.view();
    }

    public LogConfig config() {
        return log.config();
    }

    public TierMark mark() {
        return mark;
    }

    long evictedBefore() {
        return evictedBefore;
    }

    LogView over(SegmentedView local, long logStartOffset) {
        return mark.isTiered() ? new TieredView(local, logStartOffset, mark, reader, this::evictedBefore) : local;
    }

    /** The upload that begins at an offset: the rest of its segment, if that is complete and ends at or below the limit; else null. */
    public Upload uploadFrom(long offset, long limit) {
        Segment[] all = segments.array();
        int at = all.length - 1;
        while (at > 0 && all[at].baseOffset() > offset) {
            at--;
        }
        return at == all.length - 1 || all[at + 1].baseOffset() > limit
                ? null
                : new Upload(all[at], offset, all[at + 1].baseOffset(), log.localView(), checkpoints.epochs());
    }

    /** The store has acknowledged this. A mark of records that this log does not have yet is ignored. */
    public void acknowledge(TierMark next) throws IOException {
        if (next.equals(mark)
                || next.generation() < mark.generation()
                || config().tier().hasEnded(next.generation())
                || next.endOffset() > writer.logEndOffset()) {
            return;
        }
        if (next.generation() > mark.generation()) {
            endGeneration();
        }
        if (next.endOffset() >= mark.endOffset()) {
            know(next);
            evictByRetention();
        }
    }

    /** The manifest has a later log start. */
    public void startAt(long offset) throws IOException {
        log.advanceHighWatermark(offset);
        log.deleteRecordsBefore(offset);
    }

    void maintain() throws IOException {
        try {
            evictions.retry();
        } catch (DiskFullException full) {
            LOG.debug("{}: no space to evict segments", folder.path());
        }
        followConfig();
        TierConfig config = config().tier();
        if (!mark.isTiered()) {
            return;
        }
        if (config.uploads()
                && context.clock().millis() - segments.active().sinceMs(context.clock()) > config.uploadMs()) {
            roll();
        }
        evictByRetention();
    }

    private void followConfig() throws IOException {
        TierConfig config = config().tier();
        if (mark.isTiered() && config.hasEnded(mark.generation())) {
            endGeneration();
        }
        if (config.enabled() && !mark.isTiered()) {
            know(new TierMark(config.generation(), 0, 0));
        }
    }

    /** The log starts at its first local record from now on. */
    private void endGeneration() throws IOException {
        evictions.complete();
        if (stored.isTiered()) {
            startAt(evictedBefore);
            folder.writeLogStart(log.logStartOffset(), true);
        }
        forget();
    }

    /** The log has lost its history, but stays tiered: an unclean election must still ask the store. */
    void startOver() throws IOException {
        forget();
        followConfig();
    }

    /** Nothing is known of the store any more. */
    private void forget() throws IOException {
        if (stored.isTiered()) {
            folder.deleteTier();
        }
        stored = TierMark.NONE;
        mark = TierMark.NONE;
        evictedBefore = 0;
    }

    /** A timestamp in the future must not keep a segment on disk, so the time of its file counts too. */
    private void evictByRetention() throws IOException {
        TierConfig config = config().tier();
        Segment[] all = segments.array();
        long bytes = segments.sizeBytes();
        long nowMs = context.clock().millis();
        int count = 0;
        for (; count < all.length - 1 && all[count + 1].baseOffset() <= mark.endOffset(); count++) {
            bytes -= all[count].sizeBytes();
            boolean tooMuch = config.localRetentionBytes() >= 0 && bytes >= config.localRetentionBytes();
            if (!tooMuch
                    && (config.localRetentionMs() < 0 || nowMs - timeOf(all[count]) <= config.localRetentionMs())) {
                break;
            }
        }
        if (count > 0) {
            evictBefore(all[count].baseOffset());
        }
    }

    private long timeOf(Segment segment) throws IOException {
        try {
            long writtenMs = context.files().lastWrittenMs(segment.path());
            return segment.maxTimestampMs() < 0 ? writtenMs : Math.min(writtenMs, segment.maxTimestampMs());
        } catch (LogCorruptException | NoSuchFileException damaged) {
            return 0; // The store has a better copy.
        }
    }

    /** Completes the active segment, so that it can be uploaded. */
    public void roll() throws IOException {
        if (segments.active().sizeBytes() > 0) {
            writer.rollNow();
        }
    }

    /**
     * Deletes the local segments below an offset, as far as they are in the store and committed here. A producer snapshot
     * must lie at or after the last one, because their batches can't be replayed afterwards.
     *
     * @return whether a missing snapshot has held some back; {@link #roll} writes one
     */
    public boolean evictBefore(long offset) throws IOException {
        writer.requireIntact();
        evictions.retry();
        if (reader == null || reader.objects().tier().store().isWrong()) {
            return false; // This node could not read the records again.
        }
        long highWatermark = view().highWatermark();
        long wanted = Math.min(offset, Math.min(mark.endOffset(), highWatermark));
        ProducerSnapshot snapshot = segmentsBelow(wanted) == 0 ? null : folder.readSnapshot(highWatermark);
        int count = snapshot == null ? 0 : segmentsBelow(Math.min(wanted, snapshot.logEndOffset()));
        boolean heldBack = count < segmentsBelow(wanted);
        if (count > 0) {
            long localStart = segments.array()[count].baseOffset();
            log.settleCompaction();
            TierFile file = tierFile(log.logStartOffset(), checkpoints.epochs(), snapshot.rewoundTo(localStart));
            stored = mark;
            evictedBefore = localStart;
            evictions.add(file, segments.takeOldest(count));
            if (writer.forcedUpTo() < localStart) {
                // Otherwise the recovery point could pass a segment that a power loss tears and does not delete.
                evictions.complete();
            }
            folder.deleteSnapshotsBelow(localStart);
            LOG.debug(
                    "{}: deleted {} uploaded segments; the local log starts at offset {}",
                    folder.path(),
                    count,
                    localStart);
        }
        return heldBack;
    }

    private int segmentsBelow(long offset) {
        Segment[] all = segments.array();
        int count = 0;
        while (count < all.length - 1 && all[count + 1].baseOffset() <= offset) {
            count++;
        }
        return count;
    }

    /** @param producers as of the new local start */
    private TierFile tierFile(long logStartOffset, LeaderEpochHistory epochs, ProducerSnapshot producers) {
        long localStart = producers.logEndOffset();
        return new TierFile(mark, logStartOffset, localStart, epochs.truncateFromEnd(localStart), producers);
    }

    private void store(long logStartOffset, LeaderEpochHistory epochs, ProducerSnapshot producers) throws IOException {
        folder.writeTier(tierFile(logStartOffset, epochs, producers));
        stored = mark;
        evictedBefore = producers.logEndOffset();
    }

    Evictions evictions() {
        return evictions;
    }

    /**
     * Drops all local records and continues at a tiered end. After a crash the log is either as it was below that offset,
     * or complete up to it: a replica must not lose records that it has acknowledged.
     *
     * @param trailer of the object that ends there
     */
    public void restartAt(long logStartOffset, TierMark next, Trailer trailer) throws IOException {
        long offset = next.endOffset();
        evictions.complete();
        if (next.generation() != mark.generation()) {
            endGeneration();
        }
        log.truncateTo(Math.max(offset, view().localStartOffset()));
        try {
            log.settleCompaction();
            if (offset < writer.logEndOffset()) {
                // The store was rolled back. After a crash, even an empty later segment would leave a gap in the log.
                writer.truncateTo(offset, logStartOffset);
            }
            writer.forcing().restartAt(offset);
            checkpoints.beforeCut(offset);
            folder.deleteEpochs();
            know(next);
            reader.forgetManifest();
            LeaderEpochHistory epochs = trailer.epochs().truncateFromStart(logStartOffset);
            store(logStartOffset, epochs, trailer.producers());
            folder.writeLogStart(logStartOffset, true);
            writer.continueAt(offset, epochs);
            log.restarted(logStartOffset, offset);
        } catch (IOException failure) {
            writer.fail(failure);
            throw failure;
        }
    }

    /** A mark that has evicted nothing is stored only here. After a crash the replica learns it again. */
    void close() throws IOException {
        try {
            evictions.complete();
            if (mark.endOffset() > 0 && !mark.equals(stored) && writer.isIntact()) {
                store(
                        log.logStartOffset(),
                        checkpoints.epochs(),
                        folder.readTier().producers());
            }
        } catch (DiskFullException full) {
            LOG.debug("{}: no space for the tiered end", folder.path());
        }
    }
}
