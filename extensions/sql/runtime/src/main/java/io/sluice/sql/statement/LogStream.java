/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import io.sluice.sql.Name;
import io.sluice.sql.broker.Caller;
import io.sluice.sql.broker.Clients;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.Change;
import io.sluice.sql.errors.ProcessingLog;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.syntax.Statement;
import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Gives the name {@code KSQL_PROCESSING_LOG} its meaning for one caller. It is another stream for each user, so it is never
 * stored, and only a statement that reads it finds it in the catalog. A defined stream of that name comes first.
 */
record LogStream(Caller caller, Clients clients) {
    private static final Duration TOPIC_WAIT = Duration.ofSeconds(3);

    Catalog addTo(Catalog catalog, Statement statement) {
        boolean isNeeded = namesRead(statement).anyMatch(ProcessingLog.NAME::equals)
                && !new Visible(catalog, caller).has(ProcessingLog.NAME);
        return isNeeded ? catalog.withSource(ProcessingLog.NAME, open()) : catalog;
    }

    /** Plans a definition that may read the log. */
    Change define(Catalog stored, Statement.Definition statement, Function<Catalog, Change> plan) {
        Catalog seen = addTo(stored, statement);
        Change change = plan.apply(seen);
        if (seen.equals(stored)) {
            return change;
        }
        Catalog next =
                change.catalog().withSource(ProcessingLog.NAME, stored.sources().get(ProcessingLog.NAME));
        return new Change(
                next, change.message(), change.defined(), change.createTopic(), change.started(), change.deleteTopic());
    }

    /** ksqlDB's tutorials give the log's topic the name of its stream. */
    Statement.Print resolve(Statement.Print print) {
        boolean isLog = print.topic().equalsIgnoreCase(ProcessingLog.NAME.text())
                && !caller.client().topics().contains(print.topic());
        return isLog
                ? new Statement.Print(open().value().topic(), print.fromBeginning(), print.interval(), print.limit())
                : print;
    }

    private Catalog.Entry<Source> open() {
        Catalog.Entry<Source> log = new ProcessingLog(caller.principal(), caller.login(), clients).open();
        // The caller's client may ask a broker that has not heard of the new topic yet.
        Deadline.after(TOPIC_WAIT)
                .await(() -> caller.client().topic(log.value().topic()).isPresent());
        return log;
    }

    private static Stream<Name> namesRead(Statement statement) {
        if (statement instanceof Statement.Select select) {
            return sources(select.query());
        } else if (statement instanceof Statement.CreateAs create) {
            return sources(create.query());
        } else if (statement instanceof Statement.InsertSelect insert) {
            return sources(insert.query());
        }
        return statement instanceof Statement.Describe describe ? Stream.of(describe.name()) : Stream.empty();
    }

    private static Stream<Name> sources(Query query) {
        return Visible.relations(query).stream().map(Query.Relation::source);
    }
}
