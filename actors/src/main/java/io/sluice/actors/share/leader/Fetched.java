/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.leader;

import io.sluice.actors.share.AcquiredRange;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogSlice;
import java.util.List;

/**
 * Acquired records, with the batches that contain them.
 *
 * @param slices in the order of the log. The receiver releases them
 */
public record Fetched(ErrorCode error, String message, List<AcquiredRange> ranges, List<LogSlice> slices) {
    public static final Fetched NOTHING = failed(ErrorCode.NONE, null);

    /** Unlike other storage errors, this one does not pass by itself. */
    static final Fetched DAMAGED = failed(
            ErrorCode.KAFKA_STORAGE_ERROR, "An object in the store is damaged or missing; see the broker's log.");

    public static Fetched failed(ErrorCode error, String message) {
        return new Fetched(error, message, List.of(), List.of());
    }

    public int records() {
        int records = 0;
        for (AcquiredRange range : ranges) {
            records += range.size();
        }
        return records;
    }

    public int bytes() {
        int bytes = 0;
        for (LogSlice slice : slices) {
            bytes += slice.length();
        }
        return bytes;
    }

    public void releaseSlices() {
        slices.forEach(LogSlice::release);
    }
}
