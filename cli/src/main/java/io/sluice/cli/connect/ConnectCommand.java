/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import static io.sluice.cli.command.TopicsCommand.ordered;
import static io.sluice.cli.command.TopicsCommand.plural;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.cli.command.Output;
import io.sluice.cli.command.Table;
import io.sluice.cli.connection.ClusterNodes;
import io.sluice.cli.connection.CommandFailure;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice connect ...}. */
@Command(
        name = "connect",
        description = "Install plugins, and run connectors that copy data from and to other systems.",
        subcommands = {
            InstallCommand.class,
            UninstallCommand.class,
            CreateCommand.class,
            ConfigureCommand.class,
            OffsetsCommand.class,
            RedeliverCommand.class,
            DismissCommand.class,
            DeleteCommand.class
        })
public final class ConnectCommand {
    @Command(description = "List the connectors, with the cause of each failure and refusal.")
    void list(@Mixin ConnectOptions options, @Mixin Output output) throws Exception {
        JsonNode answer = options.client().get(Connector.OVERVIEW);
        answer.path("warnings").forEach(warning -> output.warn(warning.asText()));
        JsonNode connectors = answer.path("connectors");
        Table table = new Table("CONNECTOR", "DIRECTION", "STATE", "TASKS", "RECORDS", "LAG", "RESTARTS", "REFUSED");
        for (JsonNode connector : connectors) {
            JsonNode tasks = connector.path("tasks");
            long running = tasks.findValuesAsText("state").stream()
                    .filter(Connector.RUNNING::equals)
                    .count();
            table.row(
                    cell(connector, "name"),
                    cell(connector, "direction"),
                    cell(connector, "state"),
                    running + " of " + tasks.size(),
                    cell(connector, "records"),
                    cell(connector, "lag"),
                    cell(connector, "restarts"),
                    cell(connector, "refused"));
        }
        output.print(connectors, table, "no connectors yet: sluice connect create NAME");
        connectors
                .valueStream()
                .filter(connector -> connector.hasNonNull("error"))
                .forEach(connector -> output.say(cell(connector, "name") + ": " + cell(connector, "error")));
        connectors.forEach(connector ->
                Findings.of(connector).forEach(line -> output.say(cell(connector, "name") + ": " + line)));
    }

    @Command(description = "List the installed plugins, and the nodes that have them.")
    void plugins(
            @Mixin ConnectOptions options,
            @Mixin Output output,
            @Option(names = "--classes", description = "List the connector classes instead. This starts the worker.")
                    boolean classes)
            throws Exception {
        ConnectClient client = options.client();
        if (classes) {
            JsonNode loaded = client.get(Plugins.CLASSES);
            Table table = new Table("CLASS", "DIRECTION", "VERSION");
            loaded.forEach(one -> table.row(cell(one, "class"), cell(one, "type"), cell(one, "version")));
            output.print(loaded, table, "no connector classes");
            return;
        }
        Plugins plugins = Plugins.of(client, output::warn);
        Table table = new Table("PLUGIN", "NODES", "MISSING ON", "DAMAGED ON");
        List<Map<String, Object>> json = plugins.names().stream()
                .map(name -> ordered(
                        "plugin",
                        name,
                        "nodes",
                        plugins.nodes(name, true),
                        "missingOn",
                        plugins.nodes(name, false),
                        "damagedOn",
                        plugins.damagedOn(name)))
                .toList();
        for (String name : plugins.names()) {
            List<Integer> lacking = plugins.nodes(name, false);
            List<Integer> damaged = plugins.damagedOn(name);
            if (!damaged.isEmpty()) {
                output.warn("the plugin " + name
                        + " is damaged, and the node's log says how; repair it with: sluice connect install");
            }
            table.row(
                    name,
                    ClusterNodes.inWords(plugins.nodes(name, true)),
                    lacking.isEmpty() ? null : ClusterNodes.inWords(lacking),
                    damaged.isEmpty() ? null : ClusterNodes.inWords(damaged));
        }
        output.print(json, table, "no plugins yet: sluice connect install PLUGIN");
    }

    @Command(description = "Show the tasks, errors and settings of a connector.")
    void describe(@Mixin ConnectOptions options, @Mixin Output output, @Parameters(paramLabel = "NAME") String name)
            throws Exception {
        Connector connector = new Connector(options.client(), name);
        JsonNode overview = connector.require();
        Map<String, String> settings = connector.settings();
        if (output.printedJson(overview.<ObjectNode>deepCopy().putPOJO("config", settings))) {
            return;
        }
        output.say(name + "  (" + cell(overview, "direction") + ", " + cell(overview, "state") + ", "
                + plural(overview.path("restarts").asLong(), "automatic restart") + ")");
        settings.forEach(
                (key, value) -> output.say("  " + key + " = " + value.replaceAll("\\$\\{sluice:[^}]*}", "(hidden)")));
        Table table = new Table("TASK", "STATE", "NODE", "RECORDS", "ERROR");
        for (JsonNode task : overview.path("tasks")) {
            table.row(
                    cell(task, "id"),
                    cell(task, "state"),
                    cell(task, "node"),
                    cell(task, "records"),
                    cell(task, "error"));
        }
        if (!table.isEmpty()) {
            table.lines().forEach(line -> output.say("  " + line));
        }
        if (overview.hasNonNull("error")
                && !overview.path("tasks").findValues("error").contains(overview.get("error"))) {
            output.say("  error: " + cell(overview, "error"));
        }
        Findings.of(overview).forEach(line -> output.say("  " + line));
    }

    @Command(description = "Let a connector wait. It keeps its offsets.")
    void pause(@Mixin ConnectOptions options, @Mixin Output output, @Parameters(paramLabel = "NAME") String name)
            throws Exception {
        Connector connector = new Connector(options.client(), name);
        connector.require();
        connector.pause();
        output.say("paused " + name);
        output.printedJson(ordered("name", name, "state", Connector.PAUSED));
    }

    @Command(description = "Let a paused or stopped connector continue.")
    void resume(@Mixin ConnectOptions options, @Mixin Output output, @Parameters(paramLabel = "NAME") String name)
            throws Exception {
        Connector connector = new Connector(options.client(), name);
        connector.require();
        connector.call("PUT", "/resume", null);
        reportRunning(output, "resumed", connector);
    }

    @Command(description = "Start a connector and its tasks again. Failed ones also restart by themselves.")
    void restart(@Mixin ConnectOptions options, @Mixin Output output, @Parameters(paramLabel = "NAME") String name)
            throws Exception {
        Connector connector = new Connector(options.client(), name);
        connector.require();
        String state = Connector.state(connector.status());
        if (List.of(Connector.PAUSED, Connector.STOPPED).contains(state)) {
            throw CommandFailure.failed(name + " is " + state + "; sluice connect resume starts it");
        }
        connector.call("POST", "/restart?includeTasks=true", null);
        reportRunning(output, "restarted", connector);
    }

    private static void reportRunning(Output output, String done, Connector connector) {
        int tasks = connector.awaitRunning("was " + done);
        output.say(done + " " + connector.name() + ": " + plural(tasks, "task") + " running");
        output.printedJson(ordered("name", connector.name(), "state", Connector.RUNNING, "tasks", tasks));
    }

    /** A number, text or null, as {@link Table} takes them. */
    private static Object cell(JsonNode object, String member) {
        JsonNode value = object.path(member);
        return value.isNumber() ? value.numberValue() : value.textValue();
    }
}
