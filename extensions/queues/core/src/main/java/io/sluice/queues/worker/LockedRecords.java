/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.worker;

import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.subscription.DecodedBatch;
import io.sluice.log.batch.Record;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.LongPredicate;

/** Collects the records of acquired ranges from their batches, and finds the offsets that have no record. */
final class LockedRecords {
    /** Bounds the memory that one acquisition decompresses to. A single batch may exceed it. */
    static final int MAX_DECODED_BYTES = 8 << 20;

    final List<Record> records = new ArrayList<>();
    final List<Integer> counts = new ArrayList<>();

    /** What the node acknowledges itself, in ascending order. */
    final List<Acknowledgement> settled = new ArrayList<>();

    /** The records that did not fit. They are returned without a delivery. */
    final List<AcquiredRange> overflow = new ArrayList<>();

    private final Queue<AcquiredRange> ranges;
    private final boolean accept;
    private final LongPredicate memory;
    private long next;
    private long bytes;

    /** @param memory takes the bytes of one more record, if it can */
    LockedRecords(List<AcquiredRange> ranges, boolean accept, LongPredicate memory) {
        this.memory = memory;
        this.ranges = new ArrayDeque<>(ranges);
        this.accept = accept;
    }

    boolean isComplete() {
        return ranges.isEmpty();
    }

    boolean isInflated() {
        return bytes >= MAX_DECODED_BYTES;
    }

    long nextOffset() {
        return Math.max(next, ranges.element().first());
    }

    /** Takes the batch that covers {@link #nextOffset}. */
    void add(DecodedBatch batch) {
        List<Record> all = batch.records();
        for (int i = batch.indexOf(nextOffset()); i < all.size() && !isComplete(); i++) {
            Record record = all.get(i);
            advance(record.offset(), Acknowledgement.Type.GAP);
            if (!isComplete() && nextOffset() == record.offset()) {
                if (!memory.test(DecodedBatch.sizeOf(record))) {
                    returnRest();
                    return;
                }
                records.add(record);
                counts.add(ranges.element().deliveryCount());
                advance(record.offset() + 1, accept ? Acknowledgement.Type.ACCEPT : null);
            }
        }
        advance(batch.nextOffset(), Acknowledgement.Type.GAP);
        bytes += batch.sizeInBytes();
        if (isInflated()) {
            returnRest();
        }
    }

    private void returnRest() {
        while (!isComplete()) {
            long first = nextOffset();
            AcquiredRange range = ranges.remove();
            overflow.add(new AcquiredRange(first, range.last(), range.deliveryCount()));
        }
    }

    /** Counts a failed delivery of {@link #nextOffset} alone: a damaged batch does not reliably say where it ends. */
    void releaseUnreadable() {
        advance(nextOffset() + 1, Acknowledgement.Type.RELEASE);
    }

    /** Passes the acquired offsets below {@code end}; a null outcome leaves them to the worker. */
    private void advance(long end, Acknowledgement.Type outcome) {
        while (!isComplete() && nextOffset() < end) {
            long first = nextOffset();
            next = Math.min(end, ranges.element().last() + 1);
            if (outcome != null) {
                settled.add(new Acknowledgement(first, next - 1, outcome));
            }
            if (next > ranges.element().last()) {
                ranges.remove();
            }
        }
    }
}
