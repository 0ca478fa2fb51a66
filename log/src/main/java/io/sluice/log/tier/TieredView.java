/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import io.sluice.log.AbortedTransaction;
import io.sluice.log.Damage;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.LogView.Bound;
import io.sluice.log.LogView.EpochEnd;
import io.sluice.log.LogView.TimestampedOffset;
import io.sluice.log.NotCachedException;
import io.sluice.log.OffsetOutOfRangeException;
import io.sluice.log.SegmentSummary;
import io.sluice.log.TierMark;
import io.sluice.log.VerifiedBatches;
import io.sluice.log.segment.SegmentedView;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * The view of a tiered log: the store below the local start, and the segments from there on.
 *
 * <p>A file may be evicted while it is read. That is never "out of range", which would make a consumer skip records. The
 * reader is told to try again instead, and its next view leads to the store.
 *
 * @param local begins at the local start
 * @param evictedBefore the local start as it is now, which may be later
 */
public record TieredView(
        SegmentedView local, long logStartOffset, TierMark tier, TierReader reader, LongSupplier evictedBefore)
        implements LogView {

    @FunctionalInterface
    private interface Question<T> {
        T ask() throws IOException;
    }

    @FunctionalInterface
    private interface Read {
        LogSlice of(LogView view, long offset, Bound bound) throws IOException;
    }

    @Override
    public long localStartOffset() {
        return local.logStartOffset();
    }

    @Override
    public List<Damage> damage() {
        return local.damage();
    }

    @Override
    public boolean mayHaveGaps(long offset) {
        return offset < localStartOffset() || local.mayHaveGaps(offset);
    }

    @Override
    public VerifiedBatches readVerified(long from, long to, int maxBytes) throws IOException {
        return from < localStartOffset()
                ? LogView.super.readVerified(from, Math.min(to, localStartOffset()), maxBytes)
                : ofLocal(() -> local.readVerified(from, to, maxBytes));
    }

    @Override
    public long pendingBytes() {
        return local.bytesFrom(Math.max(tier.endOffset(), localStartOffset()), Bound.LOG_END);
    }

    @Override
    public List<SegmentSummary> uploadedSegments() throws IOException {
        return ofLocal(() -> local.segmentsBelow(Math.min(tier.endOffset(), highWatermark())));
    }

    @Override
    public LogSlice read(long offset, int maxBytes, boolean atLeastOneBatch, Bound bound) throws IOException {
        return read(offset, bound, (view, from, upTo) -> view.read(from, maxBytes, atLeastOneBatch, upTo));
    }

    @Override
    public LogSlice readIntact(long offset, int maxBytes, boolean atLeastOneBatch, Bound bound) throws IOException {
        return read(offset, bound, (view, from, upTo) -> view.readIntact(from, maxBytes, atLeastOneBatch, upTo));
    }

    private LogSlice read(long offset, Bound bound, Read read) throws IOException {
        if (offset < logStartOffset) {
            throw new OffsetOutOfRangeException("offset " + offset + " is below the log start " + logStartOffset);
        }
        TierReader.Place place = offset < localStartOffset() ? locate(offset) : null;
        if (place == null) {
            return ofLocal(() -> read.of(local, Math.max(offset, localStartOffset()), bound));
        }
        LogView chunk = reader.open(place, logStartOffset, localStartOffset());
        LogSlice slice;
        try {
            slice = ofCache(() -> read.of(chunk, offset, Bound.HIGH_WATERMARK));
        } catch (LogCorruptException damage) {
            reader.discard(place, damage);
            throw again();
        }
        // Whoever gets to the second half of a chunk probably reads on.
        if (slice.position() + slice.length() > place.chunk().bytes() / 2) {
            reader.readAhead(place, localStartOffset());
        }
        return slice;
    }

    /** True below the local start, where a read waits for its download instead. */
    @Override
    public boolean isCached(long offset, int maxBytes) {
        return local.isCached(offset, maxBytes);
    }

    @Override
    public void load(long offset, int maxBytes, Bound bound) {
        local.load(offset, maxBytes, bound);
    }

    @Override
    public void loadAhead(long offset, int maxBytes, Bound bound) {
        local.loadAhead(offset, maxBytes, bound);
    }

    @Override
    public List<AbortedTransaction> abortedTransactions(long from, LogSlice slice) throws IOException {
        TierReader.Place place = from < localStartOffset() && slice.length() > 0 ? locate(from) : null;
        return place == null
                ? ofLocal(() -> local.abortedTransactions(Math.max(from, localStartOffset()), slice))
                : overlapping(place.trailer(), from, place.chunk().endOffset());
    }

    @Override
    public List<AbortedTransaction> abortedTransactions(long from, long to) throws IOException {
        if (from >= localStartOffset()) {
            return ofLocal(() -> local.abortedTransactions(from, to));
        }
        // A transaction that spans objects is in each of them. The first knows best where it began.
        Map<Long, AbortedTransaction> byMarker = new TreeMap<>();
        for (long next = Math.max(from, logStartOffset); next < Math.min(to, localStartOffset()); ) {
            Manifest.Entry segment = reader.segmentAt(next);
            overlapping(reader.trailer(segment), from, to).forEach(one -> byMarker.putIfAbsent(one.lastOffset(), one));
            next = segment.endOffset();
        }
        abortedTransactions(localStartOffset(), to).forEach(one -> byMarker.putIfAbsent(one.lastOffset(), one));
        return List.copyOf(byMarker.values());
    }

    /** Passes the jump of a restore if a batch follows it. KafkaJS would fetch its empty batch again and again. */
    private TierReader.Place locate(long offset) throws IOException {
        TierReader.Place place = reader.locate(offset, localStartOffset());
        while (place != null && JumpSegment.is(place.object()) && place.object().endOffset() < lastStableOffset()) {
            place = reader.locate(place.object().endOffset(), localStartOffset());
        }
        return place;
    }

    private static List<AbortedTransaction> overlapping(Trailer trailer, long from, long to) {
        return trailer.aborted().stream()
                .filter(one -> one.lastOffset() >= from && one.firstOffset() < to)
                .toList();
    }

    /** Below the local start it is the size of the whole log, which is enough to tell that there is much to read. */
    @Override
    public long bytesFrom(long offset, Bound bound) {
        return offset < localStartOffset() ? tier.bytes() + pendingBytes() : local.bytesFrom(offset, bound);
    }

    @Override
    public TimestampedOffset offsetForTimestamp(long timestampMs, Bound bound) throws IOException {
        TimestampedOffset found = hasHistory() ? ofCache(() -> search().firstAtOrAfter(timestampMs)) : null;
        return found != null ? found : ofLocal(() -> local.offsetForTimestamp(timestampMs, bound));
    }

    @Override
    public TimestampedOffset offsetOfMaxTimestamp(Bound bound) throws IOException {
        TimestampedOffset found = ofLocal(() -> local.offsetOfMaxTimestamp(bound));
        return hasHistory() ? ofCache(() -> search().latest(found)) : found;
    }

    @Override
    public long estimatedTimeAt(long offset) throws IOException {
        return search().estimateAt(offset);
    }

    private boolean hasHistory() {
        return logStartOffset < localStartOffset();
    }

    private TierTimeSearch search() {
        return new TierTimeSearch(reader, logStartOffset, localStartOffset());
    }

    private <T> T ofLocal(Question<T> question) throws IOException {
        try {
            return question.ask();
        } catch (OffsetOutOfRangeException gone) {
            if (evictedBefore.getAsLong() > localStartOffset()) {
                throw again();
            }
            throw gone;
        }
    }

    private static <T> T ofCache(Question<T> question) throws IOException {
        try {
            return question.ask();
        } catch (OffsetOutOfRangeException evicted) {
            throw again();
        }
    }

    private static NotCachedException again() {
        return new NotCachedException(CompletableFuture.completedStage(null));
    }

    @Override
    public long highWatermark() {
        return local.highWatermark();
    }

    @Override
    public long lastStableOffset() {
        return local.lastStableOffset();
    }

    @Override
    public long oldestTransactionStartMs() {
        return local.oldestTransactionStartMs();
    }

    @Override
    public long producersSeenSinceMs() {
        return local.producersSeenSinceMs();
    }

    @Override
    public long logEndOffset() {
        return local.logEndOffset();
    }

    @Override
    public int lastEpoch() {
        return local.lastEpoch();
    }

    @Override
    public long sizeBytes() {
        return local.sizeBytes();
    }

    @Override
    public EpochEnd endOfEpoch(int epoch) {
        return local.endOfEpoch(epoch);
    }

    @Override
    public int epochAt(long offset) {
        return local.epochAt(offset);
    }
}
