/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Json;
import io.sluice.sql.Name;
import io.sluice.sql.Settings;
import io.sluice.sql.Spelling;
import io.sluice.sql.SqlException;
import io.sluice.sql.aggregate.Aggregates;
import io.sluice.sql.broker.Caller;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Names;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.Context;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.function.Documentation;
import io.sluice.sql.function.Functions;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Statement.Show;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The results of {@code SHOW}, {@code DESCRIBE} and {@code EXPLAIN}, as tables. */
record Listings(
        Descriptions descriptions,
        Context context,
        Caller caller,
        Map<String, String> variables,
        Connectors connectors) {
    private static final Map<String, SqlType> NOT_TEXT = Map.ofEntries(
            Map.entry("partitions", SqlType.INTEGER),
            Map.entry("replicas", SqlType.INTEGER),
            Map.entry("node", SqlType.INTEGER),
            Map.entry("records", SqlType.BIGINT),
            Map.entry("tasks", SqlType.INTEGER),
            Map.entry("running", SqlType.INTEGER),
            Map.entry("lag", SqlType.BIGINT),
            Map.entry("errors", SqlType.BIGINT),
            Map.entry("overflows", SqlType.BIGINT),
            Map.entry("warnings", SqlType.BIGINT),
            Map.entry("dropped", SqlType.BIGINT),
            Map.entry("droppedBy", SqlType.map(SqlType.STRING, SqlType.BIGINT)),
            Map.entry("windowed", SqlType.BOOLEAN));

    ObjectNode show(Show show) {
        String kind = Explanation.lower(show.subject());
        return switch (show.subject()) {
            case STREAMS, TABLES ->
                members(
                        kind,
                        descriptions.sources().stream()
                                .filter(source -> kind.equals(source.get("kind").asText() + "s"))
                                .map(source -> source.put("windowed", source.has("window"))),
                        "name topic keyFormat valueFormat windowed" + (show.extended() ? " owner statement" : ""));
            case QUERIES ->
                members(
                        kind,
                        descriptions.queries().stream(),
                        "id state sink owner lag errors overflows reason statement warnings dropped droppedBy advice");
            case TOPICS -> table(kind, "name partitions replicas", topics(show.all()));
            case TYPES ->
                table(
                        kind,
                        "name type",
                        context.catalog().typesByName().entrySet().stream()
                                .sorted(Comparator.comparing(
                                        type -> type.getKey().text()))
                                .map(type -> List.of(
                                        type.getKey().text(), type.getValue().toString())));
            case FUNCTIONS ->
                table(
                        kind,
                        "name kind description",
                        functions()
                                .sorted(Comparator.comparing(Documentation::name))
                                .map(function ->
                                        List.of(function.name(), kindOf(function.name()), function.description())));
            case PROPERTIES ->
                table(
                        kind,
                        "name value",
                        Arrays.stream(Settings.Setting.values())
                                .map(setting -> Arrays.asList(
                                        setting.key(),
                                        context.settings().get(setting).orElse(null))));
            case VARIABLES ->
                table(
                        kind,
                        "name value",
                        variables.entrySet().stream().map(one -> List.of(one.getKey(), one.getValue())));
            case CONNECTORS -> connectors.list(show.side());
            case PLUGINS -> connectors.plugins();
        };
    }

    private Stream<List<?>> topics(boolean all) {
        List<String> names = caller.client().topics().stream()
                .filter(name ->
                        all || !(name.startsWith("__") || name.startsWith(Names.PREFIX) || name.equals("_schemas")))
                .sorted()
                .toList();
        Map<String, KafkaFuture<TopicDescription>> described =
                caller.client().admin().describeTopics(names).topicNameValues();
        return names.stream().flatMap(name -> {
            try {
                TopicDescription topic = Client.await(described.get(name));
                return Stream.of(List.of(name, topic.partitions().size(), Client.replicas(topic)));
            } catch (UnknownTopicOrPartitionException deleted) {
                return Stream.empty();
            }
        });
    }

    ObjectNode source(Name name) {
        Catalog.Entry<Source> entry = descriptions.visible().source(name);
        Stream<List<?>> columns = entry.value().columns().stream()
                .map(column -> List.of(
                        column.field().name().text(),
                        column.field().type().toString(),
                        Explanation.lower(column.role())));
        return table("source", "name type role", columns).set("source", descriptions.source(entry));
    }

    static ObjectNode function(String name) {
        Documentation found = functions()
                .filter(function -> function.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new SqlException("There is no function " + name + "."
                        + Spelling.hint(
                                name, functions().map(Documentation::name).toList())));
        return table(
                "function",
                "signature description",
                found.signatures().stream().map(form -> List.of(form, found.description())));
    }

    ObjectNode query(String id) {
        PersistentQuery query = descriptions.visible().query(id);
        return plan(query.plan()).set("query", descriptions.query(query));
    }

    static ObjectNode plan(Plan plan) {
        return table("plan", "step", Explanation.lines(plan).stream().map(List::of));
    }

    private static Stream<Documentation> functions() {
        return Stream.concat(Functions.all().stream(), Aggregates.all().stream());
    }

    static String kindOf(String function) {
        return Aggregates.exists(function) ? "aggregate" : Functions.isTable(function) ? "table" : "scalar";
    }

    private static ObjectNode members(String kind, Stream<ObjectNode> objects, String columns) {
        return table(
                kind,
                columns,
                objects.map(object -> words(columns).map(object::get).toList()));
    }

    static ObjectNode table(String kind, String columns, Stream<List<?>> rows) {
        ObjectNode result = Json.MAPPER.createObjectNode().put("kind", kind);
        List<Field> fields = words(columns)
                .map(name -> Field.of(name, NOT_TEXT.getOrDefault(name, SqlType.STRING)))
                .toList();
        result.set("columns", Dialect.columns(fields, i -> false));
        return result.set("rows", Json.MAPPER.valueToTree(rows.toList()));
    }

    private static Stream<String> words(String text) {
        return Arrays.stream(text.split(" ", -1));
    }
}
