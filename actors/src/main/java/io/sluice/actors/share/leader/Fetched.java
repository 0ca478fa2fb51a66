/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.leader;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.read.DamagedOffsets;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.Suspect;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogSlice;
import java.util.List;

/**
 * Acquired records, with the batches that contain them.
 *
 * @param slices in the order of the log. The receiver releases them
 * @param lasting unlike other storage errors, this one does not pass by itself
 */
public record Fetched(
        ErrorCode error,
        String message,
        List<AcquiredRange> ranges,
        List<LogSlice> slices,
        Suspect suspect,
        boolean lasting) {
    public static final Fetched NOTHING = failed(ErrorCode.NONE, null);

    static final Fetched DAMAGED =
            storageError("An object in the store is damaged or missing; see the broker's log.", true);

    static Fetched damaged(TopicPartition partition, DamagedOffsets damage) {
        return storageError(damage.describe(partition), damage.lost());
    }

    private static Fetched storageError(String message, boolean lasting) {
        return new Fetched(ErrorCode.KAFKA_STORAGE_ERROR, message, List.of(), List.of(), Suspect.NONE, lasting);
    }

    public static Fetched failed(ErrorCode error, String message) {
        return new Fetched(error, message, List.of(), List.of(), Suspect.NONE, false);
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
