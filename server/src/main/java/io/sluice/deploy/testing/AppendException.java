/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.testing;

import io.sluice.http.record.ProduceProblems;
import io.sluice.http.route.Problem;
import io.sluice.node.produce.ProduceException;

/** Records were refused, or not taken for so long that it was given up. */
public final class AppendException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String code;

    AppendException(ProduceException refused) {
        this(ProduceProblems.of(refused));
    }

    private AppendException(Problem problem) {
        super(problem.kind().name() + ": " + problem.detail());
        this.code = problem.kind().name();
    }

    /** {@code UNKNOWN_TOPIC}, {@code TOO_LARGE}, ...: the kinds of {@code docs/reference/http.md#errors}, in capitals. */
    public String code() {
        return code;
    }
}
