/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.clients.Command;
import io.sluice.system.connect.ConnectNode;
import io.sluice.system.connect.LoadedCli;
import io.sluice.testing.Patience;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Does what a user does: it creates connectors, reads what they say, and runs what their errors ask for. */
final class Operator implements AutoCloseable {
    private static final String CONNECTORS = "/connect/connectors";
    private static final String RUN = "run: ";
    private static final Pattern COMMAND = Pattern.compile("sluice (schemas configure \\S+ --compatibility NONE)");

    private final ConnectNode node;
    private final Server server;

    /** This has the place of each connector that exists. */
    private final Map<String, String> places = new HashMap<>();

    private final Map<String, Set<String>> lines = new HashMap<>();
    private final Map<String, String> stops = new HashMap<>();
    private int statements;

    record Creation(String connector, String place, List<String> arguments) {}

    Operator(ConnectNode node, Server server) {
        this.node = node;
        this.server = server;
    }

    /** Returns the output of the commands that were refused. */
    List<String> create(List<Creation> creations) {
        var refusals = new ArrayList<String>();
        for (Creation creation : creations) {
            Command command = ConnectNode.command("connect", "create", "--bootstrap", node.bootstrap())
                    .with("--timeout", Long.toString(Patience.WITHIN.toSeconds()), creation.connector())
                    .with(creation.arguments().toArray(String[]::new));
            Command.Result result = LoadedCli.tryRun(command);
            if (result.exitCode() == 0 || result.errors().contains("was created, but has failed")) {
                places.put(creation.connector(), creation.place());
                result.errors().lines().forEach(lines(creation.connector())::add);
            } else {
                result.errors().lines().forEach(refusals::add);
            }
        }
        return refusals;
    }

    /** The list computes the lag of all partitions, so it is read only if something has failed. */
    void attendToFailures() {
        ConnectNode.Response response = node.get(CONNECTORS + "?expand=status");
        if (response.status() != 200 || !response.body().contains("\"FAILED\"")) {
            return;
        }
        for (JsonNode entry : list()) {
            String connector = entry.path("name").asText();
            String error = entry.path("error").asText("");
            List<String> traces = response.json().path(connector).findValuesAsText("trace");
            if (error.isEmpty() || traces.isEmpty() || !lines(connector).add(error)) {
                continue;
            }
            if (obey(connector, error)) {
                statements++;
                // The node would do this too, but only after its delay.
                node.send("POST", CONNECTORS + "/" + connector + "/tasks/0/restart", null);
            } else {
                stops.put(
                        connector,
                        traces.get(0).replaceAll("\n\t.*", "").strip().replace('\n', ' '));
            }
        }
    }

    void readWarnings() {
        for (JsonNode entry : list()) {
            entry.path("warnings")
                    .forEach(line -> lines(entry.path("name").asText()).add(line.asText()));
        }
    }

    /** Everything that a connector has said so far. */
    Set<String> lines(String connector) {
        return lines.computeIfAbsent(connector, first -> new LinkedHashSet<>());
    }

    /** The causes of a failure that names no statement. */
    Optional<String> stop(String connector) {
        return Optional.ofNullable(stops.get(connector));
    }

    int statements() {
        return statements;
    }

    List<JsonNode> list() {
        return node.get("/v1/connectors")
                .ok()
                .path("connectors")
                .valueStream()
                .filter(entry -> places.containsKey(entry.path("name").asText()))
                .toList();
    }

    @Override
    public void close() {
        for (String connector : places.keySet()) {
            await().until(
                            () -> node.send("DELETE", CONNECTORS + "/" + connector, null)
                                    .status(),
                            List.of(204, 404)::contains);
        }
    }

    /** Returns false if the error names nothing to run. */
    private boolean obey(String connector, String error) {
        Matcher command = COMMAND.matcher(error);
        if (command.find()) {
            LoadedCli.run(ConnectNode.command(command.group(1).split(" ", -1)).with("--bootstrap", node.bootstrap()));
            return true;
        } else if (error.contains(RUN)) {
            server.sql(places.get(connector), error.substring(error.lastIndexOf(RUN) + RUN.length()));
            return true;
        }
        return node.acceptDifference(connector, error);
    }
}
