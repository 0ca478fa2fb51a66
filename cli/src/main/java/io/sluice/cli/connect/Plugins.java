/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.cli.connection.ClusterNodes;
import io.sluice.cli.connection.CommandFailure;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Which node has which plugin. Any node can get any task, so a connector needs its plugin on all of them.
 *
 * @param answer of {@code GET /v1/connector-plugins}
 */
record Plugins(JsonNode answer) {
    /** The connectors that the worker of one node has loaded. */
    static final String CLASSES = "/connect/connector-plugins";

    static Plugins of(ConnectClient client, Consumer<String> warnings) {
        JsonNode answer = client.get("/v1/connector-plugins");
        answer.path("warnings").forEach(warning -> warnings.accept(warning.asText()));
        return new Plugins(answer);
    }

    SortedSet<String> names() {
        SortedSet<String> names = new TreeSet<>();
        answer.path("nodes").forEach(node -> node.path("plugins").forEach(name -> names.add(name.asText())));
        return names;
    }

    /** The nodes that have the plugin, or those that lack it. */
    List<Integer> nodes(String plugin, boolean have) {
        return answer.path("nodes")
                .valueStream()
                .filter(node -> have
                        == node.path("plugins")
                                .valueStream()
                                .anyMatch(name -> name.asText().equals(plugin)))
                .map(node -> node.path("node").asInt())
                .toList();
    }

    /** The nodes whose worker has left the plugin out. */
    List<Integer> damagedOn(String plugin) {
        return answer.path("nodes")
                .valueStream()
                .filter(node ->
                        node.path("damaged").valueStream().map(JsonNode::asText).anyMatch(plugin::equals))
                .map(node -> node.path("node").asInt())
                .toList();
    }

    /** Fails if the plugin of a connector class is known to be missing somewhere. This needs no worker. */
    void requireInstalled(String type) {
        // A plugin that was installed from a file has another name, and then only the worker can tell.
        plugin(type)
                .filter(plugin -> names().isEmpty() || names().contains(plugin))
                .filter(plugin -> !nodes(plugin, false).isEmpty())
                .ifPresent(plugin -> {
                    throw missing(plugin);
                });
    }

    /** Fails if a worker lacks a known connector. For any other class, the validation names the remedy. */
    void requireLoaded(String type, JsonNode classes, Consumer<String> warnings) {
        Optional<String> plugin = plugin(type);
        boolean isInstalled = plugin.filter(names()::contains).isPresent();
        String own = KnownConnector.of(type).map(known -> known.className).orElse(type);
        if (classes.valueStream()
                .map(loaded -> loaded.path("class").asText())
                .anyMatch(loaded -> loaded.equals(own) || KnownConnector.isNameOf(type, loaded))) {
            names().stream()
                    .filter(name -> !isInstalled && !nodes(name, false).isEmpty())
                    .forEach(name -> warnings.accept("the plugin " + name + " is missing on " + lacking(name)
                            + "; tasks that need it fail there"));
        } else if (isInstalled) {
            throw CommandFailure.failed("the plugin " + plugin.get() + " is damaged, and the node's log says how;"
                    + " repair it with: sluice connect install " + plugin.get());
        } else if (plugin.isPresent()) {
            throw missing(plugin.get());
        }
    }

    private static Optional<String> plugin(String type) {
        return KnownConnector.of(type).map(known -> known.plugin);
    }

    private CommandFailure missing(String plugin) {
        return CommandFailure.failed("the plugin " + plugin + " is missing on " + lacking(plugin)
                + "; run there: sluice connect install " + plugin);
    }

    private String lacking(String plugin) {
        List<Integer> nodes = nodes(plugin, false);
        return (nodes.size() == 1 ? "node " : "nodes ") + ClusterNodes.inWords(nodes);
    }
}
