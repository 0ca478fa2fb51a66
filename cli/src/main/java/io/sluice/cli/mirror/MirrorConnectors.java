/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.cli.connect.ConnectClient;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.TypingError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** The two connectors of a mirror, through Connect's REST API. One copies the records, and the other the offsets of groups. */
record MirrorConnectors(ConnectClient client, String name) {
    /**
     * Of both connectors together.
     *
     * @param error null unless it has failed
     * @param warnings what the worker has found last, which may be ten seconds old
     * @param isPending whether the word and the error may be those from before a change
     */
    record State(String word, String error, List<String> warnings, boolean isPending) {
        /** The warnings about damaged copies, for which {@code status} knows the repair. */
        List<String> damage() {
            return warnings.stream()
                    .filter(line -> line.contains("sluice mirror status"))
                    .toList();
        }

        boolean isRunning() {
            return word.equals("running");
        }
    }

    /** The state of each mirror. This starts no worker. */
    static SortedMap<String, State> states(ConnectClient client) {
        Map<String, List<JsonNode>> mirrors = new HashMap<>();
        for (JsonNode connector : client.get("/v1/connectors").path("connectors")) {
            if (connector.hasNonNull("mirror")) {
                mirrors.computeIfAbsent(connector.get("mirror").asText(), unused -> new ArrayList<>())
                        .add(connector);
            }
        }
        SortedMap<String, State> states = new TreeMap<>();
        mirrors.forEach((name, connectors) -> states.put(name, state(connectors)));
        return states;
    }

    private static State state(List<JsonNode> connectors) {
        List<String> warnings = connectors.stream()
                .flatMap(connector -> connector.path("warnings").valueStream())
                .map(JsonNode::asText)
                .toList();
        boolean isPending = connectors.stream()
                .anyMatch(connector -> connector.path("pending").asBoolean());
        List<String> states = new ArrayList<>();
        for (JsonNode connector : connectors) {
            if (connector.path("state").asText().equals("FAILED")) {
                return new State("failed", connector.path("error").asText(null), warnings, isPending);
            }
            states.add(connector.path("state").asText());
            connector
                    .path("tasks")
                    .forEach(task -> states.add(task.path("state").asText()));
        }
        String word = states.stream()
                .filter(state -> !state.equals("RUNNING"))
                .findFirst()
                .orElse(connectors.size() < 2 ? "incomplete" : "running");
        return new State(word.toLowerCase(Locale.ROOT), null, warnings, isPending);
    }

    /** Fails if there is no such mirror. */
    State state() {
        SortedMap<String, State> states = states(client);
        if (!states.containsKey(name)) {
            throw unknown(TypingError.hint(name, states.keySet()));
        }
        return states.get(name);
    }

    Mirror mirror() {
        return find().orElseThrow(() -> unknown(""));
    }

    Optional<SourceGroup> sourceGroup() {
        return client.find(records() + "/config")
                .map(config -> config.path(SourceGroup.SETTING).textValue())
                .map(SourceGroup::new);
    }

    Optional<Mirror> find() {
        return client.find(records() + "/config").map(config -> {
            Map<String, String> settings = new HashMap<>();
            config.properties()
                    .forEach(setting ->
                            settings.put(setting.getKey(), setting.getValue().asText()));
            if (!name.equals(settings.get(ConnectorSettings.MIRROR))
                    || !settings.containsKey(ConnectorSettings.MIRROR + ".kind")) {
                throw CommandFailure.failed("the connector " + name + ".records is not from sluice mirror create");
            }
            return ConnectorSettings.mirror(settings);
        });
    }

    /** Whether an earlier {@link #create} has come to its end. */
    boolean isComplete() {
        return client.find(offsets()).isPresent();
    }

    /** Positions that an earlier build has stored do not note transformations. */
    private boolean transforms() {
        return !client.get(records() + "/config").path("transforms").asText().isBlank();
    }

    /** Of the source's partitions from which a record is copied. */
    Map<TopicPartition, StoredPosition> positions() {
        boolean transforms = transforms();
        Map<TopicPartition, StoredPosition> positions = new HashMap<>();
        for (JsonNode position : client.get(records() + "/offsets").path("offsets")) {
            positions.put(partitionOf(position), StoredPosition.of(position.path("offset"), transforms));
        }
        return positions;
    }

    /** Lets these partitions be copied from their beginning. The mirror must be stopped. */
    void forget(Set<TopicPartition> partitions) {
        List<JsonNode> tombstones = new ArrayList<>();
        for (JsonNode position : client.get(records() + "/offsets").path("offsets")) {
            if (partitions.contains(partitionOf(position))) {
                tombstones.add(((ObjectNode) position).putNull("offset"));
            }
        }
        client.call("PATCH", records() + "/offsets", Map.of("offsets", tombstones));
    }

    private static TopicPartition partitionOf(JsonNode position) {
        JsonNode partition = position.path("partition");
        return new TopicPartition(
                partition.path("topic").asText(), partition.path("partition").asInt());
    }

    /** Connect keeps the position of a deleted connector, and a new one of that name would skip records. */
    void create(Map<String, String> ofRecords, Map<String, String> ofOffsets) {
        if (client.find(records()).isPresent()) {
            client.call("DELETE", records(), null);
        }
        client.call(
                "POST",
                ConnectClient.CONNECTORS,
                Map.of("name", name + ".records", "config", ofRecords, "initial_state", "STOPPED"));
        if (!positions().isEmpty()) {
            awaitStop(records());
            client.call("DELETE", records() + "/offsets", null);
        }
        client.call("PUT", offsets() + "/config", ofOffsets);
        client.call("PUT", records() + "/resume", null);
    }

    void update(Map<String, String> ofRecords, Map<String, String> ofOffsets) {
        client.call("PUT", records() + "/config", ofRecords);
        client.call("PUT", offsets() + "/config", ofOffsets);
        resume();
    }

    /**
     * @param hasTopics without topics, it has no tasks
     * @param isNew an older mirror may still show a failure that the update has cured
     */
    void awaitRunning(boolean hasTopics, boolean isNew) {
        State[] last = {null};
        boolean isSettled = client.await(() -> {
            last[0] = states(client).getOrDefault(name, new State("unassigned", null, List.of(), false));
            return last[0].isRunning()
                    ? !last[0].isPending()
                            && (!hasTopics || !status(records()).path("tasks").isEmpty())
                    : isNew && last[0].error() != null;
        });
        if (!isSettled || !last[0].isRunning()) {
            String error = last[0].error();
            throw CommandFailure.failed("the mirror " + name + " exists, but does not run yet"
                    + (error == null ? "; can the nodes reach the source? See logs/connect.log there" : ": " + error));
        }
    }

    /** Returns when no task writes any more. */
    void stop() {
        present().forEach(connector -> client.call("PUT", connector + "/stop", null));
        present().forEach(this::awaitStop);
    }

    void resume() {
        present().forEach(connector -> client.call("PUT", connector + "/resume", null));
    }

    /** The connector that describes the mirror goes last, so that this can be repeated. */
    void delete(Cluster here) {
        Optional<Mirror> mirror = find();
        present().forEach(connector -> client.call("DELETE", connector, null));
        // The copies of a mirror with a prefix are known by its checkpoints.
        mirror.ifPresent(deleted -> here.deleteIfPresent(
                deleted.kind() == Mirror.Kind.PREFIX
                        ? List.of(deleted.offsetSyncsTopic())
                        : List.of(deleted.offsetSyncsTopic(), deleted.checkpointsTopic())));
    }

    private void awaitStop(String connector) {
        boolean isStopped = client.await(() -> {
            JsonNode status = status(connector);
            return status.path("connector").path("state").asText().equals("STOPPED")
                    && status.path("tasks").isEmpty();
        });
        if (!isStopped) {
            throw CommandFailure.failed("the mirror " + name + " has not stopped in time; run the command again");
        }
    }

    /** A new connector has none for a moment. */
    private JsonNode status(String connector) {
        return client.find(connector + "/status").orElse(MissingNode.getInstance());
    }

    private List<String> present() {
        return Stream.of(offsets(), records())
                .filter(connector -> client.find(connector).isPresent())
                .toList();
    }

    private CommandFailure unknown(String hint) {
        return CommandFailure.failed("there is no mirror " + name + hint + "; sluice mirror list shows all");
    }

    private String records() {
        return ConnectClient.connector(name + ".records");
    }

    private String offsets() {
        return ConnectClient.connector(name + ".offsets");
    }
}
