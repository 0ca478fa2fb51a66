/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static io.sluice.cli.command.TopicsCommand.ordered;

import io.sluice.cli.command.Confirmation;
import io.sluice.cli.command.Output;
import io.sluice.cli.command.Table;
import io.sluice.cli.connect.ConnectClient;
import io.sluice.cli.connect.ConnectOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code sluice mirror ...}. */
@Command(
        name = "mirror",
        description = "Copy topics and groups from another cluster: to move from Kafka, or between data centres.",
        subcommands = {CreateCommand.class, StatusCommand.class, FinishCommand.class})
public final class MirrorCommand {
    @Command(description = "List the mirrors that this cluster receives.")
    void list(@Mixin ConnectOptions options, @Mixin Output output) throws Exception {
        ConnectClient client = options.client();
        List<Map<String, Object>> json = new ArrayList<>();
        Table table = new Table("MIRROR", "FROM", "KIND", "STATE", "ERROR");
        MirrorConnectors.states(client).forEach((name, state) -> {
            Optional<Mirror> mirror = new MirrorConnectors(client, name).find();
            boolean isDamaged = !state.damage().isEmpty();
            Map<String, Object> fields = ordered(
                    "name",
                    name,
                    "from",
                    mirror.map(Mirror::from).orElse(null),
                    "kind",
                    mirror.map(found -> found.kind().word()).orElse(null),
                    "state",
                    isDamaged && state.isRunning() ? "damaged" : state.word(),
                    "error",
                    state.error() == null && !state.warnings().isEmpty()
                            ? state.warnings().getFirst()
                            : state.error());
            json.add(fields);
            table.row(fields.values().toArray());
            fields.put("damage", state.damage());
        });
        output.print(json, table, "no mirrors");
    }

    @Command(description = "Give a mirror up. What it has copied stays.")
    void delete(
            @Mixin ConnectOptions options,
            @Mixin Output output,
            @Mixin Confirmation confirmation,
            @Parameters(paramLabel = "NAME") String name)
            throws Exception {
        MirrorConnectors connectors = new MirrorConnectors(options.client(), name);
        String state = connectors.state().word();
        confirmation.ask("delete the " + state + " mirror " + name + ", which cannot be continued later");
        List<String> notes =
                connectors.sourceGroup().map(SourceGroup::reminder).stream().toList();
        try (Cluster here = Cluster.here(options.connection())) {
            connectors.delete(here);
        }
        if (!output.printedJson(ordered("deleted", name, "notes", notes))) {
            notes.forEach(output::say);
            output.say("deleted the mirror " + name + "; its topics stay");
        }
    }
}
