/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.overview;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.sluice.connect.service.StoredConnector;
import io.sluice.connect.service.StoredConnector.Changes;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Compares the last start of each connector and task, as its worker reports it, with the changes that were stored. */
final class Starts {
    private static final int CONNECTOR = -1;

    private record Job(Integer node, String connector, int task) {}

    private final Map<Job, JsonNode> starts = new HashMap<>();
    private final Function<JsonNode, Integer> nodeOfState;

    Starts(Map<Integer, JsonNode> reports, Function<JsonNode, Integer> nodeOfState) {
        this.nodeOfState = nodeOfState;
        reports.forEach((node, report) -> {
            for (JsonNode start : report.path("starts")) {
                starts.put(
                        new Job(
                                node,
                                start.path("connector").asText(),
                                start.path("task").asInt()),
                        start);
            }
        });
    }

    /** Whether the status may still be that from before the last change or restart. */
    boolean isPending(StoredConnector connector, JsonNode status) {
        return connector.targetState().equals("STARTED") && !hasStarted(connector.name(), connector.changes(), status);
    }

    /** The status takes a moment to reach other workers, and may have the trace of the failure before. */
    String trace(String connector, JsonNode state) {
        return hasFailed(state)
                ? start(connector, state)
                        .path("trace")
                        .asText(state.path("trace").textValue())
                : state.path("trace").textValue();
    }

    private boolean hasStarted(String connector, Changes changes, JsonNode status) {
        JsonNode own = status.path("connector");
        if (!follows(connector, own, Math.max(changes.settings(), changes.restart()))) {
            return false;
        } else if (hasFailed(own)) {
            return true;
        }
        JsonNode start = start(connector, own);
        boolean awaitsTasks = start.path("changesTasks").asBoolean()
                && changes.tasks() < start.path("offset").asLong();
        long lastChange = Math.max(changes.tasks(), changes.restart());
        JsonNode tasks = status.path("tasks");
        return !awaitsTasks
                && tasks.size() == changes.taskCount()
                && tasks.valueStream().allMatch(task -> follows(connector, task, lastChange));
    }

    /** Whether it has started after the record at this offset, and its state shows how that ended. */
    private boolean follows(String connector, JsonNode state, long offset) {
        JsonNode start = start(connector, state);
        return start.path("offset").asLong(Changes.NONE) > offset && start.hasNonNull("trace") == hasFailed(state);
    }

    private JsonNode start(String connector, JsonNode state) {
        Job job = new Job(nodeOfState.apply(state), connector, state.path("id").asInt(CONNECTOR));
        return starts.getOrDefault(job, MissingNode.getInstance());
    }

    private static boolean hasFailed(JsonNode state) {
        return state.path("state").asText().equals("FAILED");
    }
}
