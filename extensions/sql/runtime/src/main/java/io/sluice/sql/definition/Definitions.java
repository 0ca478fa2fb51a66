/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.definition;

import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import io.sluice.sql.definition.Catalog.Entry;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Purpose;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.ColumnDefinition;
import io.sluice.sql.syntax.Statement;
import io.sluice.sql.type.Field;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Applies one definition to the catalog. */
public final class Definitions {
    private final Context context;
    private final Catalog catalog;
    private final Origin origin;

    private Definitions(Context context, Origin origin) {
        this.context = context;
        this.catalog = context.catalog();
        this.origin = origin;
    }

    /** @throws SqlException if it is refused. Nothing has changed then */
    public static Change apply(Statement.Definition statement, Context context, Origin origin) {
        Definitions definitions = new Definitions(context, origin);
        if (statement instanceof Statement.CreateSource create) {
            return definitions
                    .skipped(create.target(), old -> Difference.of(create, old, context))
                    .orElseGet(() -> definitions.create(create));
        } else if (statement instanceof Statement.CreateAs create) {
            return definitions
                    .skipped(
                            create.target(),
                            old -> Difference.of(create, old, definitions.definingQuery(old.name()), context))
                    .orElseGet(() -> definitions.create(create));
        } else if (statement instanceof Statement.InsertSelect insert) {
            return definitions.insert(insert);
        } else if (statement instanceof Statement.Alter alter) {
            return definitions.alter(alter);
        } else if (statement instanceof Statement.Drop drop) {
            return definitions.drop(drop);
        } else if (statement instanceof Statement.CreateType create) {
            return definitions.create(create);
        } else if (statement instanceof Statement.DropType drop) {
            return definitions.drop(drop);
        }
        return definitions.control((Statement.Control) statement);
    }

    private Optional<Source> existing(Name name) {
        return Optional.ofNullable(catalog.sources().get(name)).map(Entry::value);
    }

    private Optional<Change> skipped(Statement.Target target, Function<Source, Optional<String>> difference) {
        return existing(target.name())
                .filter(old -> target.ifNotExists() || !target.replace())
                .map(old -> {
                    String message = "The " + old.kind() + " " + old.name() + " exists already";
                    if (!target.ifNotExists()) {
                        throw new SqlException(message + ". Use CREATE OR REPLACE, or drop it first");
                    }
                    difference
                            .apply(old)
                            .ifPresent(what ->
                                    context.warnings().accept(message + ", and stays as it is, although " + what));
                    return Change.of(catalog, message);
                });
    }

    private Change create(Statement.CreateSource statement) {
        Statement.Target target = statement.target();
        if (statement.readOnly() && target.replace()) {
            throw new SqlException("A SOURCE cannot be replaced. Leave OR REPLACE out");
        }
        With with = With.ofSource(target.properties());
        Source source = new SourceBuilder(context, target, with).declared(statement.columns(), statement.readOnly());
        existing(target.name()).ifPresent(old -> Replacement.check(withoutQuery(writable(old)), source));
        return define(source, with, Optional.empty());
    }

    private Change create(Statement.CreateAs statement) {
        Statement.Target target = statement.target();
        With with = With.ofSink(target.properties());
        Optional<PersistentQuery> replaced = definingQuery(target.name());
        Plan plan = context.plan(
                statement.query(),
                replaced.map(query -> query.plan().purposeOfReplacement()).orElse(Purpose.PERSISTENT),
                with.duration("IDLE_TIMEOUT"),
                replaced.map(PersistentQuery::plan));
        Optional<Source> old = existing(target.name());
        Source sink = new SourceBuilder(context, target, with).sink(plan, old);
        if (replaced.filter(query ->
                        query.isDefinedBy(plan, sink, origin) && query.reason().isEmpty())
                .isPresent()) {
            return Change.of(catalog, "The " + sink.kind() + " " + sink.name() + " is unchanged");
        }
        old.ifPresent(source ->
                Replacement.checkSink(writable(source), sink, ids(query -> query.reads(source) && !query.paused())));
        replaced.ifPresent(query -> Replacement.check(query.plan(), plan));
        long number = replaced.map(PersistentQuery::number).orElse(catalog.nextNumber());
        String id = replaced.map(PersistentQuery::id)
                .orElse((sink.isTable() ? "CTAS_" : "CSAS_")
                        + sink.name().text().toUpperCase(Locale.ROOT) + "_" + number);
        if (replaced.isEmpty()) {
            requireFree(id);
        }
        return define(sink, with, Optional.of(checked(new PersistentQuery(id, number, origin, plan, sink, false))));
    }

    private List<String> ids(Predicate<PersistentQuery> test) {
        return catalog.queries(test).stream().map(PersistentQuery::id).toList();
    }

    private void warnOfOldColumns(Source old, Source next) {
        List<String> readers = ids(query -> query.reads(old));
        if (!readers.isEmpty() && !next.fields().containsAll(old.fields())) {
            context.warnings()
                    .accept("The queries " + readers + " keep the old columns of " + old.name()
                            + " until you replace them");
        }
    }

    private Change define(Source source, With with, Optional<PersistentQuery> query) {
        existing(source.name()).ifPresent(old -> warnOfOldColumns(old, source));
        Catalog next = catalog.withSource(source.name(), new Entry<>(source, origin));
        return new Change(
                query.map(started -> next.withQuery(started.id(), started)).orElse(next),
                (existing(source.name()).isPresent() ? "Replaced the " : "Created the ") + source.kind() + " "
                        + source.name()
                        + query.map(started -> ", and started the query " + started.id())
                                .orElse(""),
                Optional.of(source),
                NewTopics.of(source, with, query.map(PersistentQuery::plan), context.topics()),
                query,
                Optional.empty());
    }

    private Change insert(Statement.InsertSelect statement) {
        Source sink = writable(catalog.source(statement.target()));
        Plan plan = context.plan(statement.query(), Purpose.PERSISTENT, OptionalLong.empty(), Optional.empty())
                .widenedTo(sink.fields());
        if (sink.isTable() || plan.root().shape().isTable()) {
            throw new SqlException(
                    "INSERT INTO ... SELECT needs a stream on both sides, because one query alone defines a table");
        }
        List<Field> keys = sink.fields(ColumnDefinition.Role.KEY);
        if (!plan.columns().equals(sink.fields())
                || plan.root().shape().key().size() != keys.size()
                || !plan.root().shape().window().equals(sink.window())
                || !sink.fields(ColumnDefinition.Role.HEADERS).isEmpty()) {
            throw new SqlException("The query gives " + plan.columns() + " with "
                    + plan.root().shape().key().size() + " key columns, but " + sink.name() + " has " + sink.fields()
                    + " with " + keys.size() + ". They must be equal, also in their windows, and have no headers");
        }
        String id = With.ofInsert(statement.properties())
                .text("QUERY_ID")
                .orElse("INSERTQUERY_" + catalog.nextNumber())
                .toUpperCase(Locale.ROOT);
        if (!id.matches("\\w{1,200}") || id.equals("ALL")) {
            throw new SqlException("QUERY_ID takes up to 200 letters, digits and '_', and cannot be ALL");
        }
        requireFree(id);
        PersistentQuery query = checked(new PersistentQuery(id, catalog.nextNumber(), origin, plan, sink, true));
        return new Change(
                catalog.withQuery(id, query),
                "Started the query " + id,
                Optional.empty(),
                Optional.empty(),
                Optional.of(query),
                Optional.empty());
    }

    private void requireFree(String id) {
        if (catalog.queries().containsKey(id)) {
            throw new SqlException("A query has the id " + id + " already. Terminate it, or choose another name");
        }
    }

    /** A record that comes back to the query that wrote it would circle until the disk is full. */
    private PersistentQuery checked(PersistentQuery query) {
        Set<String> reached = new HashSet<>(Set.of(query.sink().topic()));
        Predicate<PersistentQuery> isReached =
                other -> other.plan().sources().stream().anyMatch(source -> reached.contains(source.topic()));
        int before;
        do {
            before = reached.size();
            catalog.queries(isReached).forEach(other -> reached.add(other.sink().topic()));
        } while (reached.size() > before);
        if (isReached.test(query)) {
            throw new SqlException("The query would read what it writes to the topic "
                    + query.sink().topic() + ", and never end. Write to another topic");
        }
        return query;
    }

    private Change alter(Statement.Alter statement) {
        Source old = withoutQuery(writable(ofKind(statement.name(), statement.isTable())));
        statement.added().forEach(SourceBuilder::requireOwnName);
        if (old.value().bare()) {
            throw new SqlException(
                    "The value of " + old.name() + " is a single bare column, so it cannot have another");
        }
        Source source = SourceBuilder.check(
                old.withColumns(Stream.concat(
                                old.columns().stream(),
                                statement.added().stream().map(ColumnDefinition::value))
                        .toList()),
                context);
        Entry<Source> entry =
                new Entry<>(source, catalog.sources().get(source.name()).origin());
        return new Change(
                catalog.withSource(source.name(), entry),
                "Changed the " + source.kind() + " " + source.name(),
                Optional.of(source),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private Change drop(Statement.Drop statement) {
        Name name = statement.name();
        if (statement.ifExists() && existing(name).isEmpty()) {
            return Change.of(catalog, "There is no stream or table " + name);
        }
        Source source = ofKind(name, statement.isTable());
        List<String> users = ids(query -> query.reads(source) || (query.writes(name) && query.inserts()));
        if (!users.isEmpty()) {
            throw new SqlException("The queries " + users + " use " + name + ". Terminate them first");
        }
        Catalog next = definingQuery(name)
                .map(query -> catalog.withQuery(query.id(), null))
                .orElse(catalog)
                .withSource(name, null);
        if (statement.deleteTopic()) {
            writable(source);
            next.sourcesByName().values().stream()
                    .filter(other -> other.topic().equals(source.topic()))
                    .findFirst()
                    .ifPresent(other -> {
                        throw new SqlException("The " + other.kind() + " " + other.name() + " has the topic "
                                + source.topic() + " too. Drop it first");
                    });
        }
        return new Change(
                next,
                "Dropped the " + source.kind() + " " + name
                        + (statement.deleteTopic() ? ", and deleted the topic " + source.topic() : ""),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                statement.deleteTopic() ? Optional.of(source) : Optional.empty());
    }

    private Change create(Statement.CreateType statement) {
        if (!catalog.types().containsKey(statement.name())) {
            return Change.of(
                    catalog.withType(statement.name(), new Entry<>(statement.type(), origin)),
                    "Created the type " + statement.name());
        }
        return unchanged(statement.ifNotExists(), "The type " + statement.name() + " exists already");
    }

    private Change drop(Statement.DropType statement) {
        if (catalog.types().containsKey(statement.name())) {
            return Change.of(catalog.withType(statement.name(), null), "Dropped the type " + statement.name());
        }
        return unchanged(statement.ifExists(), "There is no type " + statement.name());
    }

    private Change unchanged(boolean expected, String message) {
        if (!expected) {
            throw new SqlException(message);
        }
        return Change.of(catalog, message);
    }

    private Change control(Statement.Control statement) {
        List<PersistentQuery> queries =
                statement.query().map(id -> List.of(catalog.query(id))).orElseGet(() -> catalog.queries(query -> true));
        Catalog next = catalog;
        for (PersistentQuery query : queries) {
            next = next.withQuery(
                    query.id(),
                    switch (statement.action()) {
                        case PAUSE -> query.withPaused(true);
                        case RESUME -> query.withPaused(false);
                        case TERMINATE -> null;
                    });
        }
        String done = switch (statement.action()) {
            case PAUSE -> "Paused ";
            case RESUME -> "Resumed ";
            case TERMINATE -> "Terminated ";
        };
        return Change.of(
                next, done + statement.query().map(id -> "the query " + id).orElse(queries.size() + " queries"));
    }

    private Optional<PersistentQuery> definingQuery(Name name) {
        return catalog.queries(query -> query.writes(name) && !query.inserts()).stream()
                .findFirst();
    }

    private Source ofKind(Name name, boolean isTable) {
        Source source = catalog.source(name);
        if (source.isTable() != isTable) {
            throw new SqlException(name + " is a " + source.kind());
        }
        return source;
    }

    private Source withoutQuery(Source source) {
        definingQuery(source.name()).ifPresent(query -> {
            throw new SqlException("The query " + query.id() + " defines " + source.name()
                    + ". Change it with CREATE OR REPLACE ... AS SELECT");
        });
        return source;
    }

    static Source writable(Source source) {
        if (source.readOnly()) {
            throw new SqlException(
                    source.name() + " was created as a SOURCE, so neither it nor its topic can be changed");
        }
        return source;
    }
}
