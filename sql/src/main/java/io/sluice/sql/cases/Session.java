/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import io.sluice.sql.Limits;
import io.sluice.sql.Settings;
import io.sluice.sql.Spelling;
import io.sluice.sql.SqlException;
import io.sluice.sql.catalog.EntryFormat;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.Change;
import io.sluice.sql.definition.Context;
import io.sluice.sql.definition.Definitions;
import io.sluice.sql.definition.Inserts;
import io.sluice.sql.definition.Origin;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.lookup.Lookup;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Bindings;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.syntax.Script;
import io.sluice.sql.syntax.Statement;
import io.sluice.sql.syntax.Syntax;
import io.sluice.sql.topology.Environment;
import io.sluice.sql.topology.LiveRow;
import io.sluice.sql.topology.Topologies;
import io.sluice.sql.type.Field;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** Carries out the statements of one case. */
final class Session implements Problems {
    private static final Origin ORIGIN = new Origin("", "", "");

    /** No user can name this topic or query. */
    private static final String LIVE = "live query";

    private final MemoryBroker broker;
    private final MemoryRegistry registry;
    private final Formats formats;
    private final Environment environment;
    private final Map<String, String> variables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Source> firstOnTopic = new HashMap<>();
    private Catalog catalog = Catalog.EMPTY;
    private Settings settings = Settings.DEFAULT;
    private String firstError;

    /** The rows of a query that is no part of a definition. */
    record Result(List<Field> columns, List<LiveRow> rows) {}

    Session(MemoryBroker broker, MemoryRegistry registry, Formats formats) {
        this.broker = broker;
        this.registry = registry;
        this.formats = formats;
        this.environment = new Environment(formats, Limits.DEFAULT, this, false, true);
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

    /** The first error that cost a value or a row. It often explains a wrong output. */
    Optional<String> firstError() {
        return Optional.ofNullable(firstError);
    }

    @Override
    public void error(String place, String reason) {
        firstError = firstError == null ? place + ": " + reason : firstError;
    }

    @Override
    public void overflow() {
        // the wrapped value is in the output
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
        for (Script.Piece piece : Script.split(script)) {
            try {
                run(parse(piece));
            } catch (SqlException mistake) {
                throw mistake.at(piece.start());
            }
        }
    }

    private void run(Statement statement) {
        if (statement instanceof Statement.Definition definition) {
            apply(Definitions.apply(definition, context(), ORIGIN));
        } else if (statement instanceof Statement.InsertValues insert) {
            for (ProducerRecord<byte[], byte[]> record : new Inserts(insert.target(), context()).records(insert)) {
                broker.write(
                        record.topic(),
                        record.key(),
                        record.value(),
                        Objects.requireNonNullElse(record.timestamp(), 0L),
                        new RecordHeaders());
            }
        } else if (statement instanceof Statement.Select select) {
            select(select.query());
        } else if (statement instanceof Statement.SetSetting set) {
            settings = set.value()
                    .map(value -> settings.with(set.name(), value))
                    .orElseGet(() -> settings.without(set.name()));
        } else if (statement instanceof Statement.SetVariable set) {
            variables.compute(set.name(), (name, old) -> set.value().orElse(null));
        } else {
            throw new CaseFailure(
                    "A case cannot run SHOW, DESCRIBE, EXPLAIN, PRINT, ASSERT or a statement about a connector");
        }
    }

    private void apply(Change change) {
        change.registerSchemas(formats);
        change.createTopic().ifPresent(topic -> broker.create(topic.name(), topic.numPartitions()));
        change.deleteTopic().ifPresent(source -> {
            broker.delete(source.topic());
            firstOnTopic.remove(source.topic());
            registry.delete(source.keyLayout().subject());
            registry.delete(source.valueLayout().subject());
        });
        change.defined()
                .ifPresent(source -> firstOnTopic.merge(
                        source.topic(), source, (first, next) -> first.name().equals(next.name()) ? next : first));
        catalog.queries().keySet().stream()
                .filter(id -> !change.catalog().queries().containsKey(id))
                .forEach(broker::stop);
        change.started()
                .map(Session::stored)
                .ifPresent(query -> broker.start(
                        query.id(),
                        query.plan(),
                        Topologies.persistent(query.plan(), query.sink(), environment),
                        query.sink().topic()));
        catalog = change.catalog();
        catalog.queries().forEach((id, query) -> broker.pause(id, query.paused()));
        broker.catchUp();
    }

    /** A node runs what it reads from its catalog, so a case does too. */
    private static PersistentQuery stored(PersistentQuery query) {
        try {
            return EntryFormat.read(EntryFormat.write(query), PersistentQuery.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Result select(Query query) {
        Plan plan = context().plan(query);
        List<LiveRow> rows = query.emit() == Query.Emit.NOTHING ? lookup(plan) : live(plan);
        return new Result(
                plan.columns(),
                rows.stream().limit(query.limit().orElse(Long.MAX_VALUE)).toList());
    }

    private List<LiveRow> live(Plan plan) {
        List<LiveRow> rows = new ArrayList<>();
        Function<LiveRow, byte[]> collect = row -> {
            rows.add(row);
            return null;
        };
        broker.start(LIVE, plan, Topologies.live(plan, LIVE, collect, environment), LIVE);
        broker.catchUp();
        broker.stop(LIVE);
        return rows;
    }

    private List<LiveRow> lookup(Plan plan) {
        Source source = plan.sources().get(0);
        Lookup lookup = new Lookup(plan, formats, Limits.DEFAULT, this);
        Map<Object, Optional<Object[]>> rows = new LinkedHashMap<>();
        for (ConsumerRecord<byte[], byte[]> record : broker.records(source.topic())) {
            lookup.read(record)
                    .ifPresent(entry -> rows.put(source.isTable() ? entry.key() : record.offset(), entry.row()));
        }
        return rows.values().stream()
                .flatMap(row -> row.flatMap(lookup::select).stream())
                .map(row -> new LiveRow(null, row, false))
                .toList();
    }
}
