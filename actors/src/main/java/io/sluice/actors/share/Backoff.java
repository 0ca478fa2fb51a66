/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share;

/** How long a record waits after a failed delivery. The delay doubles with each delivery, up to a maximum. */
public record Backoff(int firstMs, int maxMs) {
    public static final Backoff NONE = new Backoff(0, 0);

    /** @param deliveryCount 1 after the first delivery */
    public long delayMs(int deliveryCount) {
        return Math.min(maxMs, (long) firstMs << Math.min(deliveryCount - 1, Integer.SIZE - 1));
    }
}
