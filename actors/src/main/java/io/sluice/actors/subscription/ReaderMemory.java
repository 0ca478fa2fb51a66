/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * The budget of all readers of a node: {@code sluice.subscription.memory.bytes}. The readers' own state comes first, and
 * records share what it leaves. Each kind has a {@link Share}, so that stalled readers can't take what healthy ones need.
 * Thread-safe.
 */
public final class ReaderMemory {
    public static final String SETTING = "sluice.subscription.memory.bytes";

    /** A reader may always hold so many bytes of records. They count as part of its state. */
    public static final int SMALL_BYTES = 4 << 10;

    /** A reader must have stalled for so long before it is ended for the sake of others. */
    public static final Duration EVICTION = Duration.ofSeconds(10);

    /** The state of a reader with its connection and its small pieces, as {@code bench/ways-out.sh --what stalled} measures it. */
    public static final int READER_BYTES = 23 << 10;

    public static final int PARTITION_BYTES = 1024;

    /** Readers with more partitions than this leave room for those with few. */
    private static final int FEW_PARTITIONS = 16;

    /** The kinds of memory for records, in sixteenths of what the state of the readers leaves. */
    public enum Share {
        /** Batches that wait in the engine, which gives them back and reads them again. */
        WAITING(6),
        /** Batches that subscribers hold, and their encodings. */
        HANDED_OVER(4),
        /** Records that wait in the queues of indexes. */
        INDEXED(1),
        /** See {@link AnswerMemory}. */
        ANSWERS(2),
        /** Packets that a service has written to full sockets. */
        PACKETS(2),
        /** Messages that a service keeps for its clients, and can read again. */
        MESSAGES(1);

        private final int sixteenths;

        Share(int sixteenths) {
            this.sixteenths = sixteenths;
        }
    }

    public final ReadPermits reads = new ReadPermits(() -> limit(Share.WAITING));

    /** Counts the subscriptions that have found no room, so that stalled ones notice them. */
    public final LongAdder starved = new LongAdder();

    private final long bytes;
    private final SubscriptionMeters meters;
    private final AnswerMemory answers;

    public ReaderMemory(long bytes, LongSupplier nanoTime, SubscriptionMeters meters) {
        this.bytes = bytes;
        this.meters = meters;
        this.answers = new AnswerMemory(() -> limit(Share.ANSWERS), nanoTime, meters);
    }

    public static long used(SubscriptionMeters meters) {
        return meters.stateBytes.get() + meters.waiting.bytes() + meters.handedOver.get() + meters.answerBytes.get();
    }

    /** The bytes that this kind may take now. */
    public long limit(Share share) {
        return (bytes - meters.stateBytes.get()) / 16 * share.sixteenths;
    }

    public AnswerMemory answers() {
        return answers;
    }

    /**
     * Takes memory for the state of a reader, until {@link #leave} gives it back.
     *
     * @throws SubscriptionException if there is none
     */
    public void admit(long more) {
        if (!tryAdmit(more)) {
            throw new SubscriptionException(
                    SubscriptionException.Code.TOO_MANY_SUBSCRIPTIONS,
                    "this node has no memory for another reader or its partitions (" + SETTING + ")");
        }
    }

    /** Like {@link #admit}, for a protocol with refusals of its own. */
    public boolean tryAdmit(long more) {
        long limit = bytes / 8 * (more <= READER_BYTES + FEW_PARTITIONS * PARTITION_BYTES ? 7 : 5);
        boolean fits = meters.stateBytes.getAndUpdate(used -> used + more > limit ? used : used + more) + more <= limit;
        if (!fits) {
            meters.refused.increment();
        }
        return fits;
    }

    public void leave(long admitted) {
        meters.stateBytes.addAndGet(-admitted);
    }

    /** How much the batches that wait for other subscribers restrict one with so many bytes of its own. */
    public Pressure pressure(long ownBytes) {
        long thirds = 3 * (meters.waiting.bytes() - ownBytes) / limit(Share.WAITING);
        if (thirds < 2) {
            return thirds < 1 ? Pressure.NONE : Pressure.CROWDED;
        }
        return thirds == 2 ? Pressure.FULL : Pressure.OVERFLOWING;
    }

    /** Each level includes those before it. */
    public enum Pressure {
        NONE,
        /** Nothing is read ahead, only the head of a large batch is kept, and a short stall gives the buffer back. */
        CROWDED,
        /** Only subscribers that have taken much read backlogs. */
        FULL,
        /** What is not taken at once is given back. */
        OVERFLOWING
    }

    /** @param quarters how much of the share may be handed over with these bytes; the last quarter is for encodings */
    public boolean mayHandOver(long more, int quarters) {
        return meters.handedOver.get() + more <= limit(Share.HANDED_OVER) / 4 * quarters;
    }
}
