/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share;

import io.sluice.log.LogView;

/**
 * The settings of one share group. They may change at any time.
 *
 * @param offsetReset {@code earliest}, {@code latest} or {@code by_duration:} with an ISO 8601 duration
 * @param deadLetterTopic empty if there is none
 */
public record ShareConfig(
        int lockMs,
        int deliveryLimit,
        int maxLocks,
        boolean renewal,
        boolean readCommitted,
        String offsetReset,
        String deadLetterTopic,
        boolean copyDeadLetters,
        Backoff backoff) {
    public boolean hasDeadLetterTopic() {
        return !deadLetterTopic.isEmpty();
    }

    public LogView.Bound bound() {
        return readCommitted ? LogView.Bound.LAST_STABLE_OFFSET : LogView.Bound.HIGH_WATERMARK;
    }

    /** The first offset that the group may not read yet. */
    public long endOf(LogView view) {
        return readCommitted ? view.lastStableOffset() : view.highWatermark();
    }
}
