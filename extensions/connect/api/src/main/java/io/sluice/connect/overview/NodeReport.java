/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.overview;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/**
 * What one node knows about connectors. A node whose worker does not answer leaves out most members.
 *
 * <pre>
 *   {"restarts": {CONNECTOR: 2},
 *    "totals": [{"connector": CONNECTOR, "task": 0, "records": 1200}],
 *    "ages": {CONNECTOR of a mirror: milliseconds},
 *    "health": [slots, warnings and dropped records, as ConnectorHealth has them],
 *    "statuses": {CONNECTOR: Connect's status, with only the root cause in each trace},
 *    "starts": [how the last start of each connector and task on its worker has ended, likewise],
 *    "warning": why the worker could not be asked}
 * </pre>
 */
final class NodeReport {
    private NodeReport() {}

    /** For a node without a worker that answers. */
    static ObjectNode of(Map<String, Long> restarts) {
        ObjectNode report = JsonNodeFactory.instance.objectNode();
        restarts.forEach(report.putObject("restarts")::put);
        return report;
    }

    /** @param expanded the answer to {@code /connectors?expand=status} */
    static ObjectNode of(Map<String, Long> restarts, JsonNode expanded, JsonNode totals, Map<String, Long> ages) {
        ObjectNode report = of(restarts);
        ages.forEach(report.putObject("ages")::put);
        report.set("totals", totals instanceof ArrayNode ? totals : report.arrayNode());
        ObjectNode statuses = report.putObject("statuses");
        expanded.properties().forEach(connector -> {
            JsonNode status = connector.getValue().path("status");
            shorten(status.path("connector"));
            status.path("tasks").forEach(NodeReport::shorten);
            statuses.set(connector.getKey(), status);
        });
        return report;
    }

    /** @param starts the answer to {@code /sluice/starts} */
    static ObjectNode withStarts(ObjectNode report, JsonNode starts) {
        starts.forEach(NodeReport::shorten);
        return report.set("starts", starts);
    }

    private static void shorten(JsonNode state) {
        if (state instanceof ObjectNode object && object.hasNonNull("trace")) {
            object.put("trace", RootCause.of(object.get("trace").asText()));
        }
    }
}
