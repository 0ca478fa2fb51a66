/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.AbortedTransaction;
import io.sluice.log.Damage;
import io.sluice.log.DamagedRangeException;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.LogView.Bound;
import io.sluice.log.LogView.EpochEnd;
import io.sluice.log.LogView.TimestampedOffset;
import io.sluice.log.OffsetOutOfRangeException;
import io.sluice.log.SegmentSummary;
import io.sluice.log.VerifiedBatches;
import io.sluice.log.batch.Decompressor;
import io.sluice.log.epoch.LeaderEpochHistory;
import io.sluice.log.transaction.OpenTransactions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/** A {@link LogView} over the segments that there were when it was taken. */
public final class SegmentedView implements LogView {
    private final Segment[] segments;
    private final Extent active;

    /** After a truncation, this view's checks take the new batches for damage. Later views must not learn that. */
    private final SegmentLoader activeLoader;

    private final List<Damage> damage;
    private final List<Damage> undecided;
    private final long sizeBytes;
    private final long logStartOffset;
    private final long highWatermark;
    private final long lastStableOffset;
    private final long oldestTransactionStartMs;
    private final long producersSeenSinceMs;
    private final boolean hasAborts;
    private final long logEndOffset;
    private final int lastEpoch;
    private final LeaderEpochHistory epochs;
    private final LogContext context;

    public SegmentedView(
            SegmentSet segments,
            long logStartOffset,
            long highWatermark,
            OpenTransactions transactions,
            long producersSeenSinceMs,
            boolean hasAborts,
            long logEndOffset,
            int lastEpoch,
            LeaderEpochHistory epochs,
            LogContext context) {
        this.segments = segments.array();
        this.active = segments.active().extent();
        this.activeLoader = segments.active().loader();
        this.damage = segments.damage();
        this.undecided = segments.undecided();
        this.sizeBytes = segments.sizeBytes();
        this.logStartOffset = logStartOffset;
        this.highWatermark = highWatermark;
        this.lastStableOffset = Math.max(logStartOffset, transactions.lastStableOffset(highWatermark));
        this.oldestTransactionStartMs = transactions.oldestStartMs();
        this.producersSeenSinceMs = producersSeenSinceMs;
        this.hasAborts = hasAborts;
        this.logEndOffset = logEndOffset;
        this.lastEpoch = lastEpoch;
        this.epochs = epochs;
        this.context = context;
    }

    /** A view with a given last stable offset, which does not know when its oldest transaction started. */
    public SegmentedView(
            SegmentSet segments,
            long logStartOffset,
            long highWatermark,
            long lastStableOffset,
            long logEndOffset,
            int lastEpoch,
            LeaderEpochHistory epochs,
            LogContext context) {
        this(
                segments,
                logStartOffset,
                highWatermark,
                openFrom(lastStableOffset),
                Long.MAX_VALUE,
                true,
                logEndOffset,
                lastEpoch,
                epochs,
                context);
    }

    private static OpenTransactions openFrom(long offset) {
        OpenTransactions transactions = new OpenTransactions();
        transactions.begin(offset, -1);
        return transactions;
    }

    @Override
    public long logStartOffset() {
        return logStartOffset;
    }

    @Override
    public long highWatermark() {
        return highWatermark;
    }

    @Override
    public long lastStableOffset() {
        return lastStableOffset;
    }

    @Override
    public long producersSeenSinceMs() {
        return producersSeenSinceMs;
    }

    @Override
    public long oldestTransactionStartMs() {
        return oldestTransactionStartMs;
    }

    @Override
    public List<AbortedTransaction> abortedTransactions(long from, LogSlice slice) throws IOException {
        return hasAborts && slice instanceof FileSlice read
                ? abortedTransactions(from, decidedEnd(from, Math.min(lastStableOffset, read.offsetLimit())))
                : List.of();
    }

    @Override
    public List<AbortedTransaction> abortedTransactions(long from, long to) throws IOException {
        requireOutside(undecided, from, to);
        return knownAborts(from, to);
    }

    /** How far committed records can be told from aborted ones. */
    private long decidedEnd(long from, long to) throws DamagedRangeException {
        requireOutside(undecided, from, from + 1);
        long end = to;
        for (Damage range : undecided) {
            end = range.from() > from ? Math.min(end, range.from()) : end;
        }
        return end;
    }

    private static void requireOutside(List<Damage> ranges, long from, long to) throws DamagedRangeException {
        for (int i = 0; i < ranges.size(); i++) {
            if (ranges.get(i).overlaps(from, to)) {
                throw new DamagedRangeException(ranges.get(i));
            }
        }
    }

    @Override
    public List<Damage> damage() {
        return damage.isEmpty()
                ? damage
                : damage.stream()
                        .filter(range -> range.to() > logStartOffset)
                        .map(range -> new Damage(Math.max(range.from(), logStartOffset), range.to(), range.cause()))
                        .toList();
    }

    @Override
    public boolean mayHaveGaps(long offset) {
        int i = segmentOf(offset);
        Segment segment = segments[i].latest();
        return !segment.isDenseFrom(offset)
                || offset < segment.baseOffset()
                || offset >= extentOf(i, segment).endOffset();
    }

    private Extent extentOf(int i, Segment segment) {
        return i == segments.length - 1 && segment == segments[i] ? active : segment.extent();
    }

    /**
     * Always asks the newest form of a segment, because a replaced one may list a transaction whose marker is gone. A slice
     * of the replaced segment is still covered: compaction keeps an entry one round longer than its records.
     */
    public List<AbortedTransaction> knownAborts(long from, long to) throws IOException {
        if (!hasAborts || from >= to) {
            return List.of();
        }
        List<AbortedTransaction> found = new ArrayList<>();
        for (int i = segmentOf(from); i < segments.length; i++) {
            // Several segments may have been merged into one: continue behind what was found.
            long next = found.isEmpty() ? from : found.get(found.size() - 1).lastOffset() + 1;
            if (in(i, (segment, size) -> segment.latest().aborted().get()).collect(next, to, found)) {
                break;
            }
        }
        return found;
    }

    @Override
    public long logEndOffset() {
        return logEndOffset;
    }

    @Override
    public int lastEpoch() {
        return lastEpoch;
    }

    @Override
    public long sizeBytes() {
        return sizeBytes;
    }

    @Override
    public LogSlice read(long offset, int maxBytes, boolean atLeastOneBatch, Bound bound) throws IOException {
        return read(offset, maxBytes, atLeastOneBatch, bound, false);
    }

    @Override
    public LogSlice readIntact(long offset, int maxBytes, boolean atLeastOneBatch, Bound bound) throws IOException {
        return read(offset, maxBytes, atLeastOneBatch, bound, true);
    }

    private LogSlice read(long offset, int maxBytes, boolean atLeastOneBatch, Bound bound, boolean checked)
            throws IOException {
        long end = offsetOf(bound);
        if (offset < logStartOffset || offset > end) {
            throw new OffsetOutOfRangeException("offset " + offset + " is not between the log start offset "
                    + logStartOffset + " and the " + bound + " " + end);
        }
        long readable = bound == Bound.LAST_STABLE_OFFSET ? decidedEnd(offset, end) : end;
        if (offset == end) {
            return new EmptySlice(offset);
        }
        Amount amount = new Amount(maxBytes, atLeastOneBatch, checked);
        for (int i = segmentOf(offset); i < segments.length && segments[i].baseOffset() < readable; i++) {
            int at = i;
            LogSlice slice = in(i, (segment, size) -> slice(at, segment, size, offset, readable, amount));
            if (slice != null) {
                return slice;
            }
        }
        if (readable < end) {
            requireOutside(undecided, offset, end);
        }
        return new EmptySlice(offset);
    }

    /** @param checked the slice ends before the first batch that is not known to be intact */
    private record Amount(int maxBytes, boolean atLeastOneBatch, boolean checked) {}

    /** Null if the segment has nothing in the range. Its holes count even if they were found after this view was taken. */
    private LogSlice slice(int i, Segment segment, int size, long offset, long end, Amount amount) throws IOException {
        int start = segment.reader().locate(offset, size);
        int stop = endPosition(i, segment, size, end);
        Hole hole = segment.holeFrom(offset);
        if (hole != null) {
            if (hole.from() <= offset || (hole.start() <= start && hole.from() < end)) {
                throw new DamagedRangeException(hole.damage());
            }
            stop = Math.min(stop, hole.start());
        }
        if (amount.checked() && size > 0) {
            stop = Math.min(
                    stop, loaderOf(i, segment).intactEnd(offset, start, amount.maxBytes(), readerOf(i, segment)));
        }
        if (start >= stop) {
            return null;
        }
        FileSlice cut = segment.reader().slice(start, stop, amount.maxBytes(), amount.atLeastOneBatch());
        return cut == null ? new EmptySlice(offset) : cut;
    }

    private SegmentLoader loaderOf(int i, Segment segment) {
        return i == segments.length - 1 && segment == segments[i] ? activeLoader : segment.loader();
    }

    private SegmentLoader.Reader readerOf(int i, Segment segment) {
        // A replacement may reach beyond this view, and so beyond its history of epochs.
        return new SegmentLoader.Reader(
                extentOf(i, segment), offset -> offset < logEndOffset ? epochs.epochAt(offset) : -1, context);
    }

    @Override
    public VerifiedBatches readVerified(long from, long to, int maxBytes) throws IOException {
        if (from < logStartOffset || from >= logEndOffset) {
            throw new OffsetOutOfRangeException(
                    "offset " + from + " is not between " + logStartOffset + " and the log end " + logEndOffset);
        }
        int i = segmentOf(from);
        long segmentEnd = i == segments.length - 1 ? logEndOffset : segments[i + 1].baseOffset();
        return in(i, (segment, size) -> {
            Hole hole = segment.holeFrom(from);
            long end = hole != null && hole.from() > from ? Math.min(segmentEnd, hole.from()) : segmentEnd;
            LogSlice found = slice(i, segment, size, from, end, new Amount(maxBytes, true, false));
            LogSlice slice = found == null ? new EmptySlice(from) : found;
            try {
                return new VerifiedRead(segment, extentOf(i, segment), epochs).of(slice, from, Math.min(to, end));
            } finally {
                slice.release();
            }
        });
    }

    /** What is done with a segment, of which the view knows {@code size} bytes. */
    @FunctionalInterface
    private interface Question<T> {
        T ask(Segment segment, int size) throws IOException;
    }

    /** Asks a segment; if compaction has replaced it since the view was taken, asks its replacement. */
    private <T> T in(int i, Question<T> question) throws IOException {
        Segment segment = segments[i];
        while (true) {
            try {
                return question.ask(segment, sizeOf(i, segment));
            } catch (OffsetOutOfRangeException | LogCorruptException e) {
                Segment latest = segment.latest();
                if (latest == segment) {
                    throw e;
                }
                segment = latest;
            }
        }
    }

    @Override
    public long bytesFrom(long offset, Bound bound) {
        long end = offsetOf(bound);
        if (offset >= end) {
            return 0;
        }
        int first = segmentOf(offset);
        int last = segmentOf(end);
        long bytes = -estimatePosition(first, offset);
        for (int i = first; i < last; i++) {
            bytes += sizeOf(i);
        }
        return Math.max(0, bytes + (end == logEndOffset ? active.sizeBytes() : estimatePosition(last, end)));
    }

    private int estimatePosition(int segment, long offset) {
        return segments[segment].reader().estimatePosition(offset, sizeOf(segment));
    }

    @Override
    public boolean isCached(long offset, int maxBytes) {
        long nowMs = context.clock().millis();
        return inSegmentsOfRead(
                offset, (i, segment) -> loaderOf(i, segment).isCached(offset, maxBytes, sizeOf(i, segment), nowMs));
    }

    @Override
    public void load(long offset, int maxBytes, Bound bound) {
        load(offset, maxBytes, bound, true);
    }

    @Override
    public void loadAhead(long offset, int maxBytes, Bound bound) {
        load(offset, maxBytes, bound, false);
    }

    private void load(long offset, int maxBytes, Bound bound, boolean mayLoadMore) {
        context.meters().coldReads.increment();
        context.meters().coldReadsActive.incrementAndGet();
        try {
            // The read comes first, because other readers rely on the index and the aborts once the bytes are loaded.
            rehearseRead(offset, maxBytes, bound);
            inSegmentsOfRead(offset, (i, segment) -> {
                loaderOf(i, segment).load(offset, maxBytes, mayLoadMore, readerOf(i, segment));
                return true;
            });
        } finally {
            context.meters().coldReadsActive.decrementAndGet();
        }
    }

    private void rehearseRead(long offset, int maxBytes, Bound bound) {
        try {
            LogSlice slice = read(offset, maxBytes, true, bound);
            try {
                if (bound == Bound.LAST_STABLE_OFFSET) {
                    abortedTransactions(offset, slice);
                }
            } finally {
                slice.release();
            }
        } catch (IOException | RuntimeException ignored) {
            // The reader meets the same failure, and reports it.
        }
    }

    /** Tests the segment that holds an offset, and the next one with batches if a gap may lead a read there. */
    private boolean inSegmentsOfRead(long offset, BiPredicate<Integer, Segment> test) {
        if (offset < logStartOffset || offset >= logEndOffset) {
            return true;
        }
        for (int i = segmentOf(offset); i < segments.length; i++) {
            Segment segment = segments[i].latest();
            int size = sizeOf(i, segment);
            if (size > 0 && !test.test(i, segment)) {
                return false;
            }
            if (size > 0 && (offset <= segment.baseOffset() || !mayHaveGaps(offset))) {
                break;
            }
        }
        return true;
    }

    @Override
    public TimestampedOffset offsetForTimestamp(long timestampMs, Bound bound) throws IOException {
        long end = offsetOf(bound);
        Decompressor decompressor = new Decompressor(context.limits().maxDecompressedBytes());
        for (int i = 0; i < segments.length && segments[i].baseOffset() < end; i++) {
            int at = i;
            TimestampedOffset found = in(
                    i,
                    (segment, size) -> size == 0 || segment.maxTimestampMs() < timestampMs
                            ? null
                            : timeSearch(at, segment, size, end)
                                    .firstAtOrAfter(timestampMs, logStartOffset, end, decompressor));
            requireWhole(i, found == null ? end : found.offset());
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    @Override
    public TimestampedOffset offsetOfMaxTimestamp(Bound bound) throws IOException {
        long end = offsetOf(bound);
        long largest = Long.MIN_VALUE;
        for (int i = 0; i < segments.length && segments[i].baseOffset() < end; i++) {
            boolean whole = i < segments.length - 1 && segments[i + 1].baseOffset() <= end;
            int at = i;
            long here = in(i, (segment, size) -> {
                if (size == 0) {
                    return Long.MIN_VALUE;
                }
                return whole
                        ? segment.maxTimestampMs()
                        : timeSearch(at, segment, size, end).maxTimestampBelow(end);
            });
            requireWhole(i, end);
            largest = Math.max(largest, here);
        }
        if (largest == Long.MIN_VALUE) {
            return null;
        }
        TimestampedOffset found = offsetForTimestamp(largest, bound);
        return found != null ? found : latestOfAll(end);
    }

    /** The times of damaged records are unknown, so any of them may be the one that a search wants. */
    private void requireWhole(int i, long below) throws DamagedRangeException {
        for (Segment segment : List.of(segments[i], segments[i].latest())) {
            Hole hole = segment.holeFrom(logStartOffset);
            if (hole != null && hole.from() < below) {
                throw new DamagedRangeException(hole.damage());
            }
        }
    }

    /** What headers promise no visible record has: the log starts behind it, or it is a control record's time. Looks everywhere. */
    private TimestampedOffset latestOfAll(long end) throws IOException {
        Decompressor decompressor = new Decompressor(context.limits().maxDecompressedBytes());
        TimestampedOffset latest = null;
        for (int i = 0; i < segments.length && segments[i].baseOffset() < end; i++) {
            TimestampedOffset before = latest;
            int at = i;
            latest = in(
                    i,
                    (segment, size) -> size == 0
                            ? before
                            : timeSearch(at, segment, size, end).latest(before, logStartOffset, end, decompressor));
        }
        return latest;
    }

    @Override
    public EpochEnd endOfEpoch(int epoch) {
        return epochs.endOfEpoch(epoch, logEndOffset);
    }

    @Override
    public int epochAt(long offset) {
        return epochs.epochAt(offset);
    }

    /** The complete segments that end at or below an offset. May read index files. */
    public List<SegmentSummary> segmentsBelow(long offset) throws IOException {
        List<SegmentSummary> below = new ArrayList<>();
        for (int i = 0; i < segments.length - 1 && segments[i + 1].baseOffset() <= offset; i++) {
            below.add(segments[i].summary(segments[i + 1].baseOffset()));
        }
        return below;
    }

    private long offsetOf(Bound bound) {
        return switch (bound) {
            case HIGH_WATERMARK -> highWatermark;
            case LAST_STABLE_OFFSET -> lastStableOffset;
            case LOG_END -> logEndOffset;
        };
    }

    /** The last segment that begins at or before an offset. */
    private int segmentOf(long offset) {
        return SegmentSet.indexOf(segments, offset);
    }

    /** @param segment the one at this place, or its replacement */
    private int sizeOf(int i, Segment segment) {
        return segment == segments[i] ? sizeOf(i) : segment.sizeBytes();
    }

    private int sizeOf(int segment) {
        return segment == segments.length - 1 ? active.sizeBytes() : segments[segment].sizeBytes();
    }

    /** Looks at nothing behind {@code end}: a follower may cut that off meanwhile, and write other batches there. */
    private TimeSearch timeSearch(int i, Segment segment, int size, long end) throws IOException {
        return segment.timeSearch(endPosition(i, segment, size, end));
    }

    private int endPosition(int i, Segment segment, int size, long end) throws IOException {
        long nextBase = i == segments.length - 1 ? logEndOffset : segments[i + 1].baseOffset();
        // A replacement may include later segments, and reach beyond the bound.
        long segmentEnd = segment == segments[i] ? nextBase : segment.endOffset();
        return end >= segmentEnd ? size : segment.reader().locateEnd(end, size);
    }
}
