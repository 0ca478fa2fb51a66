/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.http.record.ProduceProblems;
import io.sluice.log.ErrorCode;
import io.sluice.node.produce.ProduceException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorProblemsTest {
    @ParameterizedTest
    @CsvSource({
        "NOT_ENOUGH_REPLICAS_AFTER_APPEND, 504, 504",
        "NOT_COORDINATOR, 503, 504",
        "COORDINATOR_NOT_AVAILABLE, 503, 504",
        "COORDINATOR_LOAD_IN_PROGRESS, 503, 503",
        "NON_EMPTY_GROUP, 409, 409"
    })
    void onlyWhatCannotHaveBeenWrittenIs503(ErrorCode error, int status, int ofChange) {
        assertThat(ErrorProblems.of(error, null).kind().status()).isEqualTo(status);
        assertThat(ErrorProblems.ofChange(error, null).kind().status()).isEqualTo(ofChange);
    }

    @Test
    void aTemporaryFailureAfterAWriteLeavesTheOutcomeOpen() {
        for (Throwable failure : List.<Throwable>of(
                new RejectedExecutionException(),
                new ProduceException(ErrorCode.NOT_COORDINATOR, null),
                new CompletionException(Problem.of(ProblemKind.BUSY, "Full.").asException()))) {
            var kind = ProduceProblems.afterWrite(CompletableFuture.failedFuture(failure))
                    .handle((none, thrown) ->
                            ((ProblemException) thrown.getCause()).problem().kind());

            assertThat(kind).isCompletedWithValue(ProblemKind.TIMED_OUT);
        }
    }
}
