/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.produce;

import io.sluice.log.ErrorCode;
import java.util.Set;

/** Why records were not written. It is no bug, so it has no stack trace. The message is for the client. */
public sealed class ProduceException extends RuntimeException permits UnknownPartitionException {
    private static final long serialVersionUID = 1;

    private static final Set<ErrorCode> RETRIABLE = Set.of(
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.LEADER_NOT_AVAILABLE,
            ErrorCode.NOT_ENOUGH_REPLICAS,
            ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
            ErrorCode.REQUEST_TIMED_OUT,
            ErrorCode.THROTTLING_QUOTA_EXCEEDED,
            ErrorCode.NOT_COORDINATOR,
            ErrorCode.COORDINATOR_NOT_AVAILABLE,
            ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
            ErrorCode.CONCURRENT_TRANSACTIONS,
            ErrorCode.UNSTABLE_OFFSET_COMMIT);

    private final ErrorCode error;

    /** @param message null if the error says all that is known */
    public ProduceException(ErrorCode error, String message) {
        super(message == null || message.isBlank() ? "The broker answered " + error : message, null, false, false);
        this.error = error;
    }

    public ErrorCode error() {
        return error;
    }

    /** Whether the same request may succeed in a moment. The records may have been written, so only an idempotent retry is safe. */
    public boolean isRetriable() {
        return RETRIABLE.contains(error);
    }
}
