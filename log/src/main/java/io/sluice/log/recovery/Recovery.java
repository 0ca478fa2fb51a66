/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.recovery;

import io.sluice.log.epoch.LeaderEpochHistory;
import io.sluice.log.file.LogFile;
import io.sluice.log.file.LogFiles;
import io.sluice.log.journal.Redo;
import io.sluice.log.segment.Extent;
import io.sluice.log.segment.Findings;
import io.sluice.log.segment.Hole;
import io.sluice.log.segment.Inspection;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.Segment;
import io.sluice.log.segment.SegmentFiles;
import io.sluice.log.segment.SegmentList;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.LongToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a folder: finds out what it holds, and what of it can be trusted.
 *
 * <ul>
 *   <li>After a clean stop nothing is read but sizes and the small files.
 *   <li>Else every batch beyond the recovery point is read and its CRC compared. What a crash has torn is cut: an end of a
 *       file that is no whole batch, with no whole batch behind it. A torn segment that is not the last one (a power loss: its bytes were not on disk,
 *       those of a later segment were) ends the log there, and the later segments go.
 *   <li>Anything else is not what a crash does, such as a damaged batch with whole ones behind it, or less than the
 *       {@link SegmentList} promises. It becomes a {@link Hole}, and the log opens.
 * </ul>
 */
public final class Recovery {
    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

    private final LogContext context;
    private final LogFiles files;
    private final Path path;
    private final LogFolder folder;
    private final List<FoundSegment> logs = new ArrayList<>();
    private final List<Segment> segments = new ArrayList<>();
    private LeaderEpochHistory epochs = LeaderEpochHistory.EMPTY;
    private LeaderEpochHistory storedEpochs;
    private long logStart;
    private long endOffset;
    private int lastEpoch = -1;
    private long recoveryPoint;

    /** The stored history has all epochs below this offset. Later ones are learnt from the batches. */
    private long epochsKnownBelow;

    /** See {@link LogFolder#writeExactEpochs}. */
    private boolean epochsExact;

    private boolean compacted;
    private boolean epochsTorn;
    private boolean hasList;
    private boolean gapsAreTears;
    private boolean mayHaveLostEnd;

    /** See {@link Redo#forcedOffset}. */
    private final long forcedOffset;

    private Recovery(LogContext context, Path path, long forcedOffset) {
        this.forcedOffset = forcedOffset;
        this.context = context;
        this.files = context.files();
        this.path = path;
        this.folder = new LogFolder(files, path);
    }

    /**
     * Opens a folder, or makes it.
     *
     * @param compacted whether the topic is compacted, so that an earlier version may have left unlisted gaps between its segments
     * @param forcedOffset see {@link Redo#forcedOffset}. The log ends at the first flaw beyond it, and loses nothing by that
     */
    public static Recovered recover(LogContext context, Path path, boolean compacted, long forcedOffset)
            throws IOException {
        List<LogFiles.Entry> entries = context.files().list(path);
        Recovery recovery = new Recovery(context, path, forcedOffset);
        return entries.isEmpty() ? recovery.create() : recovery.run(entries, compacted);
    }

    private Recovered create() throws IOException {
        files.makeDirectories(path);
        Replay.Result replay = Replay.run(context, folder, List.of(), 0, 0, epochs);
        return new Recovered(
                List.of(),
                0,
                0,
                -1,
                0,
                false,
                epochs,
                false,
                false,
                replay,
                TierFile.NONE,
                List.of(),
                forcedOffset > 0);
    }

    private Recovered run(List<LogFiles.Entry> entries, boolean compacted) throws IOException {
        NavigableMap<Long, Long> sizes = FoundSegment.sizes(files, path, entries);
        SegmentList.Content list = new SegmentList(files, path).read();
        List<Extent> listed = list.extents();
        hasList = !listed.isEmpty();
        gapsAreTears = list.hasAllGaps() || (!compacted && hasList);
        TierFile tier = folder.readTier();
        long storedStart = folder.readLogStart();
        logStart = Math.max(storedStart, tier.logStartOffset());
        long localStart = Math.max(logStart, tier.evictedBefore());
        logs.addAll(FoundSegment.match(sizes, listed, localStart));
        dropBelow(localStart);
        LeaderEpochHistory stored = folder.readEpochs();
        epochsExact = stored != null && folder.hasExactEpochs();
        this.compacted = compacted;
        // A log that starts over deletes the file on purpose.
        epochsTorn = stored == null && folder.hasEpochs();
        boolean usesCopy = epochsTorn && list.epochs().lastEpoch() >= 0;
        stored = usesCopy ? list.epochs() : stored;
        epochs = stored == null ? LeaderEpochHistory.EMPTY : stored;
        storedEpochs = epochs;
        LogFolder.CleanStop stop = folder.readCleanStop();
        boolean clean = stop != null && fits(stop) && hasIndex(stop, entries) && !usesCopy;
        recoveryPoint = clean ? stop.logEndOffset() : folder.readRecoveryPoint();
        epochsKnownBelow = usesCopy ? Math.min(recoveryPoint, list.endOffset()) : recoveryPoint;
        openAll(clean ? stop : null);
        long forcedUpTo = Math.min(recoveryPoint, endOffset);
        logStart = settleStart(tier.evictedBefore(), compacted && storedStart >= 0);
        unlistDeleted(sizes, listed);
        if (!clean) {
            judgeEnd(stop);
            folder.deleteSnapshotsBeyond(endOffset);
        }
        if (!clean && forcedOffset != Redo.UNKNOWN) {
            settleTail();
        } else if (!clean && context.journal() != null && !segments.isEmpty()) {
            forceEnd();
        }
        boolean rebuilds = stored == null || beginsTooLate(stored);
        if (rebuilds) {
            rebuildEpochs(list.endOffset());
        }
        if (endOffset == logStart && endOffset > 0 && lastEpoch > epochs.lastEpoch()) {
            epochs = epochs.assign(lastEpoch, endOffset - 1); // All records are deleted.
        }
        epochs = tier.epochsWith(epochs).truncateFromEnd(endOffset).truncateFromStart(logStart);
        if (lastEpoch < 0 && endOffset > 0) {
            lastEpoch = epochs.epochAt(endOffset - 1);
        }
        return new Recovered(
                segments,
                logStart,
                endOffset,
                lastEpoch,
                forcedUpTo,
                stop != null,
                epochs,
                stored == null
                        ? epochs.lastEpoch() >= 0
                        : (!clean || rebuilds || epochs.lastEpoch() < stored.lastEpoch()),
                epochsExact,
                Replay.run(context, folder, segments, logStart, endOffset, epochs),
                tier,
                listed,
                mayHaveLostEnd);
    }

    private void unlistDeleted(NavigableMap<Long, Long> found, List<Extent> listed) throws IOException {
        long first = segments.isEmpty() ? Long.MAX_VALUE : segments.get(0).baseOffset();
        if (found.lowerKey(first) != null || (!listed.isEmpty() && listed.get(0).baseOffset() < first)) {
            new SegmentList(files, path).dropBelow(first);
        }
    }

    private void judgeEnd(LogFolder.CleanStop stop) {
        // The epochs are stored with the first batch, so a segment has existed.
        boolean lostSegments = logs.isEmpty() && endOffset == 0 && epochs.lastEpoch() >= 0;
        mayHaveLostEnd |= recoveryPoint > endOffset || (lostSegments && forcedOffset == Redo.UNKNOWN);
        mayHaveLostEnd &= stop == null || stop.logEndOffset() != endOffset;
        mayHaveLostEnd |= forcedOffset > endOffset;
        if (mayHaveLostEnd) {
            LOG.warn("{}: records from offset {} on may be lost, unless another replica has them", path, endOffset);
        }
    }

    /** A power loss can undo a move of the log start, and keep the history that was cut there. */
    private boolean beginsTooLate(LeaderEpochHistory history) {
        long first = segments.isEmpty()
                ? endOffset
                : Math.max(logStart, segments.get(0).baseOffset());
        return first < endOffset && history.lastEpoch() >= 0 && history.epochAt(first) < 0;
    }

    /**
     * Drops the segments if none has a record of the local log, and returns the log start.
     *
     * @param mayBeginWithGap a reader below the first segment has missed nothing, and must not be out of range
     */
    private long settleStart(long evictedBefore, boolean mayBeginWithGap) throws IOException {
        boolean hasHistory = evictedBefore > logStart;
        if (hasHistory ? endOffset <= evictedBefore : endOffset < logStart) {
            if (!segments.isEmpty()) {
                folder.forceLogStart();
            }
            for (Segment segment : segments) {
                segment.delete();
            }
            segments.clear();
            lastEpoch = -1;
            endOffset = Math.max(logStart, evictedBefore);
        }
        return hasHistory || mayBeginWithGap || segments.isEmpty()
                ? logStart
                : Math.min(endOffset, Math.max(logStart, segments.get(0).baseOffset()));
    }

    /** Completes an interrupted deletion, which may have left some segments and removed others between them. */
    private void dropBelow(long localStart) throws IOException {
        if (logs.size() > 1 && logs.get(1).baseOffset() <= localStart) {
            folder.forceLogStart();
        }
        while (logs.size() > 1 && logs.get(1).baseOffset() <= localStart) {
            SegmentFiles.delete(files, path, logs.remove(0).baseOffset(), "");
        }
    }

    private boolean fits(LogFolder.CleanStop stop) {
        if (logs.isEmpty()) {
            return false;
        }
        FoundSegment last = logs.get(logs.size() - 1);
        return !last.isSuspicious()
                && last.fileBytes() == stop.activeBytes()
                && last.baseOffset() == stop.activeBaseOffset();
    }

    /** Without it, each append would try to build the index, and fail at a damaged header. */
    private static boolean hasIndex(LogFolder.CleanStop stop, List<LogFiles.Entry> entries) {
        String name = SegmentFiles.index(stop.activeBaseOffset());
        return entries.stream().anyMatch(entry -> entry.name().equals(name) && entry.sizeBytes() > 0);
    }

    /** @param stop null unless it can be trusted */
    private void openAll(LogFolder.CleanStop stop) throws IOException {
        long lastEnd = stop == null ? Long.MAX_VALUE : stop.logEndOffset();
        for (int i = 0; i < logs.size(); i++) {
            FoundSegment log = logs.get(i);
            long end = i < logs.size() - 1 ? log.endBefore(logs.get(i + 1).baseOffset()) : lastEnd;
            // Bytes that were forced but not listed yet need their fingerprint.
            boolean hasGrown =
                    hasList && stop == null && log.fileBytes() > log.listed().sizeBytes();
            if (end <= epochsKnownBelow && !log.isSuspicious() && !hasGrown) {
                add(log.extent(end));
                lastEpoch = -1;
            } else {
                scan(i, end);
            }
        }
        if (stop != null) {
            lastEpoch = stop.lastEpoch();
        }
    }

    private Segment add(Extent extent) {
        Segment segment = Segment.existing(files, context.openSegments(), fileOf(extent.baseOffset()), extent);
        segments.add(segment);
        endOffset = extent.endOffset();
        return segment;
    }

    private Path fileOf(long baseOffset) {
        return path.resolve(SegmentFiles.log(baseOffset));
    }

    private void scan(int i, long limit) throws IOException {
        FoundSegment log = logs.get(i);
        boolean last = i == logs.size() - 1;
        Findings found = inspect(log, limit, log.isSuspicious() ? 0 : recoveryPoint);
        if (cutUnforced(i, found, limit)) {
            scan(i, Long.MAX_VALUE);
            return;
        }
        List<Hole> holes = new ArrayList<>(found.holes());
        Hole tail = holes.stream()
                .filter(hole -> hole.end() == log.sizeBytes())
                .findAny()
                .orElse(null);
        Hole unknown = epochsTorn && (gapsAreTears || logs.size() == 1) ? firstWithUnknownEpoch(log, found) : null;
        if (log.mayHaveGrown() && (unknown != null || isTorn(log, found, tail, limit))) {
            mayHaveLostEnd |= unknown != null;
            cut(i, found, unknown != null ? unknown : tail);
            scan(i, Long.MAX_VALUE);
            return;
        }
        int listedBytes = log.listed().sizeBytes();
        if (last && tail != null && tail.start() < listedBytes && listedBytes < log.fileBytes()) {
            // The log will end where the list does, so the bytes after that belong to no offset.
            mayHaveLostEnd = true;
            truncate(i, listedBytes, log.listed().endOffset(), tail.cause());
            scan(i, limit);
            return;
        }
        long end = last ? Math.max(found.endOffset(), log.listed().endOffset()) : limit;
        if (last && tail != null) {
            end = Math.max(log.listed().endOffset(), tail.from() + 1);
            holes.set(holes.size() - 1, new Hole(tail.from(), end, tail.start(), tail.end(), tail.cause()));
            mayHaveLostEnd |= log.fileBytes() != log.listed().sizeBytes();
        }
        found.epochs().forEach(this::learn);
        lastEpoch = tail == null ? lastEpoch : -1;
        long fingerprint = found.agreesWith(epochs::epochAt) ? found.fingerprint() : Extent.UNKNOWN;
        add(new Extent(log.baseOffset(), end, log.sizeBytes(), fingerprint, false))
                .adopt(found, holes);
    }

    /** The replica will be trusted with the log as it is now, so the disk must come to agree with the page cache. */
    private void settleTail() throws IOException {
        UnforcedTail.rewrite(segments, journaledFrom());
        Segment last = segments.isEmpty() ? null : segments.get(segments.size() - 1);
        if (last == null && endOffset == 0) {
            folder.deleteEpochs(); // Without the journal, a later start would take them for a sign of lost segments.
        } else if (last != null && (last.sizeBytes() == 0 || recoveryPoint >= endOffset)) {
            forceEnd(); // No unforced record leads to a force.
        }
    }

    /** The process may have died within a truncation, and a power loss must not bring back what that has cut. */
    private void forceEnd() throws IOException {
        try (LogFile file = files.create(segments.get(segments.size() - 1).path())) {
            file.force();
        }
        files.forceDirectory(path);
    }

    /** From this offset on, the journal has every acknowledged record that a power loss can take from the segments. */
    private long journaledFrom() {
        return forcedOffset == Redo.UNKNOWN ? Long.MAX_VALUE : Math.max(forcedOffset, recoveryPoint);
    }

    /** A power loss can take any unforced page or segment, so intact batches after the first flaw prove nothing. */
    private boolean cutUnforced(int i, Findings found, long limit) throws IOException {
        FoundSegment log = logs.get(i);
        Hole flaw = found.holes().stream()
                .filter(hole -> hole.from() >= journaledFrom()
                        && hole.start() >= log.listed().sizeBytes())
                .findFirst()
                .orElse(null);
        long end = Math.max(found.endOffset(), log.listed().endOffset());
        boolean endsEarly = limit != Long.MAX_VALUE && end < limit && end >= journaledFrom();
        if (!log.mayHaveGrown() || (flaw == null && !endsEarly)) {
            return false;
        }
        LOG.debug("{}: the unforced end of {} is torn", path, SegmentFiles.log(log.baseOffset()));
        while (logs.size() > i + 1) {
            deleteLast();
        }
        if (flaw != null) {
            shorten(i, flaw.start());
        }
        return true;
    }

    private void deleteLast() throws IOException {
        SegmentFiles.delete(files, path, logs.remove(logs.size() - 1).baseOffset(), "");
        files.forceDirectory(path);
    }

    private Findings inspect(FoundSegment log, long limit, long quickBelow) throws IOException {
        // The history was on disk before the list, and before the recovery point.
        long listedEnd = log.listed().hasKnownEpochs() && log.listed().sizeBytes() > 0
                ? log.listed().endOffset()
                : 0;
        long knownBelow = hasList ? Math.max(epochsKnownBelow, listedEnd) : 0;
        Inspection inspection = new Inspection(log.listed(), storedEpochsBelow(knownBelow));
        if (epochsExact) {
            inspection.exactEpochsFrom(hasList ? 0 : recoveryPoint);
        }
        // After a power loss, it is better to lose an unforced last batch than to believe a gap before it.
        // With a journal, that batch may have been forced and acknowledged before the history was replaced.
        if (epochsExact || (epochsTorn && forcedOffset == Redo.UNKNOWN)) {
            // Compaction may have rewritten a segment that is not listed.
            if (limit == Long.MAX_VALUE && (!compacted || log.listed().sizeBytes() > 0)) {
                // A power loss can undo a move of the recovery point, and keep the history that relies on it.
                inspection.gaplessFrom(Math.max(recoveryPoint, forcedOffset));
            }
        }
        Findings found;
        try (LogFile file = log.fileBytes() == 0 ? null : files.open(fileOf(log.baseOffset()))) {
            found = inspection
                    .growingTo(log.sizeBytes(), limit, Math.min(lastEpoch, storedEpochs.epochAt(log.baseOffset() - 1)))
                    .quickBelow(quickBelow)
                    .run(file, bytes -> {});
        }
        return found.holes().isEmpty() || quickBelow <= log.baseOffset() ? found : inspect(log, limit, 0);
    }

    private LongToIntFunction storedEpochsBelow(long limit) {
        return offset -> {
            if (offset < logStart) {
                return -1;
            }
            int epoch = offset < limit || (epochsExact && offset >= recoveryPoint) ? storedEpochs.epochAt(offset) : -1;
            return epoch < 0 ? Inspection.ANY_EPOCH : epoch;
        };
    }

    /**
     * Without the history, only its neighbours tell the epoch of an unforced hole. If they can't, a repair could fill it
     * with the records of a deposed leader.
     */
    private Hole firstWithUnknownEpoch(FoundSegment log, Findings found) {
        return found.holes().stream()
                .filter(hole -> hole.start() >= log.listed().sizeBytes() && hole.to() > recoveryPoint)
                .filter(hole -> found.epochs().stream()
                        .noneMatch(run -> run.firstOffset() < hole.from() && run.lastOffset() >= hole.to()))
                .findFirst()
                .orElse(null);
    }

    /** Whether a crash explains how a segment ends. It can only take what was not forced. */
    private boolean isTorn(FoundSegment log, Findings found, Hole tail, long limit) {
        long end = Math.max(found.endOffset(), log.listed().endOffset());
        boolean unforced = end >= recoveryPoint;
        if (tail != null) {
            return tail.start() >= log.listed().sizeBytes()
                    && (limit == Long.MAX_VALUE || (unforced && (found.cutShort() || outrunsEpochs(tail))));
        }
        return gapsAreTears && unforced && end < limit && limit != Long.MAX_VALUE;
    }

    /** A power loss can keep the first batches of an epoch, and undo its entry in the history. */
    private boolean outrunsEpochs(Hole tail) {
        return epochsExact && Inspection.hasWrongEpoch(tail);
    }

    /** The later segments go first: after a crash in between, the loss could look like a gap that compaction left. */
    private void cut(int torn, Findings found, Hole tail) throws IOException {
        while (logs.size() > torn + 1) {
            FoundSegment later = logs.remove(torn + 1);
            LOG.warn(
                    "{}: deleting {} ({} bytes), because the segment before it was not completely written to disk (power loss)",
                    path,
                    SegmentFiles.log(later.baseOffset()),
                    later.fileBytes());
            SegmentFiles.delete(files, path, later.baseOffset(), "");
            files.forceDirectory(path);
            mayHaveLostEnd = true;
        }
        if (tail != null) {
            truncate(torn, tail.start(), tail.from(), tail.cause());
            // A killed process leaves only the first part of a batch, which nobody has acknowledged.
            mayHaveLostEnd |= !found.cutShort();
        }
    }

    private void truncate(int i, int sizeBytes, long end, String cause) throws IOException {
        FoundSegment log = logs.get(i);
        Path file = fileOf(log.baseOffset());
        LOG.warn(
                "{}: truncated from {} to {} bytes, the log now ends at offset {}: {}",
                file,
                log.fileBytes(),
                sizeBytes,
                end,
                cause);
        shorten(i, sizeBytes);
    }

    private void shorten(int i, int sizeBytes) throws IOException {
        FoundSegment log = logs.get(i);
        try (LogFile open = files.open(fileOf(log.baseOffset()))) {
            open.truncate(sizeBytes);
            // The next power loss would otherwise bring the bytes back, behind whatever is appended meanwhile.
            open.force();
        }
        logs.set(i, new FoundSegment(sizeBytes, log.listed(), true));
    }

    private void learn(Findings.EpochRun run) {
        lastEpoch = run.epoch();
        if (run.lastOffset() < logStart || (epochsExact && storedEpochs.epochAt(run.firstOffset()) >= 0)) {
            return;
        }
        if (run.lastOffset() >= epochsKnownBelow && !run.agreesWith(epochs::epochAt)) {
            // A power loss may have brought back epochs that were truncated. The batches know better.
            long higherFrom = epochs.endOfEpoch(run.epoch(), run.firstOffset()).endOffset();
            epochs = epochs.truncateFromEnd(Math.max(epochsKnownBelow, Math.min(higherFrom, run.firstOffset())));
        }
        if (lastEpoch > epochs.lastEpoch()) {
            epochs = epochs.assign(lastEpoch, run.firstOffset());
        }
    }

    /** What the stored history says about listed batches still counts, because they may be damaged. */
    private void rebuildEpochs(long listedEnd) throws IOException {
        epochsExact = false;
        epochs = LeaderEpochHistory.EMPTY;
        for (Segment segment : segments) {
            LongToIntFunction epochAt = storedEpochsBelow(segment.extent().hasKnownEpochs() ? listedEnd : 0);
            Findings found = segment.inspect(new Inspection(segment.extent(), epochAt).quickBelow(Long.MAX_VALUE));
            if (!found.holes().isEmpty()) {
                found = segment.inspect(new Inspection(segment.extent(), epochAt));
                segment.adopt(found, found.holes());
            }
            found.epochs().forEach(this::learn);
        }
        for (LeaderEpochHistory.Entry entry :
                storedEpochs.truncateFromEnd(listedEnd).entries()) {
            epochs = epochs.including(entry.epoch(), entry.startOffset());
        }
    }
}
