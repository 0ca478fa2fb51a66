/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import io.sluice.log.ErrorCode;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;

/** Tells as a problem what the layers below tell as an {@link ErrorCode}. */
public final class ErrorProblems {
    private static final Map<ErrorCode, ProblemKind> KINDS = Map.ofEntries(
            Map.entry(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, ProblemKind.UNKNOWN_TOPIC),
            Map.entry(ErrorCode.UNKNOWN_TOPIC_ID, ProblemKind.UNKNOWN_TOPIC),
            Map.entry(ErrorCode.TOPIC_ALREADY_EXISTS, ProblemKind.TOPIC_EXISTS),
            Map.entry(ErrorCode.INVALID_TOPIC_EXCEPTION, ProblemKind.BAD_TOPIC),
            Map.entry(ErrorCode.INVALID_PARTITIONS, ProblemKind.BAD_TOPIC),
            Map.entry(ErrorCode.INVALID_REPLICATION_FACTOR, ProblemKind.BAD_TOPIC),
            Map.entry(ErrorCode.INVALID_REPLICA_ASSIGNMENT, ProblemKind.BAD_TOPIC),
            Map.entry(ErrorCode.INVALID_CONFIG, ProblemKind.BAD_CONFIG),
            Map.entry(ErrorCode.INVALID_REQUEST, ProblemKind.BAD_BODY),
            Map.entry(ErrorCode.POLICY_VIOLATION, ProblemKind.FORBIDDEN),
            Map.entry(ErrorCode.TOPIC_AUTHORIZATION_FAILED, ProblemKind.FORBIDDEN),
            Map.entry(ErrorCode.GROUP_AUTHORIZATION_FAILED, ProblemKind.FORBIDDEN),
            Map.entry(ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, ProblemKind.FORBIDDEN),
            Map.entry(ErrorCode.TOPIC_DELETION_DISABLED, ProblemKind.FORBIDDEN),
            Map.entry(ErrorCode.REQUEST_TIMED_OUT, ProblemKind.TIMED_OUT),
            Map.entry(ErrorCode.MESSAGE_TOO_LARGE, ProblemKind.TOO_LARGE),
            Map.entry(ErrorCode.RECORD_LIST_TOO_LARGE, ProblemKind.TOO_LARGE),
            Map.entry(ErrorCode.INVALID_RECORD, ProblemKind.REFUSED_RECORD),
            Map.entry(ErrorCode.INVALID_TIMESTAMP, ProblemKind.REFUSED_RECORD),
            Map.entry(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, ProblemKind.OUT_OF_ORDER),
            Map.entry(ErrorCode.NOT_LEADER_OR_FOLLOWER, ProblemKind.NO_LEADER),
            Map.entry(ErrorCode.LEADER_NOT_AVAILABLE, ProblemKind.NO_LEADER),
            Map.entry(ErrorCode.NOT_ENOUGH_REPLICAS, ProblemKind.NOT_ENOUGH_REPLICAS),
            Map.entry(ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND, ProblemKind.TIMED_OUT),
            Map.entry(ErrorCode.THROTTLING_QUOTA_EXCEEDED, ProblemKind.BUSY),
            Map.entry(ErrorCode.OFFSET_OUT_OF_RANGE, ProblemKind.OFFSET_OUT_OF_RANGE),
            Map.entry(ErrorCode.GROUP_ID_NOT_FOUND, ProblemKind.UNKNOWN_GROUP),
            Map.entry(ErrorCode.NON_EMPTY_GROUP, ProblemKind.GROUP_IN_USE),
            Map.entry(ErrorCode.UNKNOWN_MEMBER_ID, ProblemKind.GROUP_IN_USE),
            Map.entry(ErrorCode.ILLEGAL_GENERATION, ProblemKind.GROUP_IN_USE),
            Map.entry(ErrorCode.REBALANCE_IN_PROGRESS, ProblemKind.GROUP_IN_USE),
            Map.entry(ErrorCode.NOT_COORDINATOR, ProblemKind.NO_LEADER),
            Map.entry(ErrorCode.COORDINATOR_NOT_AVAILABLE, ProblemKind.NO_LEADER),
            Map.entry(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, ProblemKind.NO_LEADER),
            Map.entry(ErrorCode.PRODUCER_FENCED, ProblemKind.WRITER_FENCED),
            Map.entry(ErrorCode.INVALID_PRODUCER_EPOCH, ProblemKind.WRITER_FENCED),
            Map.entry(ErrorCode.INVALID_PRODUCER_ID_MAPPING, ProblemKind.WRITER_FENCED),
            Map.entry(ErrorCode.INVALID_TXN_STATE, ProblemKind.TRANSACTION_ABORTED),
            Map.entry(ErrorCode.TRANSACTION_ABORTABLE, ProblemKind.TRANSACTION_ABORTED),
            Map.entry(ErrorCode.CONCURRENT_TRANSACTIONS, ProblemKind.BUSY),
            Map.entry(ErrorCode.UNSTABLE_OFFSET_COMMIT, ProblemKind.BUSY),
            Map.entry(ErrorCode.INVALID_COMMIT_OFFSET_SIZE, ProblemKind.TOO_LARGE),
            Map.entry(ErrorCode.NOT_CONTROLLER, ProblemKind.NOT_READY));

    private ErrorProblems() {}

    /** @param message of the layer below; null if it has none */
    public static Problem of(ErrorCode error, String message) {
        String detail = message == null || message.isBlank() ? "The broker answered " + error : message;
        return Problem.of(kind(error), sentence(detail));
    }

    /** For a change that was handed to a coordinator or leader, which gives the same errors before and after its write. */
    public static Problem ofChange(ErrorCode error, String message) {
        Problem problem = of(error, message);
        return error == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS ? problem : problem.afterWrite();
    }

    /** Applies {@link Problem#afterWrite} to the failure of a step. */
    public static <T> CompletionStage<T> afterWrite(CompletionStage<T> step) {
        return afterWrite(step, () -> true);
    }

    /** @param mayHaveWritten asked when the step has failed */
    public static <T> CompletionStage<T> afterWrite(CompletionStage<T> step, BooleanSupplier mayHaveWritten) {
        return step.exceptionallyCompose(failure ->
                CompletableFuture.failedFuture(mayHaveWritten.getAsBoolean() ? uncertain(failure) : failure));
    }

    private static Throwable uncertain(Throwable failure) {
        if (failure instanceof CompletionException && failure.getCause() != null) {
            return uncertain(failure.getCause());
        } else if (failure instanceof ProblemException told) {
            return told.problem().afterWrite().asException();
        } else if (failure instanceof RejectedExecutionException) {
            return Problem.of(ProblemKind.BUSY, "The node is too busy to finish it.")
                    .afterWrite()
                    .asException();
        }
        return failure;
    }

    public static ProblemKind kind(ErrorCode error) {
        return KINDS.getOrDefault(error, ProblemKind.INTERNAL);
    }

    /** With a capital, but where it begins with the name of a key; and with a full stop. */
    public static String sentence(String text) {
        boolean word = text.matches("(?s)[a-z]+[ ,].*");
        String begun = word ? Character.toUpperCase(text.charAt(0)) + text.substring(1) : text;
        return begun.matches("(?s).*[.?!]") ? begun : begun + ".";
    }
}
