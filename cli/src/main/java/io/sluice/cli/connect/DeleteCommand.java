/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import static io.sluice.cli.command.TopicsCommand.ordered;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.cli.command.Confirmation;
import io.sluice.cli.command.Output;
import io.sluice.cli.connection.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code sluice connect delete}. Connect keeps the offsets of a deleted connector, and a new one of the same name would then skip its snapshot. So this
 * deletes them too.
 */
@Command(name = "delete", description = "Delete a connector and its offsets. Its topics remain.")
final class DeleteCommand implements Callable<Integer> {
    @Parameters(paramLabel = "NAME")
    private String name;

    @Option(names = "--keep-offsets", description = "Let a new connector of this name continue where this one ends.")
    private boolean keepOffsets;

    @Option(names = "--if-exists", description = "Do not fail if the connector does not exist.")
    private boolean ifExists;

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ConnectOptions options;

    @Mixin
    private Output output;

    @Override
    public Integer call() throws Exception {
        Connector connector = new Connector(options.client(), name);
        if (ifExists && connector.find().isEmpty()) {
            output.say(name + " does not exist");
            output.printedJson(ordered("name", name, "deleted", false));
            return 0;
        }
        JsonNode overview = connector.require();
        JsonNode mirror = overview.path("mirror");
        if (mirror.isTextual()) {
            throw CommandFailure.failed(
                    name + " is a part of the mirror " + mirror.asText() + "; see sluice mirror --help");
        }
        List<String> statements = statements(connector.settings());
        confirmation.ask("delete the connector " + name + (keepOffsets ? "" : " and its offsets"));
        boolean offsetsDeleted = stop(connector);
        connector.call("DELETE", "", null);
        output.printedJson(ordered("name", name, "deleted", true, "offsetsDeleted", offsetsDeleted, "sql", statements));
        output.say("deleted " + name);
        if (offsetsDeleted) {
            Findings.warnOfOldRefusals(overview, output);
        }
        if (!statements.isEmpty()) {
            output.say("PostgreSQL keeps its log for the slot until the disk is full. "
                    + (keepOffsets ? "Unless a new connector continues, run" : "Run") + " in the database:");
            statements.forEach(statement -> output.say("  " + statement));
        }
        return 0;
    }

    /** Frees its slot, and tells whether its offsets are gone. It must be deletable without its plugin or database too. */
    private boolean stop(Connector connector) {
        try {
            connector.stop();
            if (!keepOffsets) {
                connector.call("DELETE", "/offsets", null);
            }
            return !keepOffsets;
        } catch (CommandFailure e) {
            output.warn("the offsets of " + name + " remain: " + e.getMessage());
            return false;
        }
    }

    /** What removes the traces of a connector from PostgreSQL. Only a publication with our prefix is surely its own. */
    static List<String> statements(Map<String, String> settings) {
        List<String> statements = new ArrayList<>();
        if (KnownConnector.isNameOf(settings.getOrDefault(KnownConnector.CLASS, ""), KnownConnector.POSTGRES.className)
                && !Boolean.parseBoolean(settings.get("slot.drop.on.stop"))) {
            String slot = settings.getOrDefault("slot.name", "debezium").strip();
            statements.add("SELECT pg_drop_replication_slot('" + slot.replace("'", "''") + "');");
            String publication = settings.getOrDefault("publication.name", "");
            if (publication.matches(Preset.SLOT_PREFIX + "[a-z0-9_]+")) {
                statements.add("DROP PUBLICATION IF EXISTS " + publication + ";");
            }
        }
        return statements;
    }
}
