/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.core;

import io.sluice.actors.subscription.BatchTally;
import io.sluice.actors.subscription.DecodedBatch;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionEvent.GapReason;
import io.sluice.log.batch.Record;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * One partition of a subscription: where it is, and what waits to be delivered.
 *
 * <pre>
 *          placed                order              end reached
 *   NEW -----------> READY ------------> READING -------------> AT_END
 *                    ^ ^ ^  more, or stale  |  \                  |  |
 *                    | | +------------------+   \ lost            |  | lost
 *                    | |        data available   \                |  |
 *                    | +-------------------------------------------+  |
 *                    |   found                     v                 |
 *                    +--------------------------- LOST <-------------+
 * </pre>
 *
 * <p>In each partition every offset is covered once by what is delivered: {@code delivered} is after the last of it, then comes the queue without a hole,
 * and {@code readAt} is after the last of the queue.
 *
 * <p>Not thread-safe.
 */
final class PartitionQueue {
    /** See the class. */
    enum Phase {
        NEW,
        READY,
        READING,
        AT_END,
        LOST
    }

    /** @param batch what its records keep in memory; null if it has none */
    private record Item(SubscriptionEvent event, DecodedBatch batch) {}

    final int index;
    final PartitionName name;
    Phase phase = Phase.NEW;
    boolean paused;
    int generation;
    long readAt = -1;

    /** Size of the last batch: the next one is expected to be like it. */
    int batchBytes;

    /** It was at the end since it began, was sought or resumed. */
    boolean live;

    /** Live, and there was no room to read on since it was last at the end. */
    boolean lagging;

    /** It lagged already when that was looked at last. */
    boolean laggedBefore;

    /** Reads on to the end at the cost of what waits. */
    boolean dropping;

    /** Stands in the core's queue of partitions to read. */
    boolean inReady;

    /** Stands in the core's queue of partitions to deliver from. */
    boolean inDeliverable;

    private final Deque<Item> items = new ArrayDeque<>(2);
    private final BatchTally waiting;
    private long delivered = -1;
    private long bytes;

    PartitionQueue(int index, PartitionName name, BatchTally waiting) {
        this.waiting = waiting;
        this.index = index;
        this.name = name;
    }

    /** Where it goes on is known. */
    boolean isPlaced() {
        return delivered >= 0;
    }

    long delivered() {
        return delivered;
    }

    /** Of the batches whose records wait. */
    long bytes() {
        return bytes;
    }

    boolean isEmpty() {
        return items.isEmpty();
    }

    /** Goes on at an offset; throws away what waits. */
    void moveTo(long offset) {
        clear();
        delivered = offset;
        readAt = offset;
        generation++;
        live = false;
        caughtUp();
    }

    void clear() {
        while (!items.isEmpty()) {
            removeFirst();
        }
    }

    private Item removeFirst() {
        Item item = items.removeFirst();
        if (item.batch() != null) {
            bytes -= item.batch().sizeInBytes();
            waiting.remove(item.batch());
        }
        return item;
    }

    /** At the end, or to be judged anew. */
    void caughtUp() {
        lagging = false;
        laggedBefore = false;
        dropping = false;
    }

    void add(SubscriptionEvent.Records records, DecodedBatch batch) {
        items.addLast(new Item(records, batch));
        bytes += batch.sizeInBytes();
        waiting.add(batch);
        readAt = records.nextOffset();
    }

    /** Nothing to deliver up to an offset. */
    void progress(long nextOffset) {
        Item last = items.peekLast();
        if (last != null && last.event() instanceof SubscriptionEvent.Progress) {
            items.pollLast();
        }
        items.addLast(new Item(new SubscriptionEvent.Progress(name.topic(), name.partition(), nextOffset), null));
        readAt = nextOffset;
    }

    /** The offsets from {@code readAt} on are not there any more. */
    void deleted(long logStartOffset) {
        items.addLast(new Item(
                new SubscriptionEvent.Gap(name.topic(), name.partition(), readAt, logStartOffset, GapReason.DELETED),
                null));
        readAt = logStartOffset;
    }

    /** The next event; null if there is none, or if the handover takes nothing now. Moves {@link #delivered}. */
    SubscriptionEvent poll(Handover handover) {
        Item item = items.peekFirst();
        if (item == null) {
            return null;
        }
        SubscriptionEvent event = item.event();
        if (event instanceof SubscriptionEvent.Records all) {
            List<Record> taken = handover.take(item.batch(), all.records());
            if (taken.isEmpty()) {
                return null;
            } else if (taken.size() < all.records().size()) {
                items.removeFirst();
                items.addFirst(new Item(
                        records(
                                all.records()
                                        .subList(taken.size(), all.records().size()),
                                all.nextOffset()),
                        item.batch()));
                delivered = taken.get(taken.size() - 1).offset() + 1;
                return records(taken, delivered);
            }
            event = taken == all.records() ? all : records(taken, all.nextOffset());
        }
        removeFirst();
        delivered = event.nextOffset();
        return event;
    }

    private SubscriptionEvent records(List<Record> records, long nextOffset) {
        return new SubscriptionEvent.Records(name.topic(), name.partition(), records, nextOffset);
    }

    /**
     * Leaves out the oldest records that wait: a gap is in their place, one with the gap before them.
     *
     * @return the records left out; 0 if none waited
     */
    int dropOldest() {
        if (bytes == 0) {
            return 0;
        }
        Deque<Item> before = new ArrayDeque<>(3);
        while (!(items.getFirst().event() instanceof SubscriptionEvent.Records)) {
            before.addLast(items.pollFirst());
        }
        Item dropped = removeFirst();
        long from = before.isEmpty() ? delivered : before.getLast().event().nextOffset();
        Deque<Item> kept = new ArrayDeque<>(3);
        for (Item item : before) {
            if (item.event() instanceof SubscriptionEvent.Gap gap && gap.reason() == GapReason.DROPPED) {
                from = gap.fromOffset();
                break;
            }
            kept.addLast(item);
        }
        items.addFirst(new Item(
                new SubscriptionEvent.Gap(
                        name.topic(), name.partition(), from, dropped.event().nextOffset(), GapReason.DROPPED),
                null));
        while (!kept.isEmpty()) {
            items.addFirst(kept.pollLast());
        }
        return ((SubscriptionEvent.Records) dropped.event()).records().size();
    }
}
