/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.log.AppendResult.RecordError;
import io.sluice.log.ErrorCode;
import java.util.List;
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

    private static final Set<ErrorCode> OF_RECORDS = Set.of(
            ErrorCode.INVALID_RECORD,
            ErrorCode.INVALID_TIMESTAMP,
            ErrorCode.MESSAGE_TOO_LARGE,
            ErrorCode.RECORD_LIST_TOO_LARGE);

    private final ErrorCode error;
    private final transient List<RecordError> recordErrors;

    /** @param message null if the error says all that is known */
    public ProduceException(ErrorCode error, String message) {
        this(error, message, List.of());
    }

    ProduceException(ErrorCode error, String message, List<RecordError> recordErrors) {
        super(message == null || message.isBlank() ? "The broker answered " + error : message, null, false, false);
        this.error = error;
        this.recordErrors = recordErrors;
    }

    /** The records at fault in the first refused batch. Empty if the leader has not named them. */
    List<RecordError> recordErrors() {
        return recordErrors;
    }

    /** Whether the records were refused for their contents or size, so that others may succeed. */
    public boolean blamesRecords() {
        return OF_RECORDS.contains(error);
    }

    public ErrorCode error() {
        return error;
    }

    /** Whether the same request may succeed in a moment. The records may have been written, so only an idempotent retry is safe. */
    public boolean isRetriable() {
        return RETRIABLE.contains(error);
    }
}
