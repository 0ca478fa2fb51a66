/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A record of a queue that is locked for this subscriber. Settle it with {@link #accept}, {@link #release} or {@link #reject} before the lock expires; otherwise it is delivered again.
 *
 * <p>The methods may be called from any thread. Their results complete when the node has confirmed the change, and it is safe to wait for them in {@code onNext}. They fail with a
 * {@link SluiceException}: {@code ACK_REFUSED} if the lock was lost, or {@code CONNECTION_LOST} if the outcome is unknown.
 */
public final class Delivery {
    /** The largest number of a frame. It is far above the limit of any node. */
    private static final Duration LONGEST_DELAY = Duration.ofMillis((1L << 53) - 1);

    private final Record record;
    private final int count;
    private final Duration lock;
    private final AckChannel channel;

    Delivery(Record record, int count, Duration lock, AckChannel channel) {
        this.record = record;
        this.count = count;
        this.lock = lock;
        this.channel = channel;
    }

    public Record record() {
        return record;
    }

    /** How often the record has been delivered; 1 the first time. */
    public int count() {
        return count;
    }

    /** How long the lock lasts, from the delivery or from the last renewal. */
    public Duration lock() {
        return lock;
    }

    /** The record was processed and is not delivered again. */
    public CompletableFuture<Void> accept() {
        return settle("accept", null);
    }

    /** Returns the record to the queue for another attempt, after the backoff of the group. */
    public CompletableFuture<Void> release() {
        return settle("release", null);
    }

    /**
     * Returns the record to the queue for another attempt after a delay, which replaces the backoff of the group. The
     * result fails with {@code ACK_REFUSED} if the delay exceeds {@code sluice.share.delay.max.ms}. The record
     * then stays locked.
     *
     * @throws IllegalArgumentException if the delay is negative, or 2^53 milliseconds or more
     */
    public CompletableFuture<Void> release(Duration delay) {
        if (delay.isNegative() || delay.compareTo(LONGEST_DELAY) > 0) {
            throw new IllegalArgumentException("the delay is negative or too long: " + delay);
        }
        return settle("release", delay.toMillis());
    }

    /** The record cannot be processed. It goes to the group's dead-letter topic. */
    public CompletableFuture<Void> reject() {
        return settle("reject", null);
    }

    /** Restarts the lock. */
    public CompletableFuture<Void> renew() {
        return channel.send(this, frame("renew", null), false);
    }

    private CompletableFuture<Void> settle(String outcome, Long delayMs) {
        return channel.send(this, frame(outcome, delayMs), true);
    }

    ClientFrame.Ack frame(String outcome, Long delayMs) {
        return new ClientFrame.Ack(
                SubscriptionCore.ID, record.topic(), record.partition(), record.offset(), outcome, delayMs);
    }

    AckChannel channel() {
        return channel;
    }

    @Override
    public String toString() {
        return "delivery " + count + " of " + record;
    }
}
