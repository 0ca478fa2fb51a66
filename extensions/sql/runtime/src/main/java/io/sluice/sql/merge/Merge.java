/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.merge;

import io.sluice.sql.source.SourceRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Predicate;

/**
 * Gives the oldest among the first rows of all partitions. An empty queue may still get an older row, so the oldest
 * waits until that partition is known to have had no more, a little after the row arrived.
 *
 * <p>Call {@link #refresh} after changing a queue.
 */
public final class Merge {
    /** A fetch from a dead broker looks like one that waits for records, so it counts only while the broker answers. */
    private static final long FETCH_TRUST_MS = 15_000;

    private static final long HELD_MS = 4_000;

    private static final Comparator<PartitionQueue> AS_WRITTEN = Comparator.comparingLong(
                    (PartitionQueue queue) -> queue.head().record().timestamp())
            .thenComparingInt(queue -> queue.partition().partition());

    private final Waits waits;
    private final List<PartitionQueue> queues = new ArrayList<>();
    private final PriorityQueue<PartitionQueue> heads = new PriorityQueue<>(this::compare);

    /** These sum up the empty queues, so that a row's cost does not grow with their number. */
    private PartitionQueue leastComplete;

    private boolean fetchedAll;
    private boolean isFetchingTable;

    /** No partition was added before this moment without being here. */
    private long askedAt;

    private long streamTime = -1;
    private boolean isOrderNeeded = true;
    private PartitionQueue next;

    public Merge(Waits waits) {
        this.waits = waits;
    }

    public void add(PartitionQueue queue) {
        queues.add(queue);
    }

    public void refresh() {
        heads.clear();
        leastComplete = null;
        fetchedAll = true;
        askedAt = Long.MAX_VALUE;
        isFetchingTable = false;
        queues.forEach(this::place);
        next = choose();
    }

    private void place(PartitionQueue queue) {
        askedAt = Math.min(askedAt, queue.askedAt());
        if (!queue.reader().isTable()) {
            streamTime = Math.max(streamTime, queue.newest());
        }
        if (queue.head() != null) {
            heads.add(queue);
            return;
        }
        fetchedAll &= queue.hasFetchedAll();
        isFetchingTable |= isReadFirst(queue) && queue.isBehind() && !queue.hasFetchedAll();
        if (leastComplete == null || completeAt(queue) < completeAt(leastComplete)) {
            leastComplete = queue;
        }
    }

    private long completeAt(PartitionQueue queue) {
        return queue.completeAt(waits.forWriters());
    }

    private int compare(PartitionQueue one, PartitionQueue other) {
        int order = Boolean.compare(isReadFirst(other), isReadFirst(one));
        order = order != 0
                ? order
                : Long.compare(one.head().validTime(), other.head().validTime());
        order = order != 0 ? order : Long.compare(deletedAt(one), deletedAt(other));
        order = order != 0
                ? order
                : Integer.compare(one.reader().rank(), other.reader().rank());
        return order != 0
                ? order
                : Integer.compare(one.partition().partition(), other.partition().partition());
    }

    private static long deletedAt(PartitionQueue queue) {
        return queue.hasUntimedDeletion() ? queue.head().time() : -1;
    }

    /** Behind any row of such a table there may be an older one, so streams wait for all of them. */
    private static boolean isReadFirst(PartitionQueue queue) {
        return queue.reader().isTable() && queue.order() == Order.UNORDERED;
    }

    /** The next row, or null if there is none or it must wait. */
    public SourceRow peek() {
        return next == null ? null : next.head();
    }

    private PartitionQueue choose() {
        PartitionQueue first = heads.peek();
        if (first == null || askedAt == PartitionQueue.NEVER) {
            return null;
        }
        boolean needsNoWait = (first.head().validTime() < 0 && !first.hasUntimedDeletion())
                || (isReadFirst(first) && !isFetchingTable)
                || (waitOf(first) == Waits.NONE && fetchedAll && askedAt >= first.arrival() - FETCH_TRUST_MS);
        long known = leastComplete == null ? askedAt : completeAt(leastComplete);
        if (needsNoWait || known >= awaitedMoment()) {
            return first.hasUntimedDeletion() ? writtenBefore(first) : first;
        } else if (first.hasUntimedDeletion()) {
            // A steady flow of deletions must not hold up the rows whose wait had ended before.
            return heads.stream()
                    .filter(queue -> !queue.hasUntimedDeletion())
                    .min(this::compare)
                    .filter(queue -> awaitedMoment(queue) <= Math.min(known, first.arrival()))
                    .orElse(null);
        }
        Predicate<PartitionQueue> isHeld =
                queue -> queue.arrival() + HELD_MS + waits.oldMs() < Math.min(known, first.arrival());
        if (!isOrderNeeded) {
            return heads.stream().filter(isHeld).min(this::compare).orElse(null);
        }
        // A join keeps the versions of a table, so its rows may pass those of a stream, but not each other.
        return heads.stream()
                .filter(queue -> queue.reader().isTable())
                .min(this::compare)
                .filter(isHeld)
                .orElse(null);
    }

    /** The deleted row may lie in another partition, so the table's records with earlier timestamps pass first. */
    private PartitionQueue writtenBefore(PartitionQueue deleting) {
        return heads.stream()
                .filter(queue -> queue.reader().equals(deleting.reader()) && AS_WRITTEN.compare(queue, deleting) < 0)
                .min(this::compare)
                .orElse(deleting);
    }

    /** A partition whose first row has let older ones pass, although they arrived this much later. */
    public Optional<PartitionQueue> heldFor(long millis) {
        return heads.stream()
                .filter(queue -> queue.arrival() + millis < heads.element().arrival())
                .findAny();
    }

    /** If not, a busy partition whose times are behind holds the others up only for some seconds. */
    public void needOrder(boolean needed) {
        isOrderNeeded = needed;
    }

    private long waitOf(PartitionQueue queue) {
        return waits.of(queue.head().time(), queue.arrival());
    }

    /** The next row needs ends that were asked for at this moment or later. */
    public long awaitedMoment() {
        return awaitedMoment(heads.element());
    }

    private long awaitedMoment(PartitionQueue queue) {
        return queue.arrival() + 1 + (leastComplete == null ? 0 : Math.max(0, waitOf(queue)));
    }

    /** The next row is late by as much as it is older than this. */
    public long partitionTime() {
        return next.bound();
    }

    public void remove() {
        heads.remove(next);
        next.remove();
        place(next);
        next = choose();
    }

    /** No row can pass now, and the last fetch has reached the end of every partition. */
    public boolean hasCaughtUp() {
        return next == null && queues.stream().allMatch(PartitionQueue::hasFetchedAll);
    }

    public boolean isEmpty() {
        return heads.isEmpty();
    }

    /** The empty queue about which the least is known. */
    public Optional<PartitionQueue> awaited() {
        return Optional.ofNullable(leastComplete);
    }

    /** The latest time among the rows of streams that have passed, or that pass next. */
    public long streamTime() {
        return next == null || next.reader().isTable()
                ? streamTime
                : Math.max(streamTime, next.head().validTime());
    }

    public List<PartitionQueue> queues() {
        return queues;
    }

    Waits waits() {
        return waits;
    }
}
