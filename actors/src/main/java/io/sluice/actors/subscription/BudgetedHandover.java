/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import static io.sluice.actors.subscription.ReaderMemory.SMALL_BYTES;

import io.sluice.actors.subscription.core.Handover;
import io.sluice.actors.subscription.index.Selections;
import io.sluice.log.batch.Record;
import java.util.List;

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
    private final BatchTally handedOver;
    private final boolean decoded;

    /** The frames of one event may still be under way while the subscriber has the next. Null for a small one. */
    private DecodedBatch last;

    private DecodedBatch beforeLast;
    private long takenBytes;

    /** The size of the record that has found no room; 0 if none waits. */
    private long awaitedBytes;

    /** @param decoded a decoder has copied the records already, and another copy would lose its outcome */
    BudgetedHandover(ReaderMemory memory, BatchTally handedOver, boolean decoded) {
        this.memory = memory;
        this.handedOver = handedOver;
        this.decoded = decoded;
    }

    @Override
    public List<Record> take(DecodedBatch batch, List<Record> records) {
        int size = batch.sizeInBytes();
        if (size <= SMALL_BYTES || handedOver.has(batch) || memory.mayHandOver(size, share())) {
            hold(size <= SMALL_BYTES ? null : batch, size);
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
        long bytes = piece.stream().mapToLong(DecodedBatch::sizeOf).sum();
        hold(bytes <= SMALL_BYTES ? null : new DecodedBatch(0, 1, List.of(), (int) bytes), bytes);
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
        return awaitedBytes > 0 && handedOver.bytes() > 0 && !memory.mayHandOver(awaitedBytes, share() + 1);
    }

    boolean holdsAny() {
        return last != null || beforeLast != null;
    }

    void release() {
        hold(null, 0);
        hold(null, 0);
    }

    private void hold(DecodedBatch batch, long bytes) {
        if (batch != null) {
            handedOver.add(batch);
        }
        if (beforeLast != null) {
            handedOver.remove(beforeLast);
        }
        beforeLast = last;
        last = batch;
        takenBytes += bytes;
        awaitedBytes = bytes > 0 ? 0 : awaitedBytes;
    }
}
