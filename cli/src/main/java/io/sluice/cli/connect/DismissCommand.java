/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import static io.sluice.cli.command.TopicsCommand.plural;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.cli.command.Confirmation;
import io.sluice.cli.command.Output;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code sluice connect dismiss}. */
@Command(name = "dismiss", description = "Give up the refused records of a sink, and delete them.")
final class DismissCommand implements Callable<Integer> {
    @Parameters(paramLabel = "NAME")
    private String name;

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ConnectOptions options;

    @Mixin
    private Output output;

    @Override
    public Integer call() throws Exception {
        Connector connector = new Connector(options.client(), name);
        connector.require();
        confirmation.ask("delete all records in the dead-letter topic of " + name);
        JsonNode answer = connector.call("DELETE", "/refused", null);
        output.printedJson(answer);
        output.say("dismissed " + plural(answer.path("dismissed").asLong(), "record"));
        return 0;
    }
}
