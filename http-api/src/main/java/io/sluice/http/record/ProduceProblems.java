/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.node.produce.ProduceException;
import io.sluice.node.produce.ProduceRequest;
import io.sluice.node.produce.RecordResult;
import io.sluice.node.produce.UnknownPartitionException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/** Tells the producer's errors as problems. */
public final class ProduceProblems {
    private ProduceProblems() {}

    public static Problem of(ProduceException failure) {
        return Problem.of(kind(failure), ErrorProblems.sentence(failure.getMessage()));
    }

    /** For a failure of one of the request's partitions, which counts only its own records when it names one. */
    public static Problem ofPartition(ProduceRequest request, ProduceException failure) {
        Problem problem = mayHaveWritten(request) ? of(failure).afterWrite() : of(failure);
        if (problem.kind() != ProblemKind.REFUSED_RECORD || request.partitions().size() == 1) {
            return problem;
        }
        return request.results().stream()
                .filter(result -> failure.equals(result.failure()))
                .findFirst()
                .map(result -> Problem.of(
                        problem.kind(),
                        "Among the records for partition " + result.partition() + ": " + problem.detail()))
                .orElse(problem);
    }

    /** As {@link ErrorProblems#afterWrite}, for a step that may also fail with the producer's errors. */
    public static <T> CompletionStage<T> afterWrite(CompletionStage<T> step) {
        return afterWrite(step, () -> true);
    }

    static <T> CompletionStage<T> afterWrite(CompletionStage<T> step, BooleanSupplier mayHaveWritten) {
        return ErrorProblems.afterWrite(
                step.exceptionallyCompose(failure -> CompletableFuture.failedFuture(asProblem(failure))),
                mayHaveWritten);
    }

    private static Throwable asProblem(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof ProduceException refused && refused.isRetriable()
                ? of(refused).asException()
                : failure;
    }

    /** Call it after all partitions have answered. */
    static boolean mayHaveWritten(ProduceRequest request) {
        return request.results().stream()
                .map(RecordResult::failure)
                .anyMatch(failure -> failure == null
                        || kind(failure) == ProblemKind.TIMED_OUT
                        || kind(failure) == ProblemKind.INTERNAL);
    }

    public static ProblemKind kind(ProduceException failure) {
        return failure instanceof UnknownPartitionException
                ? ProblemKind.UNKNOWN_PARTITION
                : ErrorProblems.kind(failure.error());
    }
}
