/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.merge;

/**
 * The end of a partition, as the broker has told it.
 *
 * @param askedAt all that was written before this moment lies before the offset
 * @param writers how far the queries that write the topic had come by then
 */
public record End(long offset, long askedAt, Writers writers) {
    /**
     * @param caughtUpAt they have written the results of all that their sources had at this moment
     * @param watermark they write no more rows that are older
     */
    public record Writers(Order order, long caughtUpAt, long watermark) {
        public static final Writers NONE = new Writers(Order.PRODUCED, Long.MAX_VALUE, -1);
        public static final Writers UNKNOWN = new Writers(Order.UNORDERED, -1, -1);
    }
}
