/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share;

import io.sluice.log.LogView;

/**
 * The settings of one share group. They may change at any time.
 *
 * @param offsetReset {@link #CREATION}, {@code earliest}, {@code latest} or {@code by_duration:} with an ISO 8601 duration
 * @param keepsDeadLetters false only at a version of the feature that has none
 */
public record ShareConfig(
        int lockMs,
        int deliveryLimit,
        int maxLocks,
        boolean renewal,
        boolean readCommitted,
        String offsetReset,
        boolean keepsDeadLetters,
        boolean copyDeadLetters,
        Backoff backoff) {
    public static final String CREATION = "creation";

    public LogView.Bound bound() {
        return readCommitted ? LogView.Bound.LAST_STABLE_OFFSET : LogView.Bound.HIGH_WATERMARK;
    }

    /** The first offset that the group may not read yet. */
    public long endOf(LogView view) {
        return readCommitted ? view.lastStableOffset() : view.highWatermark();
    }
}
