/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.state;

/**
 * Divides heap among the caches of queries. Half is divided evenly, as if the most queries ran. Of the other half, a query
 * takes an eighth of what is left when it starts, because most processes run only a few. Thread-safe.
 */
public final class CacheShares {
    private final long even;
    private long left;

    public CacheShares(long bytes, int queriesMax) {
        left = bytes / 2;
        even = left / queriesMax;
    }

    public synchronized Share take(long wanted) {
        Share share = new Share(Math.min(wanted, even + left / 8));
        left -= share.borrowed;
        return share;
    }

    /** What one query may use. */
    public final class Share {
        private final long bytes;
        private long borrowed;

        private Share(long bytes) {
            this.bytes = bytes;
            borrowed = Math.max(0, bytes - even);
        }

        public long bytes() {
            return bytes;
        }

        /** Only the first call counts. */
        public void giveBack() {
            synchronized (CacheShares.this) {
                left += borrowed;
                borrowed = 0;
            }
        }
    }
}
