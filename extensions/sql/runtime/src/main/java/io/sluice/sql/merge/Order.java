/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.merge;

/** What is known about the order of times within each partition of a topic. */
public enum Order {
    /** Producers write it. A row that is out of order is their delay, and the grace period judges it. */
    PRODUCED,
    /** One query writes it in time order, except among recent rows, for which it does not wait. */
    DERIVED,
    /** Queries write it in any order. Only when they have caught up is it known that no older row follows. */
    UNORDERED;

    /** No later row of a partition should be older than this. */
    long bound(long newest) {
        return switch (this) {
            case PRODUCED -> newest;
            case DERIVED -> newest - Waits.RECENT_MS;
            case UNORDERED -> -1;
        };
    }
}
