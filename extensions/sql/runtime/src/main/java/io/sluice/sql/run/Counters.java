/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.evaluation.CountedProblems;
import io.sluice.sql.evaluation.Counts;
import io.sluice.sql.evaluation.Drop;
import java.util.HashMap;
import java.util.Map;

/** Counts the problems of a query, or of all queries of the process. Thread-safe. */
public final class Counters implements CountedProblems {
    private final Map<String, Long> dropped = new HashMap<>();
    private long errors;
    private long overflows;
    private long warnings;

    @Override
    public synchronized void error(String place, String reason) {
        errors++;
    }

    @Override
    public synchronized void overflow() {
        overflows++;
    }

    @Override
    public synchronized void warning(String place, String reason) {
        warnings++;
    }

    @Override
    public synchronized void dropped(Drop cause, long rows, String place, String reason) {
        dropped.merge(cause.label(), rows, Long::sum);
        errors += cause.isError() ? rows : 0;
    }

    @Override
    public synchronized Counts counts() {
        return new Counts(errors, overflows, warnings, Map.copyOf(dropped));
    }

    @Override
    public synchronized void reset(Counts committed) {
        errors = committed.errors();
        overflows = committed.overflows();
        warnings = committed.warnings();
        dropped.clear();
        dropped.putAll(committed.dropped());
    }
}
