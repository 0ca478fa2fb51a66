/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.cli.command.Confirmation;
import io.sluice.cli.command.Output;
import io.sluice.cli.command.Table;
import io.sluice.cli.connection.CommandFailure;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice connect offsets}. */
@Command(name = "offsets", description = "Show how far a connector has got, or change that.")
final class OffsetsCommand implements Callable<Integer> {
    @Parameters(paramLabel = "NAME")
    private String name;

    @Option(names = "--reset", description = "Delete the offsets, so that the connector starts from the beginning.")
    private boolean reset;

    @Option(names = "--file", paramLabel = "FILE", description = "Set the offsets in this file, in the form of --json.")
    private Path file;

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ConnectOptions options;

    @Mixin
    private Output output;

    @Override
    public Integer call() throws Exception {
        if (reset && file != null) {
            throw CommandFailure.usage("--reset and --file can't be combined");
        }
        JsonNode wanted = file == null ? null : SettingsFile.read(file).json();
        Connector connector = new Connector(options.client(), name);
        JsonNode overview = connector.require();
        if (reset || wanted != null) {
            Findings.warnOfOldRefusals(overview, output);
        }
        if (reset) {
            confirmation.ask("let " + name + " start from the beginning, and repeat its records");
            change(connector, "DELETE", null);
        } else if (wanted != null) {
            confirmation.ask("move the offsets of " + name + ", so that it repeats or skips records");
            change(connector, "PATCH", wanted);
        } else {
            JsonNode answer = connector.call("GET", "/offsets", null);
            Table table = new Table("PARTITION", "OFFSET");
            answer.path("offsets").forEach(one -> table.row(text(one.path("partition")), text(one.path("offset"))));
            output.print(answer, table, name + " has no offsets yet");
        }
        return 0;
    }

    /** The connector returns to its state, also if Connect refuses the change. */
    private void change(Connector connector, String method, JsonNode offsets) {
        String state = Connector.state(connector.status());
        boolean runs = !state.equals(Connector.STOPPED) && !state.equals(Connector.PAUSED);
        try {
            connector.stop();
            connector.call(method, "/offsets", offsets);
        } finally {
            if (!state.equals(Connector.STOPPED)) {
                connector.call("PUT", runs ? "/resume" : "/pause", null);
            }
        }
        if (runs) {
            connector.awaitRunning("has its new offsets");
        }
        output.say((reset ? "reset" : "changed") + " the offsets of " + name);
        output.printedJson(Map.of("name", name, "changed", true));
    }

    private static String text(JsonNode fields) {
        return fields.propertyStream()
                .map(field -> field.getKey() + "=" + field.getValue())
                .collect(Collectors.joining(" "));
    }
}
