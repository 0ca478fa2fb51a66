/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.state;

import io.sluice.actors.coordinator.Response;
import io.sluice.actors.share.core.Progress;
import io.sluice.actors.share.core.StateRange;
import io.sluice.log.ErrorCode;
import java.util.List;

/**
 * The response to a {@link StateRequest}.
 *
 * @param error {@code UNKNOWN_TOPIC_OR_PARTITION} if there is no state
 * @param incarnation a random number for each initialization. Epochs can't serve for this, because they start again when a group is recreated
 * @param ranges more may follow if there are {@link StateRange#MAX_PER_MESSAGE}
 * @param lastDueMs see {@link Progress#lastDueMs}
 */
public record StateResponse(
        ErrorCode error, long incarnation, Progress.Summary summary, List<StateRange> ranges, long lastDueMs)
        implements Response {
    public static StateResponse of(ErrorCode error) {
        return new StateResponse(error, 0, Progress.Summary.UNREAD, List.of(), StateRange.NO_DELAY);
    }

    @Override
    public StateResponse failed(ErrorCode cause) {
        return of(cause);
    }

    /** Whether the state is gone or belongs to a successor, so that a retry is useless. */
    public boolean isFenced() {
        return error == ErrorCode.FENCED_LEADER_EPOCH
                || error == ErrorCode.FENCED_STATE_EPOCH
                || error == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }
}
