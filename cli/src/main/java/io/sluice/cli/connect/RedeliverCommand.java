/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import static io.sluice.cli.command.TopicsCommand.plural;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.cli.command.Output;
import io.sluice.cli.command.ProgressLine;
import io.sluice.cli.connection.CommandFailure;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice connect redeliver}. */
@Command(name = "redeliver", description = "Deliver the refused records of a sink again. Newer rows stay.")
final class RedeliverCommand implements Callable<Integer> {
    private static final String ROUTE = "/refused/redelivery";

    @Parameters(paramLabel = "NAME")
    private String name;

    @Option(names = "--force", description = "Also deliver records that may overwrite a newer row or double one.")
    private boolean force;

    @Mixin
    private ConnectOptions options;

    @Mixin
    private Output output;

    @Override
    public Integer call() throws Exception {
        Connector connector = new Connector(options.client(), name);
        JsonNode overview = connector.require();
        if (!overview.path("direction").asText().equals("sink")) {
            throw CommandFailure.failed(name + " is not a sink");
        } else if (overview.path("refused").asLong(-1) == 0) {
            output.say(name + " has no refused records");
            output.printedJson(Map.of("state", "DONE", "delivered", 0, "superseded", 0, "pending", 0, "refused", 0));
            return 0;
        }
        JsonNode job = whileStopped(connector);
        if (job.has("error")) {
            throw CommandFailure.failed("the redelivery of " + name + " has failed, and can be repeated: "
                    + job.get("error").asText());
        }
        output.printedJson(job);
        output.say(summary(job));
        if (job.path("refused").asLong() == 0) {
            return 0;
        }
        Findings.refusals(connector.require()).forEach(output::warn);
        return CommandFailure.FAILED;
    }

    private JsonNode whileStopped(Connector connector) {
        String state = Connector.state(connector.status());
        boolean runs = !state.equals(Connector.STOPPED) && !state.equals(Connector.PAUSED);
        if (state.equals(Connector.STOPPED)) {
            output.warn(name + " is STOPPED; sluice connect resume starts it afterwards");
        }
        try (ProgressLine progress = ProgressLine.onTerminal()) {
            connector.stop();
            JsonNode job = connector.call("POST", ROUTE + "?force=" + force + "&resume=" + runs, null);
            while (job.path("state").asText().equals(Connector.RUNNING)) {
                progress.show(summary(job));
                job = connector.call("GET", ROUTE, null);
            }
            return job;
        } finally {
            if (!state.equals(Connector.STOPPED)) {
                connector.call("PUT", runs ? "/resume" : "/pause", null);
            }
        }
    }

    private static String summary(JsonNode job) {
        return "delivered " + plural(job.path("delivered").asLong(), "record")
                + part(job, "superseded", "superseded by later changes")
                + part(job, "pending", "left to the sink's next start")
                + part(job, "refused", "still refused");
    }

    private static String part(JsonNode job, String member, String words) {
        return job.path(member).asLong() == 0 ? "" : ", " + job.path(member).asLong() + " " + words;
    }
}
