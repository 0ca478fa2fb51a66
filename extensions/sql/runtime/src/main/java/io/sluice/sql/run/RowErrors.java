/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.errors.ErrorLog;
import io.sluice.sql.evaluation.CountedProblems;
import io.sluice.sql.evaluation.Counts;
import io.sluice.sql.evaluation.Drop;
import java.util.Optional;

/** Counts what has cost a query a value or a row, and keeps some of it for its error topic. Thread-safe. */
public final class RowErrors implements CountedProblems {
    private final Counters total;
    private final Counters own = new Counters();
    private final ErrorLog log = new ErrorLog();

    /** @param total of the process */
    public RowErrors(Counters total) {
        this.total = total;
    }

    @Override
    public void error(String place, String reason) {
        total.error(place, reason);
        own.error(place, reason);
        log.add("error", place, reason);
    }

    @Override
    public void warning(String place, String reason) {
        total.warning(place, reason);
        own.warning(place, reason);
        log.add("warning", place, reason);
    }

    @Override
    public void dropped(Drop cause, long rows, String place, String reason) {
        total.dropped(cause, rows, place, reason);
        own.dropped(cause, rows, place, reason);
        log.add(cause.label(), place, reason);
    }

    @Override
    public void unreadable(String place, String reason, String topic, boolean isKey, byte[] data) {
        total.dropped(Drop.UNREADABLE, 1, place, reason);
        own.dropped(Drop.UNREADABLE, 1, place, reason);
        log.addUnreadable(place, reason, topic, isKey, data);
    }

    @Override
    public void overflow() {
        own.overflow();
    }

    @Override
    public Counts counts() {
        return own.counts();
    }

    @Override
    public void reset(Counts committed) {
        own.reset(committed);
    }

    ErrorLog log() {
        return log;
    }

    /** For a query without an error topic: a sentence about all errors and warnings so far. */
    public Optional<String> summary() {
        long count = counts().errors() + counts().warnings();
        return log.first()
                .map(first -> count + (count == 1 ? " error has" : " errors have")
                        + " cost a value or a row. The first, in " + first.place() + ": " + first.reason());
    }
}
