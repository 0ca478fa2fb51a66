/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.TypingError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One connector of a cluster. Connect answers a change before it has happened, so the methods here wait for its effect. */
record Connector(ConnectClient client, String name) {
    static final String OVERVIEW = "/v1/connectors";
    static final String RUNNING = "RUNNING";
    static final String PAUSED = "PAUSED";
    static final String STOPPED = "STOPPED";
    private static final String FAILED = "FAILED";

    /** Its entry in the overview, which starts no worker. */
    Optional<JsonNode> find() {
        return client.get(OVERVIEW)
                .path("connectors")
                .valueStream()
                .filter(connector -> connector.path("name").asText().equals(name))
                .findFirst();
    }

    /** The same, for a connector that must exist. */
    JsonNode require() {
        return find().orElseThrow(() -> {
            List<String> names = client.get(OVERVIEW).path("connectors").findValuesAsText("name");
            String hint = TypingError.hint(name, names);
            return CommandFailure.failed("connector " + name + " does not exist"
                    + (hint.isEmpty() ? "; sluice connect list shows all connectors" : hint));
        });
    }

    /** Sorted, and with its secrets encrypted. */
    Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        call("GET", "/config", null)
                .properties()
                .forEach(setting ->
                        settings.put(setting.getKey(), setting.getValue().asText()));
        return settings;
    }

    JsonNode call(String method, String route, Object body) {
        return client.call(method, ConnectClient.connector(name) + route, body);
    }

    JsonNode status() {
        return client.find(ConnectClient.connector(name) + "/status").orElse(MissingNode.getInstance());
    }

    /** The state of the connector itself, whatever its tasks do. */
    static String state(JsonNode status) {
        return status.at("/connector/state").asText();
    }

    void pause() {
        call("PUT", "/pause", null);
        if (!client.await(() -> areAll(status(), PAUSED, FAILED))) {
            throw late("has not paused");
        }
    }

    /** Ends its tasks. Only then can its offsets change. */
    void stop() {
        call("PUT", "/stop", null);
        boolean hasStopped = client.await(() -> {
            JsonNode status = status();
            return state(status).equals(STOPPED) && status.path("tasks").isEmpty();
        });
        if (!hasStopped) {
            throw late("has not stopped");
        }
    }

    /**
     * Returns the number of its tasks when all of them run, and fails with the root cause if one has failed. While
     * a change is pending, the states are those of the old tasks and don't count.
     *
     * @param done what has happened in any case, as in "was created"
     */
    int awaitRunning(String done) {
        JsonNode[] last = new JsonNode[1];
        boolean hasSettled = client.await(() -> {
            last[0] = find().orElse(MissingNode.getInstance());
            return !last[0].path("pending").asBoolean() && (hasFailed(last[0]) || isRunning(last[0]));
        });
        if (!hasSettled) {
            throw late(done + ", but its tasks have not started");
        }
        if (hasFailed(last[0])) {
            String cause = last[0].path("error").asText("the node's log has the cause");
            throw CommandFailure.failed(name + " " + done + ", but has failed and will be retried: " + cause);
        }
        return last[0].path("tasks").size();
    }

    private static boolean hasFailed(JsonNode overview) {
        return overview.path("state").asText().equals(FAILED);
    }

    private static boolean isRunning(JsonNode overview) {
        return overview.path("state").asText().equals(RUNNING)
                && !overview.path("tasks").isEmpty()
                && overview.path("tasks").findValuesAsText("state").stream().allMatch(RUNNING::equals);
    }

    private static boolean areAll(JsonNode status, String... wanted) {
        return states(status).allMatch(List.of(wanted)::contains);
    }

    private static Stream<String> states(JsonNode status) {
        return Stream.concat(
                Stream.of(state(status)),
                status.path("tasks")
                        .valueStream()
                        .map(task -> task.path("state").asText()));
    }

    private CommandFailure late(String what) {
        return CommandFailure.failed(name + " " + what + " within "
                + client.timeout().toSeconds() + " s; sluice connect describe shows its state");
    }
}
