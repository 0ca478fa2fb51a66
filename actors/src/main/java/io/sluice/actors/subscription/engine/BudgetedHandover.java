/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.engine;

import static io.sluice.actors.subscription.ReaderMemory.SMALL_BYTES;

import io.sluice.actors.subscription.DecodedBatch;
import io.sluice.actors.subscription.ReaderMemory;
import io.sluice.actors.subscription.Selections;
import io.sluice.actors.subscription.SubscriptionSettings;
import io.sluice.actors.subscription.core.Handover;
import io.sluice.log.batch.Record;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds what one subscriber holds. The engine can't take records back, and each keeps its whole batch in memory. So once the
 * subscribers of a node hold their share of the {@link ReaderMemory}, they get small pieces of copies. Not thread-safe.
 */
final class BudgetedHandover implements Handover {
    /** Up to three pieces wait in the connection of a stalled subscriber. */
    private static final int PIECE_BYTES = 2 << 10;

    /** A subscriber that has taken more than the buffers of a socket hold really reads, and has a further share. */
    private static final long PROVEN_BYTES = 8 << 20;

    private final ReaderMemory memory;
    private final AtomicLong handedOver;
    private final boolean decoded;

    /** The frames of one event may still be under way while the subscriber has the next. 0 for a small one. */
    private long last;

    private long beforeLast;
    private long takenBytes;

    /** The size of the record that has found no room; 0 if none waits. */
    private long awaitedBytes;

    /** @param decoded a decoder has copied the records already, and another copy would lose its outcome */
    BudgetedHandover(ReaderMemory memory, AtomicLong handedOver, boolean decoded) {
        this.memory = memory;
        this.handedOver = handedOver;
        this.decoded = decoded;
    }

    @Override
    public List<Record> take(DecodedBatch batch, List<Record> records) {
        int size = batch.sizeInBytes();
        // Subscribers may share the batch, but each can have an encoding of its own, so it counts for each of them.
        if (size <= SMALL_BYTES || memory.mayHandOver(size, share())) {
            hold(size);
            return records;
        }
        long first = DecodedBatch.sizeOf(records.get(0));
        awaitedBytes = first > SMALL_BYTES ? first : 0;
        // The shares shrink as readers join, so those that stalled early can hold more than is theirs now.
        if (isWaiting() || (isProven() && !memory.mayHandOver(0, share()))) {
            memory.starved.increment();
        }
        if (isWaiting()) {
            return List.of();
        }
        int pieceBytes = memory.mayHandOver(SubscriptionSettings.GATHERED_BYTES, share())
                ? SubscriptionSettings.GATHERED_BYTES
                : PIECE_BYTES;
        List<Record> piece = records.subList(0, DecodedBatch.fitting(records, pieceBytes)).stream()
                .map(record -> decoded ? record : Selections.copy(record))
                .toList();
        hold(piece.stream().mapToLong(DecodedBatch::sizeOf).sum());
        return piece;
    }

    private int share() {
        return isProven() ? 2 : 1;
    }

    boolean isProven() {
        return takenBytes >= PROVEN_BYTES;
    }

    /** Whether the next record is large and has no room. One that is larger than its whole share passes when nothing else does. */
    boolean isWaiting() {
        return awaitedBytes > 0 && handedOver.get() > 0 && !memory.mayHandOver(awaitedBytes, share() + 1);
    }

    boolean holdsAny() {
        return last + beforeLast > 0;
    }

    void release() {
        hold(0);
        hold(0);
    }

    private void hold(long bytes) {
        long counted = bytes > SMALL_BYTES ? bytes : 0;
        if (counted != beforeLast) {
            handedOver.addAndGet(counted - beforeLast);
        }
        beforeLast = last;
        last = counted;
        takenBytes += bytes;
        awaitedBytes = bytes > 0 ? 0 : awaitedBytes;
    }
}
