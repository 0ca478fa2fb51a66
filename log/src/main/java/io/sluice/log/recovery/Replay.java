/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.recovery;

import io.sluice.log.Damage;
import io.sluice.log.LogCorruptException;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.epoch.LeaderEpochHistory;
import io.sluice.log.file.LogFiles;
import io.sluice.log.producer.ProducerSnapshot;
import io.sluice.log.producer.ProducerState;
import io.sluice.log.producer.ProducerStates;
import io.sluice.log.segment.Findings;
import io.sluice.log.segment.Hole;
import io.sluice.log.segment.Inspection;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.Segment;
import io.sluice.log.segment.SegmentFiles;
import io.sluice.log.transaction.AbortedTransactions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores a log's producers and aborted transactions after it was opened or truncated: from a snapshot and the batches
 * after it, or from all batches if no snapshot is usable. A snapshot is not usable if
 *
 * <ul>
 *   <li>an {@code .aborted} file below it is missing, damaged or incomplete, or
 *   <li>offsets after it are missing while one of its transactions is still open. Retention or compaction may have removed
 *       the marker, and the transaction would stay open for ever.
 * </ul>
 *
 * <p>A replay that passes over a hole is incomplete. It must be repeated after the repair, so no later snapshot may exist.
 */
public final class Replay {
    private static final Logger LOG = LoggerFactory.getLogger(Replay.class);

    /** A segment whose file does not have these transactions. */
    private record Rebuilt(Segment segment, long endOffset, AbortedTransactions aborted) {}

    /** @param undecided each hole that was passed over, from the first transaction that was open before it */
    public record Result(ProducerStates producers, List<Damage> undecided) {}

    private final LogContext context;
    private final ProducerSnapshot snapshot;
    private final long logStartOffset;
    private final long nowMs;
    private final List<Rebuilt> rebuilt = new ArrayList<>();
    private final List<Damage> undecided = new ArrayList<>();
    private long completeUpTo = Long.MAX_VALUE;
    private ProducerStates states;
    private AbortedTransactions aborted;
    private long nextOffset;
    private boolean markerMayBeMissing;

    private Replay(LogContext context, ProducerSnapshot snapshot, long logStartOffset) {
        this.logStartOffset = logStartOffset;
        this.context = context;
        this.snapshot = snapshot;
        this.states = ProducerStates.restore(snapshot, context.limits().maxProducersPerPartition(), context.meters());
        this.nowMs = context.clock().millis();
        this.nextOffset = snapshot.logEndOffset();
    }

    /** Returns the producers as of the log's end, and gives each segment its aborted transactions. */
    public static Result run(
            LogContext context,
            LogFolder folder,
            List<Segment> segments,
            long logStartOffset,
            long endOffset,
            LeaderEpochHistory epochs)
            throws IOException {
        ProducerSnapshot first =
                first(folder, segments.isEmpty() ? endOffset : segments.get(0).baseOffset());
        for (long upTo = endOffset; ; ) {
            ProducerSnapshot snapshot = segments.isEmpty() ? null : folder.readSnapshot(upTo);
            Replay replay = new Replay(
                    context,
                    snapshot == null || snapshot.logEndOffset() <= first.logEndOffset() ? first : snapshot,
                    logStartOffset);
            try {
                if (replay.read(segments, endOffset)) {
                    if (!replay.undecided.isEmpty()) {
                        folder.deleteSnapshotsBeyond(replay.completeUpTo);
                    }
                    replay.publish(folder.path());
                    return new Result(replay.states, List.copyOf(replay.undecided));
                }
                upTo = replay.snapshot.logEndOffset() - 1;
            } catch (LogCorruptException failure) {
                findHoles(segments, epochs, failure);
            }
        }
    }

    private static void findHoles(List<Segment> segments, LeaderEpochHistory epochs, LogCorruptException failure)
            throws IOException {
        Segment segment = segments.stream()
                .filter(one -> one.baseOffset() == failure.offset())
                .findAny()
                .orElseThrow(() -> failure);
        Findings found = segment.inspect(new Inspection(segment.extent(), epochs::epochAt));
        if (found.confirms(segment.holes())) {
            throw failure;
        }
        segment.adopt(found, found.holes());
    }

    /** What a replay of all segments begins with. A tiered log remembers the producers of its evicted records. */
    private static ProducerSnapshot first(LogFolder folder, long firstOffset) throws IOException {
        TierFile tier = firstOffset == 0 ? TierFile.NONE : folder.readTier();
        return tier.evictedBefore() == firstOffset ? tier.producers() : ProducerSnapshot.EMPTY;
    }

    /** False if the snapshot is not usable. */
    private boolean read(List<Segment> segments, long endOffset) throws IOException {
        long from = snapshot.logEndOffset();
        for (int i = 0; i < segments.size(); i++) {
            Segment segment = segments.get(i);
            long end = i + 1 < segments.size() ? segments.get(i + 1).baseOffset() : endOffset;
            AbortedTransactions.Stored stored = stored(segment, Math.min(from, end));
            if (stored == null) {
                return false;
            }
            if (end <= from && stored.endOffset() == end) {
                segment.aborted().cache(stored.transactions());
            } else {
                aborted = stored.transactions().below(from);
                if (end > from) {
                    readBatches(segment, from);
                }
                rebuilt.add(new Rebuilt(segment, end, aborted));
            }
        }
        continueAt(endOffset);
        return !markerMayBeMissing;
    }

    private void readBatches(Segment segment, long from) throws IOException {
        int damagedBytes = segment.holes().stream()
                .mapToInt(hole -> hole.end() - hole.start())
                .sum();
        // If a file without intact batches is lost, no check finds new damage.
        if (damagedBytes < segment.sizeBytes()) {
            segment.visit(from, (buffer, at, position) -> {
                // In a segment with gaps, no later header contradicts a raised offset of the last batch.
                if (BatchHeader.lastOffset(buffer, at) >= segment.endOffset()) {
                    throw new LogCorruptException(
                            segment.path() + ": the batch at position " + position + " ends beyond its segment",
                            segment.baseOffset());
                }
                passHoles(segment, position);
                apply(buffer, at);
            });
        }
        passHoles(segment, segment.sizeBytes());
    }

    /** What is known of a segment's aborts below an offset without reading its batches; null if that is not enough. */
    private AbortedTransactions.Stored stored(Segment segment, long upTo) throws IOException {
        if (upTo <= segment.baseOffset() || upTo <= snapshot.firstAbortOffset()) {
            return new AbortedTransactions.Stored(-1, AbortedTransactions.NONE);
        }
        try {
            AbortedTransactions.Stored stored = segment.aborted().read();
            return stored.endOffset() >= upTo ? stored : null;
        } catch (LogCorruptException e) {
            LOG.warn("{}; it is rebuilt from the log", e.getMessage());
            return null;
        }
    }

    private void passHoles(Segment segment, int position) {
        for (Hole hole = segment.holeFrom(nextOffset);
                hole != null && hole.start() < position;
                hole = segment.holeFrom(nextOffset)) {
            continueAt(hole.from());
            if (hole.to() <= logStartOffset) {
                forgetTransactions();
            } else {
                long open = states.transactions().firstOpenOffset();
                undecided.add(
                        open < hole.from()
                                ? new Damage(
                                        open,
                                        hole.to(),
                                        "the end of a transaction may be lost, because " + hole.cause())
                                : hole.damage());
                completeUpTo = Math.min(completeUpTo, Math.max(nextOffset, hole.from()));
            }
            nextOffset = hole.to();
        }
    }

    /** Their records are deleted, and nobody will repair their markers. */
    private void forgetTransactions() {
        Map<Long, ProducerState> producers = new HashMap<>(states.snapshot());
        producers.replaceAll((id, state) -> state.withoutTransaction());
        states = ProducerStates.restore(
                new ProducerSnapshot(nextOffset, states.firstAbortOffset(), producers, List.of()),
                context.limits().maxProducersPerPartition(),
                context.meters());
    }

    private void apply(ByteBuffer buffer, int at) {
        continueAt(BatchHeader.baseOffset(buffer, at));
        nextOffset = BatchHeader.lastOffset(buffer, at) + 1;
        states.copied(buffer, at, nowMs);
        for (AbortedTransactions.Entry entry : states.written()) {
            aborted = aborted.plus(entry);
        }
    }

    private void continueAt(long offset) {
        markerMayBeMissing |= offset > nextOffset && states.transactions().firstOpenOffset() < snapshot.logEndOffset();
    }

    /** Readers may be using the segments, so each one gets its complete list in one step. */
    private void publish(Path folder) throws IOException {
        Set<String> outdated = new HashSet<>();
        for (Rebuilt one : rebuilt) {
            one.segment().aborted().set(one.aborted());
            outdated.add(SegmentFiles.aborted(one.segment().baseOffset()));
        }
        if (!outdated.isEmpty()) {
            deleteDurably(folder, outdated);
        }
        try {
            for (Rebuilt one : rebuilt) {
                if (one.endOffset() > states.firstAbortOffset()) {
                    one.segment().aborted().store(one.endOffset());
                }
            }
        } catch (IOException e) {
            // A full disk must not keep the log from opening. The transactions stay in memory.
            LOG.warn("{}: could not write the aborted transactions of a segment: {}", folder, e.getMessage());
        }
    }

    /** An outdated file may describe truncated records, so a power loss must not bring it back. */
    private void deleteDurably(Path folder, Set<String> names) throws IOException {
        boolean deleted = false;
        for (LogFiles.Entry file : context.files().list(folder)) {
            if (names.contains(file.name())) {
                context.files().delete(folder.resolve(file.name()));
                deleted = true;
            }
        }
        if (deleted) {
            context.files().forceDirectory(folder);
        }
    }
}
