/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import static io.sluice.cli.command.TopicsCommand.ordered;
import static io.sluice.cli.command.TopicsCommand.plural;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.cli.command.Output;
import io.sluice.cli.connection.CommandFailure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice connect configure}. */
@Command(name = "configure", description = "Change settings of a connector, and wait until its tasks run again.")
final class ConfigureCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "NAME")
    private String name;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "KEY=VALUE", description = "Settings to change.")
    private Map<String, String> set = new LinkedHashMap<>();

    @Option(
            names = "--default",
            paramLabel = "KEY",
            description = "Reset this setting to the plugin's default. Can be repeated.")
    private List<String> unset = List.of();

    @Option(
            names = "--secret",
            paramLabel = "KEY",
            description = "Take the value of this setting from $" + Secret.VARIABLE + ", a prompt, or standard input.")
    private String secret;

    @Option(
            names = "--add-tables",
            paramLabel = "NAME,...",
            description = "Check these tables of PostgreSQL or MySQL, take their snapshot, and follow their changes.")
    private List<String> tables = List.of();

    @Mixin
    private ConnectOptions options;

    @Mixin
    private Output output;

    @Override
    public Integer call() throws Exception {
        Map<String, String> changes = new LinkedHashMap<>(set);
        unset.forEach(key -> changes.put(key, null));
        tables = CreateCommand.split("--add-tables", tables);
        if (changes.isEmpty() && secret == null && tables.isEmpty()) {
            throw CommandFailure.usage(
                    "nothing to change: give KEY=VALUE, --add-tables NAME, --default KEY or --secret KEY");
        } else if (changes.containsKey("name") || unset.contains(KnownConnector.CLASS)) {
            throw CommandFailure.usage("a connector keeps its name, and needs its connector.class");
        }
        Connector connector = new Connector(options.client(), name);
        connector.require();
        Map<String, String> settings = connector.settings();
        settings.putAll(changes);
        if (secret != null) {
            changes.putAll(Secret.ofSetting(secret, settings));
        }
        settings.putAll(changes);
        settings.values().removeIf(Objects::isNull);
        if (!tables.isEmpty()) {
            AddedTables added = AddedTables.of(settings, tables);
            changes.putAll(added.changes());
            settings.putAll(added.changes());
            settings.put(Validation.TABLES, String.join(",", added.names()));
        }
        if (!Validation.of(connector.client(), settings).report(output)) {
            return CommandFailure.FAILED;
        }
        String state = Connector.state(connector.status());
        JsonNode changed = connector.call("PATCH", "/config", changes);
        if (state.equals(Connector.PAUSED) || state.equals(Connector.STOPPED)) {
            output.say("changed " + name + "; sluice connect resume starts it");
        } else {
            if (changes.isEmpty()) {
                // The settings select the tables already, and a task publishes them when it starts.
                connector.call("POST", "/restart?includeTasks=true", null);
            }
            output.say("changed " + name + ": " + plural(connector.awaitRunning("was changed"), "task") + " running");
        }
        output.printedJson(ordered("name", name, "config", changed.path("config")));
        return 0;
    }
}
