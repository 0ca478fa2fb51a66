/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.ksql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** The objects of {@code /ksql} for the statements about connectors. */
final class ConnectorEntities {
    private ConnectorEntities() {}

    /** Adds the members for one kind of result, and returns their type. */
    static String fill(ObjectNode entity, JsonNode result, ArrayNode rows) {
        JsonNode connector = result.path("connector");
        String name = connector.path("name").asText();
        switch (result.path("kind").asText()) {
            case "connector-created" -> {
                ObjectNode info = named(entity.putObject("info"), connector);
                info.putObject("config").put("name", name).set("connector.class", connector.get("class"));
                info.putArray("tasks");
                return "connector_info";
            }
            case "connector-dropped" -> {
                entity.put("connectorName", name);
                return "drop_connector";
            }
            case "connectors" -> {
                ArrayNode all = entity.putArray("connectors");
                rows.forEach(row ->
                        named(all.addObject(), row).put("state", summary(row)).set("className", row.get("class")));
                return "connector_list";
            }
            case "plugins" -> {
                ArrayNode all = entity.putArray("connectorsPlugins");
                rows.forEach(row -> all.addObject()
                        .put("className", row.path("class").asText())
                        .put("type", row.path("direction").asText())
                        .set("version", row.get("version")));
                // ksqlDB has the first name, and Kafbat UI reads this one.
                entity.set("connectorPlugins", all);
                return "connector_plugins_list";
            }
            case "connector" -> {
                ObjectNode status = named(entity.putObject("status"), connector);
                state(status.putObject("connector"), connector);
                ArrayNode tasks = status.putArray("tasks");
                connector.path("tasks").forEach(task -> state(tasks.addObject().set("id", task.get("id")), task));
                entity.set("connectorClass", connector.get("class"));
                entity.putArray("sources");
                entity.putArray("topics");
                return "connector_description";
            }
            default -> {
                entity.set("message", result.get("message"));
                return "warning_entity";
            }
        }
    }

    private static ObjectNode named(ObjectNode shown, JsonNode connector) {
        return shown.put("name", connector.path("name").asText()).set("type", connector.get("direction"));
    }

    /** Scripts look for this form when they wait for a connector. */
    private static String summary(JsonNode row) {
        String state = row.path("state").asText();
        return state.equals("RUNNING")
                ? state + " (" + row.get("running") + "/" + row.get("tasks") + " tasks RUNNING)"
                : state;
    }

    private static void state(ObjectNode shown, JsonNode part) {
        shown.put("state", part.path("state").asText())
                .put("worker_id", part.path("node").asText(""))
                .set("trace", part.get("error"));
    }
}
