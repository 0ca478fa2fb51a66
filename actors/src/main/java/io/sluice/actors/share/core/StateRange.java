/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.core;

/**
 * The stored state of consecutive offsets.
 *
 * @param last inclusive
 * @param dueMs the time of day before which available records are not delivered, or {@link #NO_DELAY}
 */
public record StateRange(long first, long last, DeliveryState state, int deliveryCount, long dueMs) {
    /** The most ranges in one request or response, so that it fits into a message between nodes. */
    public static final int MAX_PER_MESSAGE = 4_000;

    public static final long NO_DELAY = 0;

    public StateRange(long first, long last, DeliveryState state, int deliveryCount) {
        this(first, last, state, deliveryCount, NO_DELAY);
    }

    public boolean hasDueTime() {
        return dueMs != NO_DELAY;
    }

    public long size() {
        return last - first + 1;
    }
}
