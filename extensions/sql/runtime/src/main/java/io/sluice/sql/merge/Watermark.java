/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.merge;

/**
 * How far the streams of a query have come, in the time of their rows.
 *
 * @param closed results before this are final. A partition at its end holds it back only for a moment
 * @param expired state before this can go. It waits longer, because keeping state does no harm
 * @param versions the same for replaced rows of tables. It also advances while the streams are silent
 */
public record Watermark(long closed, long expired, long versions) {
    public static final Watermark NONE = new Watermark(-1, -1, -1);

    /** Rows that an earlier operator holds back stay there while the streams are silent, and still need their versions. */
    public Watermark delayedBy(long millis) {
        return millis == 0
                ? this
                : new Watermark(closed - millis, expired - millis, Math.min(versions, closed) - millis);
    }
}
