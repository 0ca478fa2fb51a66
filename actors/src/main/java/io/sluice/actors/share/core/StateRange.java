/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.core;

/**
 * The stored state of consecutive offsets.
 *
 * @param last inclusive
 * @param dueMs the time of day before which available records are not delivered, or {@link #NO_DELAY}
 * @param redrives how often the records were sent back from the dead-letter topic
 */
public record StateRange(long first, long last, DeliveryState state, int deliveryCount, long dueMs, int redrives) {
    /** The most ranges in one request or response, so that it fits into a message between nodes. */
    public static final int MAX_PER_MESSAGE = 4_000;

    public static final long NO_DELAY = 0;

    public StateRange(long first, long last, DeliveryState state, int deliveryCount) {
        this(first, last, state, deliveryCount, NO_DELAY, 0);
    }

    public boolean hasDueTime() {
        return dueMs != NO_DELAY;
    }

    public long size() {
        return last - first + 1;
    }
}
