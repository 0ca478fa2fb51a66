/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.core;

import java.util.UUID;

/**
 * How much an owner wants to acquire.
 *
 * @param maxBytes of the stored batches
 * @param atLeastOneBatch the first batch may exceed {@code maxBytes}
 * @param wholeBatches the last batch is completed, even if that exceeds {@code maxRecords} or the limit of locks
 * @param rangeRecords a range with this many records ends with its batch; 0 or less for no limit
 * @param takesSuspects see {@link io.sluice.actors.share.Suspect}
 */
public record Demand(
        UUID owner,
        int maxRecords,
        int maxBytes,
        boolean atLeastOneBatch,
        boolean wholeBatches,
        int lockMs,
        int rangeRecords,
        boolean takesSuspects) {
    /** Only waits for records. */
    public static final Demand NOTHING = new Demand(new UUID(0, 0), 0, 0, false, false, 0, 0, false);
}
