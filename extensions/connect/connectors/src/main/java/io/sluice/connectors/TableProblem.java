/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import org.apache.kafka.connect.errors.ConnectException;

/**
 * Why a sink waits until somebody changes a table or an index. It fails the task, because only a failed task shows a
 * cause. The node knows the name of this class, and restarts such a task without a growing delay.
 */
public final class TableProblem extends ConnectException {
    private static final String RUN = "run: ";

    /** The node cuts an error at 1,000 characters, and half a statement could do harm. */
    private static final int MAX_LINE = 950;

    public TableProblem(String reason) {
        super(line(reason));
    }

    /** The statement is left out if it is null, or if one line cannot show it as it is. */
    public TableProblem(String reason, String statement) {
        super(statement == null ? line(reason) : line(reason, statement));
    }

    private static String line(String reason, String statement) {
        String line = line(reason) + ". To continue, " + RUN + statement;
        return line.length() > MAX_LINE || statement.chars().anyMatch(Character::isISOControl) ? line(reason) : line;
    }

    /** A name from a record must not pass for the statement. */
    private static String line(String reason) {
        return Messages.oneLine(reason).replace(RUN, "run ");
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
