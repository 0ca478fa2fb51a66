/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import io.sluice.sql.Limits;
import io.sluice.sql.Settings;
import io.sluice.sql.Spelling;
import io.sluice.sql.SqlException;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.Change;
import io.sluice.sql.definition.Context;
import io.sluice.sql.definition.Definitions;
import io.sluice.sql.definition.Inserts;
import io.sluice.sql.definition.Origin;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Bindings;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.syntax.Script;
import io.sluice.sql.syntax.Statement;
import io.sluice.sql.syntax.Syntax;
import io.sluice.sql.type.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Carries out the statements of one case. */
final class Session {
    private static final Origin ORIGIN = new Origin("", "", "");

    private final Broker broker;
    private final Formats formats;
    private final Map<String, String> variables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Source> firstOnTopic = new HashMap<>();
    private Catalog catalog = Catalog.EMPTY;
    private Settings settings = Settings.DEFAULT;

    /** The result of a query that is no part of a definition. */
    record Result(List<Field> columns, Broker.Rows rows) {}

    Session(Broker broker, Formats formats) {
        this.broker = broker;
        this.formats = formats;
    }

    Catalog catalog() {
        return catalog;
    }

    /** The stream or table in whose formats a case gives the records of a topic. */
    Source sourceOf(String topic) {
        if (!firstOnTopic.containsKey(topic)) {
            throw new CaseFailure("No stream or table has the topic " + topic + "."
                    + Spelling.hint(topic, firstOnTopic.keySet()).replace("`", ""));
        }
        return firstOnTopic.get(topic);
    }

    void set(String name, String value) {
        settings = settings.with(name, value);
    }

    Statement parse(Script.Piece piece) {
        return Syntax.statement(piece, new Bindings(variables, Map.of(), catalog.typesByName()), Limits.DEFAULT);
    }

    private Context context() {
        return new Context(catalog, settings, broker, formats, Limits.DEFAULT, warning -> {});
    }

    /** @throws SqlException if a statement is refused */
    void run(String script) {
        for (Script.Piece piece : Script.split(broker.withSchemaIds(script), Limits.DEFAULT)) {
            try {
                run(parse(piece), piece.text());
            } catch (SqlException mistake) {
                throw mistake.at(piece.start());
            }
        }
    }

    private void run(Statement statement, String text) {
        if (statement instanceof Statement.Definition definition) {
            apply(definition, text);
        } else if (statement instanceof Statement.InsertValues insert) {
            broker.insert(sent(text), new Inserts(insert.target(), context()).records(insert));
        } else if (statement instanceof Statement.Select select) {
            // Its rows are not compared, and on a node a live query would wait for them.
            context().plan(select.query());
        } else if (statement instanceof Statement.SetSetting set) {
            settings = set.value()
                    .map(value -> settings.with(set.name(), value))
                    .orElseGet(() -> settings.without(set.name()));
        } else if (statement instanceof Statement.SetVariable set) {
            variables.compute(set.name(), (name, old) -> set.value().orElse(null));
        } else {
            throw new CaseFailure(
                    "A case cannot run SHOW, DESCRIBE, EXPLAIN, PRINT, ASSERT or a statement about a connector or an owner");
        }
    }

    private void apply(Statement.Definition definition, String text) {
        Change change = Definitions.apply(definition, context(), ORIGIN);
        broker.apply(sent(text), definition, catalog, change);
        change.deleteTopic().ifPresent(source -> firstOnTopic.remove(source.topic()));
        change.defined()
                .ifPresent(source -> firstOnTopic.merge(
                        source.topic(), source, (first, next) -> first.name().equals(next.name()) ? next : first));
        catalog = change.catalog();
    }

    Result select(Query query, String text) {
        Plan plan = context().plan(query);
        return new Result(plan.columns(), broker.select(sent(text), query, plan));
    }

    private Broker.Sent sent(String text) {
        return new Broker.Sent(text, settings, variables);
    }
}
