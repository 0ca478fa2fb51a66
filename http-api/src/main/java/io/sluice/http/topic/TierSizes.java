/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.topic;

import io.sluice.log.LogView;

/**
 * The sizes of tiered partitions, as answers and the reports between nodes show them. The two add up to the whole log.
 * Where nothing is tiered there are none, so null stands for that.
 *
 * @param bytes in the object store, whether or not they are on disk too
 * @param pendingBytes on disk only
 */
public record TierSizes(long bytes, long pendingBytes) {
    /** Null if the log is not tiered. It may read an index from disk. */
    public static TierSizes of(LogView view) {
        return view.tier().isTiered() ? new TierSizes(view.tier().bytes(), view.pendingBytes()) : null;
    }

    /** Null if both are. */
    public static TierSizes sum(TierSizes one, TierSizes other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return new TierSizes(one.bytes + other.bytes, one.pendingBytes + other.pendingBytes);
    }
}
