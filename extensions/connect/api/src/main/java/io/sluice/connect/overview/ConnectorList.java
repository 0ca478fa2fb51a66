/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.overview;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.connect.service.StoredConnector;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Joins the {@linkplain NodeReport reports} of all nodes into one entry for each connector. It asks nobody. */
final class ConnectorList {
    private static final String FAILED = "FAILED";
    private static final String UNASSIGNED = "UNASSIGNED";
    private static final Pattern REFUSED = Pattern.compile(
            "^(Topic|Group|Cluster)AuthorizationException|User:ANONYMOUS|the user of this connector has been deleted");

    private record Task(Integer node, String connector, int id) {}

    private final Map<Task, Long> totals = new HashMap<>();
    private final Map<String, Long> restarts = new HashMap<>();
    private final Map<String, Long> ages = new HashMap<>();
    private final Function<String, Optional<Integer>> nodeOfWorker;
    private final boolean showsErrors;
    private final Starts starts;
    private JsonNode statuses = MissingNode.getInstance();

    /** @param reports by node. Every worker knows all statuses, and the first is believed */
    ConnectorList(
            Map<Integer, JsonNode> reports, Function<String, Optional<Integer>> nodeOfWorker, boolean showsErrors) {
        this.nodeOfWorker = nodeOfWorker;
        this.showsErrors = showsErrors;
        this.starts = new Starts(reports, this::node);
        reports.forEach((node, report) -> {
            statuses = statuses.isMissingNode() ? report.path("statuses") : statuses;
            report.path("restarts")
                    .properties()
                    .forEach(count ->
                            restarts.merge(count.getKey(), count.getValue().asLong(), Long::sum));
            report.path("ages")
                    .properties()
                    .forEach(age -> ages.merge(age.getKey(), age.getValue().asLong(), Math::max));
            for (JsonNode total : report.path("totals")) {
                Task task = new Task(
                        node,
                        total.path("connector").asText(),
                        total.path("task").asInt());
                totals.put(task, total.path("records").asLong());
            }
        });
    }

    /** Its member {@code lag} is null. */
    ObjectNode entry(StoredConnector connector) {
        JsonNode status = statuses.path(connector.name());
        ObjectNode entry = JsonNodeFactory.instance
                .objectNode()
                .put("name", connector.name())
                .put("class", connector.config().getOrDefault("connector.class", ""))
                .put("direction", direction(connector, status))
                .put("mirror", connector.config().get("sluice.mirror"))
                .put("state", state(connector, status.path("connector")))
                .put("pending", starts.isPending(connector, status))
                .put("node", node(status.path("connector")))
                .putNull("records")
                .putNull("lag")
                .put("ageMs", ages.get(connector.name()))
                .put("restarts", restarts.getOrDefault(connector.name(), 0L))
                .put("error", error(connector, status.path("connector")));
        ArrayNode tasks = entry.putArray("tasks");
        for (JsonNode task : status.path("tasks")) {
            int id = task.path("id").asInt();
            Long records = totals.get(new Task(node(task), connector.name(), id));
            tasks.addObject()
                    .put("id", id)
                    .put("state", known(task.path("state").asText()))
                    .put("node", node(task))
                    .put("records", records)
                    .put("error", error(connector, task));
            if (records != null) {
                entry.put("records", entry.path("records").asLong() + records);
            }
            if (task.path("state").asText().equals(FAILED)
                    && !entry.path("state").asText().equals(FAILED)) {
                entry.put("state", FAILED).put("error", error(connector, task));
            }
        }
        return entry;
    }

    /** Only a sink must name its topics, which tells the direction while no worker does. */
    private static String direction(StoredConnector connector, JsonNode status) {
        String type = status.path("type").asText("unknown");
        return type.equals("unknown") && connector.readsTopics() ? "sink" : type;
    }

    private static String state(StoredConnector connector, JsonNode own) {
        return known(
                own.isMissingNode()
                        ? connector.targetState()
                        : own.path("state").asText());
    }

    private static String known(String state) {
        return List.of("RUNNING", "PAUSED", "STOPPED", "RESTARTING", FAILED).contains(state) ? state : UNASSIGNED;
    }

    /** An unassigned task still names its last worker. */
    private Integer node(JsonNode state) {
        return known(state.path("state").asText()).equals(UNASSIGNED)
                ? null
                : nodeOfWorker.apply(state.path("worker_id").asText()).orElse(null);
    }

    private String error(StoredConnector connector, JsonNode state) {
        String error = showsErrors ? starts.trace(connector.name(), state) : null;
        String user = connector.config().get("sluice.user");
        if (error == null || user == null || !REFUSED.matcher(error).find()) {
            return error;
        }
        return error.replaceFirst("\\.$", "") + ". In this cluster it acts for " + user
                + ": give that user the rights, set sluice.user, or run the SQL statement REASSIGN OWNED BY '"
                + user.replace("'", "''") + "' TO another user";
    }
}
