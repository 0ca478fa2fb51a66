/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import java.util.concurrent.atomic.LongAdder;

/**
 * The budget of all subscriptions of a node: {@code sluice.subscription.memory.bytes}. Each kind of memory has a share, so
 * that stalled readers can't take what healthy ones need. Thread-safe.
 *
 * <pre>
 *   partitions    3/8    the state of each subscribed partition; further subscriptions are refused
 *   waiting       3/8    batches in the engine, which gives them back and reads them again
 *   handed over   3/16   batches that subscribers hold; their encodings take the rest
 * </pre>
 */
public final class ReaderMemory {
    static final String SETTING = "sluice.subscription.memory.bytes";

    private static final int PARTITION_BYTES = 1024;

    /** A quarter of the share of partitions is kept for subscriptions with no more than these. */
    private static final int FEW_PARTITIONS = 16;

    final ReadPermits reads = new ReadPermits();

    private final long sixteenth;
    private final SubscriptionMeters meters;

    /** Counts the subscriptions that have found no room for a large record, so that stalled ones notice them. */
    final LongAdder starved = new LongAdder();

    ReaderMemory(long bytes, SubscriptionMeters meters) {
        this.sixteenth = bytes / 16;
        this.meters = meters;
    }

    public static long used(SubscriptionMeters meters) {
        return meters.partitions.get() * PARTITION_BYTES + meters.waiting.bytes() + meters.handedOver.bytes();
    }

    /** The caller gives them back in {@link SubscriptionMeters#partitions}, also after a refusal. */
    void admit(int partitions) {
        long limit = partitions <= FEW_PARTITIONS ? 6 * sixteenth : 9 * sixteenth / 2;
        if (meters.partitions.addAndGet(partitions) * PARTITION_BYTES > limit) {
            meters.refused.increment();
            throw new SubscriptionException(
                    SubscriptionException.Code.TOO_MANY_SUBSCRIPTIONS,
                    "this node has no memory to subscribe to " + partitions + " more partitions (" + SETTING + ")");
        }
    }

    /** How much the batches that wait for other subscribers restrict one with so many bytes of its own. */
    Pressure pressure(long ownBytes) {
        long eighths = (meters.waiting.bytes() - ownBytes) / (2 * sixteenth);
        if (eighths < 2) {
            return eighths < 1 ? Pressure.NONE : Pressure.CROWDED;
        }
        return eighths == 2 ? Pressure.FULL : Pressure.OVERFLOWING;
    }

    /** Each level includes those before it. */
    enum Pressure {
        NONE,
        /** Nothing is read ahead, and a short stall gives the buffer back. */
        CROWDED,
        /** Only the ends of partitions are read. */
        FULL,
        /** What is not taken at once is given back. */
        OVERFLOWING
    }

    /** @param sixteenths how much of the budget may be handed over with these bytes */
    boolean mayHandOver(long bytes, int sixteenths) {
        return meters.handedOver.bytes() + bytes <= sixteenths * sixteenth;
    }
}
