/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.sql;

import com.fasterxml.jackson.databind.JsonNode;

/** What the node says against a statement. Without a place, it concerns the statement's beginning. */
final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int line;
    private final int column;

    Refusal(JsonNode problem) {
        super(problem.path("detail").asText(), null, false, false);
        line = problem.path("line").asInt(1);
        column = problem.path("column").asInt(1);
    }

    int indexIn(Statement statement) {
        return statement.indexOf(line, column);
    }
}
