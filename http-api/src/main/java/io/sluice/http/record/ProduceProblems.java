/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import io.sluice.cluster.produce.ProduceException;
import io.sluice.cluster.produce.UnknownPartitionException;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.log.ErrorCode;

/** Tells the producer's errors as problems. */
public final class ProduceProblems {
    private ProduceProblems() {}

    public static Problem of(ProduceException failure) {
        return Problem.of(kind(failure), ErrorProblems.sentence(failure.getMessage()));
    }

    public static ProblemKind kind(ProduceException failure) {
        if (failure instanceof UnknownPartitionException) {
            return ProblemKind.UNKNOWN_PARTITION;
        }
        return failure.error() == ErrorCode.UNSUPPORTED_VERSION
                ? ProblemKind.NO_TRANSACTIONS
                : ErrorProblems.kind(failure.error());
    }
}
