/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.file.LogFile;
import io.sluice.log.segment.SkippedHeaders.Verdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongToIntFunction;

/**
 * Reads a segment once and divides it into intact batches and holes. It changes nothing, and runs on any thread.
 *
 * <p>No CRC covers the offset and the epoch of a batch. They are compared with the {@link Extent}, the history of epochs
 * and the neighbours. A batch counts only when the next one has been read, because either may be wrong if they disagree.
 */
public final class Inspection {
    /** Stands for the epoch of an offset that belongs to the log, but not to a reliable history. */
    public static final int ANY_EPOCH = -2;

    /** Batches that go on for longer than this are not taken for the values of a torn one. */
    private static final int TORN_SEARCH_BYTES = 2 << 20;

    /** More unexpected gaps than this are real ones, whose notice a power loss has undone. */
    private static final int FALSE_GAPS_MAX = 3;

    private enum Fault {
        MISSING("the segment's file is missing or empty"),
        CUT_SHORT("the file ends before the end of a batch"),
        HEADER("a batch has an invalid header"),
        CRC("a batch has a wrong CRC"),
        OFFSET("a batch has a wrong offset"),
        EPOCH("a batch has a wrong leader epoch");

        private final String cause;

        Fault(String cause) {
            this.cause = cause;
        }
    }

    private record Seen(long from, long to, int start, int end, int epoch, long maxTimestampMs) {}

    private final Extent expected;
    private final LongToIntFunction epochAt;
    private final List<Hole> holes = new ArrayList<>();
    private final List<Findings.EpochRun> epochs = new ArrayList<>();
    private final SegmentIndex index = new SegmentIndex();
    private int size;
    private long offsetLimit;
    private long quickBelow;
    private long exactEpochsFrom = Long.MAX_VALUE;
    private long gaplessFrom = Long.MAX_VALUE;
    private int unexpectedGaps;
    private FileWindow window;
    private int nextPosition;

    /** The last batch that counts; at first an empty one. */
    private Seen accepted;
    /** The batch after it, or null. */
    private Seen pending;
    /** Why bytes were skipped after each of the two, or null. */
    private Fault afterAccepted;

    private Fault afterPending;
    /** What the hole before the pending batch says about its offset. */
    private Verdict pendingVerdict;

    private long maxTimestampMs = Segment.NO_TIMESTAMP;
    private long intactFingerprint;
    private long fingerprint;
    private boolean fingerprintDiffers;
    private boolean passedOver;

    /** @param epochAt the leader epoch of an offset, {@link #ANY_EPOCH}, or -1 below the log start */
    public Inspection(Extent expected, LongToIntFunction epochAt) {
        this.expected = expected;
        this.epochAt = epochAt;
        growingTo(expected.sizeBytes(), expected.endOffset(), -1);
    }

    /** For recovery: the segment may have grown beyond what is expected. */
    public Inspection growingTo(int sizeBytes, long endOffset, int lowestEpoch) {
        long base = expected.baseOffset();
        size = sizeBytes;
        offsetLimit = base + Math.min(endOffset - base, Integer.MAX_VALUE);
        accepted = new Seen(base, base, 0, 0, lowestEpoch, Segment.NO_TIMESTAMP);
        return this;
    }

    /** For recovery: from an offset on, the history also has the epochs of the batches that are not listed. */
    public Inspection exactEpochsFrom(long offset) {
        exactEpochsFrom = offset;
        return this;
    }

    /** For recovery: no gap was written from an offset on. Only this confirms a last batch that is not listed. */
    public Inspection gaplessFrom(long offset) {
        gaplessFrom = offset;
        return this;
    }

    /** Whether a hole begins with an intact batch of an unexpected epoch. */
    public static boolean hasWrongEpoch(Hole hole) {
        return hole.cause().equals(Fault.EPOCH.cause);
    }

    /** Skips the records of large batches below an offset. The borders of holes are then not reliable. */
    public Inspection quickBelow(long offset) {
        quickBelow = offset;
        return this;
    }

    /** Reads the whole segment at once. See {@link #begin} for the parameters. */
    public Findings run(LogFile file, LongConsumer throttle) throws IOException {
        begin(file, throttle);
        advance(Integer.MAX_VALUE);
        return finish();
    }

    /**
     * @param file null if it is missing
     * @param throttle is told the size of each read
     */
    public void begin(LogFile file, LongConsumer throttle) throws IOException {
        window = new FileWindow(
                file, file == null ? 0 : (int) Math.min(size, file.size()), expected.sizeBytes(), throttle);
    }

    /** Goes on to the first batch after so many bytes, and returns whether the segment has ended. */
    public boolean advance(int bytes) throws IOException {
        for (long until = Math.min(size, (long) nextPosition + bytes); nextPosition < until; ) {
            Fault fault = take(nextPosition, Verdict.UNKNOWN);
            if (fault == null) {
                nextPosition = pending.end();
            } else {
                skipped(fault);
                nextPosition = resumeAfter(nextPosition, fault);
            }
        }
        return nextPosition >= size;
    }

    /** Call it once, when {@link #advance} has reached the end. */
    public Findings finish() throws IOException {
        if (pending != null && pending.end() < size && pending.to() == offsetLimit) {
            reject(Fault.OFFSET); // A hole needs an offset, or nobody would repair it.
        }
        if (followsUnexpectedGap() || contradictsHole() || fallsBackAfterGap()) {
            passedOver = true;
            reject(Fault.OFFSET);
        }
        accept();
        boolean cutShort = afterAccepted == Fault.CUT_SHORT && !passedOver && !endsWithWholeBatch();
        closeHole(offsetLimit, size);
        if (fingerprintDiffers) {
            // A batch has moved within a gap, and nothing tells which.
            holes.add(
                    0,
                    new Hole(expected.baseOffset(), expected.endOffset(), 0, expected.sizeBytes(), Fault.OFFSET.cause));
        }
        return new Findings(
                List.copyOf(holes),
                cutShort,
                accepted.to(),
                intactFingerprint,
                fingerprint,
                epochs,
                index,
                maxTimestampMs);
    }

    /** A raised length makes the last batch look torn, although it may have been acknowledged. Its CRC still fits. */
    private boolean endsWithWholeBatch() throws IOException {
        int rest = window.size() - accepted.end();
        return rest >= BatchHeader.SIZE && window.isCrcValid(accepted.end(), rest);
    }

    private boolean contradictsHole() {
        return pending != null
                && pendingVerdict == Verdict.CONTRADICTED
                && pending.start() >= expected.sizeBytes()
                && pending.from() != expected.endOffset()
                && pending.from() > gaplessFrom;
    }

    /** Two offsets that are raised alike confirm each other. Only the batch after them disagrees. */
    private boolean fallsBackAfterGap() {
        return unexpectedGaps > 0 && afterPending == Fault.OFFSET;
    }

    private boolean followsUnexpectedGap() {
        return pending != null
                && pending.start() >= expected.sizeBytes()
                && pending.start() == accepted.end()
                && pending.from() > Math.max(accepted.to(), expected.endOffset())
                && accepted.to() >= gaplessFrom;
    }

    /** Makes the batch at a position the pending one, or tells why not. */
    private Fault take(int position, Verdict ofHole) throws IOException {
        Seen last = last();
        Batch header = window.header(position, !isSkimmed(last));
        if (header == null) {
            return window.size() == 0 ? Fault.MISSING : Fault.CUT_SHORT;
        }
        if (BatchHeader.sizeInBytes(header.buffer(), header.at()) > window.size() - position) {
            return Fault.CUT_SHORT;
        }
        if (!isPlausible(header)) {
            return Fault.HEADER;
        }
        Seen batch = new Seen(
                header.baseOffset(),
                header.lastOffset() + 1,
                position,
                position + header.sizeInBytes(),
                header.leaderEpoch(),
                header.maxTimestampMs());
        if (batch.from() < accepted.to() || batch.to() <= batch.from() || batch.to() > offsetLimit) {
            return Fault.OFFSET;
        }
        if (!isSkimmed(batch) && !window.isCrcValid(position, batch.end() - position)) {
            return Fault.CRC;
        }
        Fault fault = isMisplaced(batch, ofHole) ? Fault.OFFSET : misfit(batch, last);
        if (fault == null) {
            accept();
            pending = batch;
            pendingVerdict = ofHole;
        }
        return fault;
    }

    private Seen last() {
        return pending == null ? accepted : pending;
    }

    private boolean isSkimmed(Seen batch) {
        return batch.to() <= quickBelow && batch.end() - batch.start() > FileWindow.PAGE_BYTES;
    }

    private static boolean isPlausible(Batch header) {
        return header.magic() == BatchHeader.MAGIC_V2 && header.sizeInBytes() >= BatchHeader.SIZE;
    }

    /** After a hole, the last intact batch does not tell which offset must follow. */
    private boolean isMisplaced(Seen batch, Verdict ofHole) throws IOException {
        if (batch.end() > expected.sizeBytes()) {
            return false;
        }
        if (!expected.isDense()) {
            return batch.to() > expected.endOffset();
        }
        if (batch.end() == expected.sizeBytes()) {
            return batch.to() != expected.endOffset();
        }
        return batch.to() >= expected.endOffset()
                || (ofHole == Verdict.CONTRADICTED && !isFollowed(batch.start(), true));
    }

    private Fault misfit(Seen batch, Seen last) {
        boolean listed = batch.start() < expected.sizeBytes();
        long gap = batch.from() - last.to();
        if (batch.start() > last.end() ? gap <= 0 : (gap < 0 || (gap > 0 && listed && expected.isDense()))) {
            if (pending != null && pending.from() > accepted.to() && pendingVerdict != Verdict.CONFIRMED) {
                reject(Fault.OFFSET); // After a gap, its offset may be the wrong one.
            }
            return Fault.OFFSET;
        }
        int epoch = epochAt.applyAsInt(batch.to() - 1);
        boolean exact = epoch >= 0 && (listed ? expected.hasKnownEpochs() : batch.from() >= exactEpochsFrom);
        if (isRaised(batch, epoch) || (exact && batch.epoch() != epoch) || epochFalls(accepted, batch)) {
            return Fault.EPOCH;
        }
        if (epochFalls(last, batch)) {
            reject(Fault.EPOCH);
            return exact ? null : Fault.EPOCH;
        }
        return null;
    }

    /** After a power loss, earlier versions could miss an epoch in their history, but only below its newest one. */
    private boolean isRaised(Seen batch, int epoch) {
        if (epoch < 0 || batch.epoch() <= epoch) {
            return false;
        }
        int newest = epochAt.applyAsInt(Long.MAX_VALUE);
        return expected.hasKnownEpochs() || (newest > epoch && batch.epoch() > newest);
    }

    /** Deleted records say nothing: an unclean election may have continued the log with a lower epoch. */
    private boolean epochFalls(Seen before, Seen batch) {
        return batch.epoch() < before.epoch() && epochAt.applyAsInt(before.to() - 1) != -1;
    }

    /** Takes the next intact batch, and returns its end. */
    private int resumeAfter(int damaged, Fault fault) throws IOException {
        // The hole begins before this batch if the one before it was rejected too.
        Seen intact = last();
        SkippedHeaders skipped = new SkippedHeaders(
                window, intact.end(), intact.to(), expected.isDense() && intact.end() < expected.sizeBytes());
        // Where no gap was written, counting tells which of two batches that disagree has the wrong offset.
        if (fault == Fault.OFFSET
                && intact.end() < damaged
                && intact.end() >= expected.sizeBytes()
                && intact.to() >= gaplessFrom
                && skipped.judge(damaged, window.header(damaged, true).baseOffset()) == Verdict.CONFIRMED
                && take(damaged, Verdict.CONFIRMED) == null) {
            return pending.end();
        }
        boolean torn = looksTorn(damaged);
        // If the length is right, the records are not searched: a value may look like a batch.
        long first =
                hasRightLength(damaged) ? damaged + window.header(damaged, true).sizeInBytes() : damaged + 1L;
        for (long position = first; position <= window.size() - BatchHeader.SIZE; position++) {
            Batch header = window.header(position, true);
            if (!isPlausible(header) || header.baseOffset() < accepted.to() || header.baseOffset() >= offsetLimit) {
                continue;
            }
            long baseOffset = header.baseOffset();
            Verdict verdict = torn ? Verdict.UNKNOWN : skipped.judge((int) position, baseOffset);
            if (verdict == Verdict.CONTRADICTED && skipped.holds(baseOffset) && !isFollowed((int) position, true)) {
                continue;
            }
            if (position == first || verdict == Verdict.CONFIRMED || isFollowed((int) position, false)) {
                // Only its CRC tells a batch with a wrong length from a torn one that has batches in its values.
                if (torn && !window.isCrcValid(damaged, (int) position - damaged)) {
                    passedOver = true;
                    torn = position - damaged < TORN_SEARCH_BYTES;
                } else if (take((int) position, verdict) == null) {
                    return pending.end();
                }
            }
        }
        return size;
    }

    /** The next offset alone proves nothing: a wrong length can lead to a producer id of the same value. */
    private boolean hasRightLength(int position) throws IOException {
        if (!isFollowed(position, true)) {
            return false;
        }
        Batch next =
                window.header((long) position + window.header(position, true).sizeInBytes(), false);
        return next.magic() == BatchHeader.MAGIC_V2 || SkippedHeaders.countFits(next);
    }

    private boolean looksTorn(int position) throws IOException {
        Batch header = position < expected.sizeBytes() ? null : window.header(position, true);
        return header != null
                && isPlausible(header)
                && header.baseOffset() == last().to()
                && header.sizeInBytes() > window.size() - position;
    }

    /** Whether the length of a batch leads to the next offset or, if not strictly, to any header or the file's end. */
    private boolean isFollowed(int position, boolean strictly) throws IOException {
        Batch header = window.header(position, true);
        if (header == null || header.sizeInBytes() < BatchHeader.SIZE) {
            return false;
        }
        long nextOffset = header.lastOffset() + 1;
        long end = (long) position + header.sizeInBytes();
        Batch next = window.header(end, false);
        return next == null
                ? !strictly && end == window.size()
                : next.baseOffset() == nextOffset || (!strictly && isPlausible(next));
    }

    private void skipped(Fault fault) {
        if (pending != null) {
            afterPending = fault;
        } else if (afterAccepted == null) {
            afterAccepted = fault;
        }
    }

    private void reject(Fault fault) {
        pending = null;
        afterPending = null;
        skipped(fault);
    }

    private void accept() {
        if (pending == null) {
            return;
        }
        if (followsUnexpectedGap() && ++unexpectedGaps > FALSE_GAPS_MAX) {
            gaplessFrom = Long.MAX_VALUE;
        }
        Seen batch = pending;
        closeHole(batch.from(), batch.start());
        int relative = (int) (batch.from() - expected.baseOffset());
        index.add(
                relative, batch.start(), batch.end() - batch.start(), maxTimestampMs, IndexFile.REBUILD_INTERVAL_BYTES);
        maxTimestampMs = Math.max(maxTimestampMs, batch.maxTimestampMs());
        long runStart = epochs.isEmpty() || batch.epoch() != accepted.epoch()
                ? batch.from()
                : epochs.remove(epochs.size() - 1).firstOffset();
        epochs.add(new Findings.EpochRun(batch.epoch(), runStart, batch.to() - 1));
        long part = Extent.fingerprintOf(batch.from(), batch.to());
        intactFingerprint += part;
        fingerprint += fingerprint == Extent.UNKNOWN ? 0 : part;
        reached(batch.end());
        accepted = batch;
        afterAccepted = afterPending;
        pending = null;
        afterPending = null;
    }

    private void closeHole(long offset, int position) {
        if (position > accepted.end()) {
            holes.add(new Hole(accepted.to(), offset, accepted.end(), position, afterAccepted.cause));
            fingerprint = Extent.UNKNOWN;
            reached(position);
        }
    }

    private void reached(int position) {
        if (position == expected.sizeBytes() && expected.hasFingerprint()) {
            fingerprintDiffers = holes.isEmpty() && fingerprint != expected.fingerprint();
            fingerprint = expected.fingerprint();
        }
    }
}
