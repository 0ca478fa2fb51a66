/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.ksql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.sql.api.process.SqlProcess;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Turns the results of the process into the objects that {@code /ksql} answers with.
 *
 * @param queries those that the user may see, if a result {@linkplain #needsQueries needs} them
 */
record Entities(JsonNode queries) {
    private static final Set<String> SILENT = Set.of("insert", "setting");
    private static final Pattern COMMAND = Pattern.compile(
            "(\\w+)\\s+(?:OR\\s+REPLACE\\s+)?(?:SOURCE\\s+)?(?:(STREAM|TABLE|TYPE)\\s+|INTO\\s+)?"
                    + "(?:IF\\s+(?:NOT\\s+)?EXISTS\\s+)?(?:[`\"]([^`\"/]{1,249})[`\"]|([\\w@-]{1,249}))",
            Pattern.CASE_INSENSITIVE);

    static boolean needsQueries(JsonNode results) {
        return results.valueStream()
                .anyMatch(result -> result.has("source")
                        || result.has("sources")
                        || kind(result).equals("queries"));
    }

    /** {@code INSERT ... VALUES} and {@code SET} have no object. */
    ArrayNode of(JsonNode results) {
        ArrayNode all = SqlProcess.JSON.createArrayNode();
        for (JsonNode result : results) {
            if (!SILENT.contains(kind(result))) {
                ObjectNode entity = all.addObject();
                // Readers that choose a class by the type want it first.
                entity.put("@type", "").set("statementText", result.get("statement"));
                String type = fill(entity, result);
                entity.put("@type", result.path("extended").asBoolean() ? extend(entity, result, type) : type);
                ArrayNode warnings = entity.putArray("warnings");
                result.path("warnings").forEach(warning -> warnings.addObject().set("message", warning));
            }
        }
        return all;
    }

    /** Adds the members for one kind of result, and returns their type. */
    private String fill(ObjectNode entity, JsonNode result) {
        String kind = kind(result);
        ArrayNode rows = rows(result);
        switch (kind) {
            case "definition" -> {
                entity.put("commandId", commandId(result.path("statement").asText()))
                        .put("commandSequenceNumber", 0);
                entity.putObject("commandStatus")
                        .put("status", "SUCCESS")
                        .put("message", result.path("message").asText())
                        .put("queryId", result.at("/query/id").textValue());
                return "currentStatus";
            }
            case "streams", "tables" -> {
                for (JsonNode row : rows) {
                    ObjectNode source = ((ObjectNode) row).put("type", kind.equals("streams") ? "STREAM" : "TABLE");
                    source.set("isWindowed", source.remove("windowed"));
                }
                entity.set(kind, rows);
                return kind;
            }
            case "topics" -> {
                ArrayNode topics = entity.putArray("topics");
                for (JsonNode row : rows) {
                    ArrayNode replicas = topics.addObject()
                            .put("name", row.path("name").asText())
                            .putArray("replicaInfo");
                    for (int i = 0; i < row.path("partitions").asInt(); i++) {
                        replicas.add(row.path("replicas"));
                    }
                }
                return "kafka_topics";
            }
            case "queries" -> {
                entity.set(kind, queries(query -> true));
                return kind;
            }
            case "source" -> {
                entity.set(
                        "sourceDescription",
                        source(result.path("source"), result.path("extended").asBoolean()));
                return "sourceDescription";
            }
            case "plan" -> {
                ObjectNode query = description(result.path("query"), result.path("output"));
                query.set(
                        "statementText", result.has("query") ? result.at("/query/statement") : result.get("statement"));
                query.put("executionPlan", String.join("\n", rows.findValuesAsText("step")));
                entity.set("queryDescription", query);
                return "queryDescription";
            }
            default -> {
                return fillPlain(entity, result, rows);
            }
        }
    }

    /** Adds what {@code EXTENDED} asks for, and returns the new type. */
    private String extend(ObjectNode entity, JsonNode result, String type) {
        return switch (kind(result)) {
            case "streams", "tables" -> {
                ArrayNode all = entity.putArray("sourceDescriptions");
                result.path("sources").forEach(source -> all.add(source(source, true)));
                yield "source_descriptions";
            }
            case "queries" -> {
                ArrayNode all = entity.putArray("queryDescriptions");
                queries.forEach(query -> all.add(description(
                        query, result.path("outputs").path(query.path("id").asText()))));
                yield "query_descriptions";
            }
            case "topics" -> "kafka_topics_extended";
            default -> type;
        };
    }

    private static String fillPlain(ObjectNode entity, JsonNode result, ArrayNode rows) {
        switch (kind(result)) {
            case "functions" -> {
                ArrayNode functions = entity.putArray("functions");
                rows.forEach(row -> functions
                        .addObject()
                        .put("name", row.path("name").asText())
                        .put("type", upper(row.path("kind"))));
                return "function_names";
            }
            case "function" -> {
                rows.forEach(row -> ((ObjectNode) row)
                        .setAll(Signatures.parts(row.path("signature").asText())));
                List.of("author", "version", "path").forEach(unknown -> entity.put(unknown, ""));
                entity.put("name", result.at("/function/name").asText())
                        .put("type", upper(result.at("/function/kind")))
                        .put("description", rows.at("/0/description").asText())
                        .set("functions", rows);
                return "describe_function";
            }
            case "assertion" -> {
                entity.put("message", result.path("message").asText()).set("rows", rows);
                entity.setAll((ObjectNode) result.get("asserted"));
                return entity.has("topicName") ? "assert_topic" : "assert_schema";
            }
            case "types" -> {
                ObjectNode types = entity.putObject("types");
                rows.forEach(row -> types.set(
                        row.path("name").asText(),
                        ColumnType.of(row.path("type").asText()).schema()));
                return "type_list";
            }
            case "properties", "variables" -> entity.set(kind(result), rows);
            case "connector-created",
                    "connector-dropped",
                    "connector-unchanged",
                    "connectors",
                    "connector",
                    "plugins" -> {
                return ConnectorEntities.fill(entity, result, rows);
            }
            default -> entity.put("message", result.path("message").textValue()).set("rows", rows);
        }
        return kind(result);
    }

    private ObjectNode source(JsonNode source, boolean extended) {
        String name = source.path("name").asText();
        ObjectNode shown = SqlProcess.JSON.createObjectNode();
        List.of("name", "topic", "keyFormat", "valueFormat", "statement")
                .forEach(same -> shown.set(same, source.get(same)));
        shown.put("type", upper(source.path("kind")))
                .put("windowType", upper(source.path("window")))
                .put("timestamp", source.path("timestamp").asText())
                .put("partitions", source.path("partitions").asInt())
                .put("replication", source.path("replicas").asInt())
                .put("extended", extended)
                .put("statistics", "")
                .put("errorStats", "");
        shown.set("fields", fields(source.path("columns")));
        ArrayNode readers = queries(query ->
                query.path("sources").valueStream().anyMatch(one -> one.asText().equals(name)));
        shown.set("readQueries", readers);
        shown.set("writeQueries", queries(query -> query.path("sink").asText().equals(name)));
        ArrayNode dependants = shown.putArray("sourceConstraints");
        readers.forEach(reader -> dependants.add(reader.at("/sinks/0")));
        return shown;
    }

    private static ArrayNode fields(JsonNode columns) {
        ArrayNode fields = SqlProcess.JSON.createArrayNode();
        for (JsonNode column : columns) {
            ObjectNode field =
                    fields.addObject().put("name", column.path("name").asText());
            field.set("schema", ColumnType.of(column.path("type").asText()).schema());
            if (column.path("key").asBoolean()) {
                field.put("type", "KEY");
            }
        }
        return fields;
    }

    private static ObjectNode description(JsonNode query, JsonNode columns) {
        ObjectNode shown = query(query)
                .put("statementText", query.path("statement").asText())
                .put(
                        "executionPlan",
                        query.path("plan").valueStream().map(JsonNode::asText).collect(Collectors.joining("\n")))
                .put("topology", "");
        ArrayNode errors = shown.putArray("queryErrors");
        if (query.has("reason")) {
            errors.addObject().put("type", "UNKNOWN").set("errorMessage", query.get("reason"));
        }
        return shown.set("fields", fields(columns));
    }

    private ArrayNode queries(Predicate<JsonNode> which) {
        return SqlProcess.JSON
                .createArrayNode()
                .addAll(queries.valueStream().filter(which).map(Entities::query).toList());
    }

    /** @param query is missing if a statement is only explained */
    private static ObjectNode query(JsonNode query) {
        ObjectNode shown = SqlProcess.JSON.createObjectNode();
        if (!query.isMissingNode()) {
            String state = switch (query.path("state").asText()) {
                case "running", "starting" -> "RUNNING";
                case "paused" -> "PAUSED";
                default -> "ERROR";
            };
            shown.put("id", query.path("id").asText())
                    .put("queryType", "PERSISTENT")
                    .put("state", state)
                    .put("queryString", query.path("statement").asText());
            shown.putObject("statusCount").put(state, 1);
            shown.set("sources", query.get("sources"));
            shown.putArray("sinks").add(query.get("sink"));
            shown.putArray("sinkKafkaTopics").add(query.get("sinkTopic"));
        }
        return shown;
    }

    /** As in {@code stream/ORDERS/create}. */
    static String commandId(String statement) {
        Matcher words = COMMAND.matcher(statement.strip());
        if (!words.lookingAt()) {
            return "statement/UNKNOWN/execute";
        }
        String verb = words.group(1).toLowerCase(Locale.ROOT);
        String name = words.group(3) != null ? words.group(3) : words.group(4).toUpperCase(Locale.ROOT);
        return words.group(2) == null
                ? verb + "/" + name + "/execute"
                : words.group(2).toLowerCase(Locale.ROOT) + "/" + name + "/" + verb;
    }

    /** The rows of a result as objects. */
    private static ArrayNode rows(JsonNode result) {
        ArrayNode rows = SqlProcess.JSON.createArrayNode();
        for (JsonNode values : result.path("rows")) {
            ObjectNode row = rows.addObject();
            for (int i = 0; i < values.size(); i++) {
                row.set(result.path("columns").path(i).path("name").asText(), values.get(i));
            }
        }
        return rows;
    }

    private static String kind(JsonNode result) {
        return result.path("kind").asText();
    }

    private static String upper(JsonNode text) {
        return text.isTextual() ? text.asText().toUpperCase(Locale.ROOT) : null;
    }
}
