/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share;

import io.sluice.log.ErrorCode;
import java.util.List;

/** The response to a {@link ShareRequest}. */
public sealed interface ShareResponse {
    ErrorCode error();

    /** Explains the error; may be null. */
    String message();

    /** Whether the error is temporary, such as during a change of leader. */
    default boolean isRetriable() {
        return switch (error()) {
            case NOT_LEADER_OR_FOLLOWER,
                    UNKNOWN_TOPIC_OR_PARTITION,
                    NOT_COORDINATOR,
                    COORDINATOR_NOT_AVAILABLE,
                    KAFKA_STORAGE_ERROR,
                    REQUEST_TIMED_OUT -> true;
            default -> false;
        };
    }

    record Done(ErrorCode error, String message) implements ShareResponse {
        public static final Done OK = new Done(ErrorCode.NONE, null);
    }

    /** @param ranges ascending; empty if nothing is available */
    record Acquired(ErrorCode error, String message, int lockMs, List<AcquiredRange> ranges, Suspect suspect)
            implements ShareResponse {}

    /** @param duplicate an earlier request has sent the record back */
    record Redriven(ErrorCode error, String message, boolean duplicate) implements ShareResponse {}

    /**
     * @param startOffset all records below it are finished; -1 if the group has not read the partition yet
     * @param lag the records that are not finished, including the acquired and the failed ones; -1 if unknown
     * @param acquired the records in delivery
     * @param failed the records that wait for another delivery, or for the dead-letter topic
     * @param retries the first offsets that wait for another delivery; empty while the partition is not in use
     */
    record Described(
            ErrorCode error,
            String message,
            long startOffset,
            int leaderEpoch,
            long lag,
            long acquired,
            long failed,
            Delays delays,
            List<Long> retries)
            implements ShareResponse {}

    /**
     * The failed records that are not due yet. They hold back the start offset, so it no longer shows the progress.
     *
     * @param nextDueMs the time of day at which the first of them is due
     * @param windowFull whether the partition has so many unfinished records that it delivers no new ones
     * @param finished the finished records after the start offset
     * @param firstAvailable the first offset that waits for a worker, or will once it is written
     */
    record Delays(long records, long nextDueMs, boolean windowFull, long finished, long firstAvailable) {
        /** The partition has no due times. */
        public static final Delays NONE = new Delays(0, -1, false, 0, -1);
    }
}
