/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.sql.cases.MemoryInput;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.Change;
import io.sluice.sql.definition.Context;
import io.sluice.sql.definition.Definitions;
import io.sluice.sql.definition.Inserts;
import io.sluice.sql.definition.Origin;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.format.Registry;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Purpose;
import io.sluice.sql.plan.QueryPlanner;
import io.sluice.sql.syntax.Bindings;
import io.sluice.sql.syntax.Script;
import io.sluice.sql.syntax.Statement;
import io.sluice.sql.syntax.Syntax;
import io.sluice.sql.topology.Environment;
import io.sluice.sql.topology.Topologies;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.apache.kafka.clients.admin.NewTopic;

/** A catalog without a broker and without running queries. A topic's name ends with its number of partitions. */
public final class Planning {
    private static final Registry EMPTY = new Registry() {
        @Override
        public RegisteredSchema register(String subject, SchemaSource source) {
            throw new AssertionError("planning registers nothing");
        }

        @Override
        public Optional<RegisteredSchema> find(SchemaId id) {
            return Optional.empty();
        }

        @Override
        public Optional<RegisteredSchema> latest(String subject) {
            return Optional.empty();
        }
    };

    private final Limits limits;
    private final Map<String, NewTopic> created = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private Catalog catalog = Catalog.EMPTY;

    public Planning(Limits limits) {
        this.limits = limits;
    }

    private OptionalInt partitions(String topic) {
        if (topic.matches("[a-z]+[1-9]")) {
            return OptionalInt.of(topic.charAt(topic.length() - 1) - '0');
        }
        return created.containsKey(topic) ? OptionalInt.of(created.get(topic).numPartitions()) : OptionalInt.empty();
    }

    Map<String, String> settingsOf(String topic) {
        return created.get(topic).configs();
    }

    public Catalog catalog() {
        return catalog;
    }

    void store(PersistentQuery query) {
        catalog = catalog.withQuery(query.id(), query);
    }

    List<String> warnings() {
        return warnings;
    }

    int partitionsOf(String topic) {
        return partitions(topic).orElseThrow();
    }

    /** Also builds each topology. Returns the plan of the last statement, if it has one. */
    public Optional<Plan> run(String script) {
        Optional<Plan> plan = Optional.empty();
        for (Script.Piece piece : Script.split(script, Limits.DEFAULT)) {
            plan = run(Syntax.statement(piece, new Bindings(Map.of(), Map.of(), catalog.typesByName()), limits));
        }
        return plan;
    }

    /** As earlier releases planned a persistent query. */
    Plan partitioned(String select) {
        Statement statement = Syntax.statement(
                Script.split(select, limits).get(0), new Bindings(Map.of(), Map.of(), Map.of()), limits);
        return new QueryPlanner(
                        ((Statement.Select) statement).query(),
                        Purpose.PARTITIONED,
                        catalog.sourcesByName(),
                        this::partitions,
                        Settings.DEFAULT,
                        limits,
                        warning -> {})
                .plan(OptionalLong.empty(), Optional.empty());
    }

    private Optional<Plan> run(Statement statement) {
        Context context = new Context(
                catalog, Settings.DEFAULT, this::partitions, new Formats(EMPTY, limits), limits, warnings::add);
        if (statement instanceof Statement.Definition definition) {
            Change change = Definitions.apply(definition, context, new Origin("", "", ""));
            change.createTopic().ifPresent(topic -> created.put(topic.name(), topic));
            change.started()
                    .ifPresent(query -> Topologies.persistent(
                            query.plan(),
                            query.sink(),
                            new MemoryInput(),
                            new Environment(context.formats(), limits, null, true, true)));
            catalog = change.catalog();
            return change.started().map(PersistentQuery::plan);
        } else if (statement instanceof Statement.InsertValues insert) {
            new Inserts(insert.target(), context);
        }
        return statement instanceof Statement.Select select
                ? Optional.of(context.plan(select.query()))
                : Optional.empty();
    }
}
