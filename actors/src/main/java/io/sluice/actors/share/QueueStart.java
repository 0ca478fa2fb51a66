/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share;

import io.sluice.log.LogView;
import java.io.IOException;

/**
 * Where a partition ended when a queue was created, as far as this node knows. The queue starts at the earlier of both places.
 *
 * @param offset {@link Long#MAX_VALUE} for the present end
 * @param sinceMs the first record with this timestamp or a later one; {@link #NO_TIME} if the offset is exact
 */
public record QueueStart(long offset, long sinceMs) {
    public static final long NO_TIME = -1;
    public static final QueueStart NOW = new QueueStart(Long.MAX_VALUE, NO_TIME);

    /** The same place, with an offset that the log has now. */
    public QueueStart within(LogView view) {
        return new QueueStart(Math.max(view.logStartOffset(), Math.min(offset, view.highWatermark())), sinceMs);
    }

    /** The earlier of both places. The search may read the disk. */
    public long offsetIn(LogView view) throws IOException {
        var found = sinceMs == NO_TIME ? null : view.offsetForTimestamp(sinceMs, LogView.Bound.HIGH_WATERMARK);
        return found == null ? offset : Math.min(offset, found.offset());
    }
}
