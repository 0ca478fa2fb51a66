/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.HttpAddress;
import io.sluice.cli.connection.NodeClient;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code sluice cluster give-up}. */
@Command(
        name = "give-up",
        description = "Give up damaged records of which no good copy exists, so that readers can pass them."
                + " This can't be undone.")
final class GiveUpCommand implements Callable<Integer> {
    private static final Pattern RANGE = Pattern.compile("(\\d{1,18})-(\\d{1,18})");
    private static final Duration HELD = Duration.ofMinutes(5);

    @Mixin
    private Connection connection;

    @Mixin
    private HttpAddress http;

    @Mixin
    private Output output;

    @Mixin
    private Confirmation confirmation;

    @Option(names = "--topic", paramLabel = "TOPIC", required = true, description = "The damaged topic.")
    private String topic;

    @Option(names = "--partition", paramLabel = "N", required = true, description = "Its damaged partition.")
    private int partition;

    @Option(
            names = "--offsets",
            paramLabel = "FIRST-LAST",
            required = true,
            description = "The offsets, as sluice cluster status names them. Good records among them stay.")
    private String offsets;

    @Option(names = "--force", description = "Go on although a node that may have a good copy does not answer.")
    private boolean force;

    @Override
    public Integer call() throws Exception {
        Matcher range = RANGE.matcher(offsets);
        if (!range.matches() || Long.parseLong(range.group(1)) > Long.parseLong(range.group(2))) {
            throw CommandFailure.usage("--offsets: must be the first and the last offset, as in 980-1959");
        }
        String name = topic + "-" + partition;
        confirmation.ask("give up the damaged records at offsets " + offsets + " of " + name + " for good");
        Map<String, Object> request = ordered(
                "topic", topic,
                "partition", partition,
                "firstOffset", Long.valueOf(range.group(1)),
                "lastOffset", Long.valueOf(range.group(2)),
                "force", force);
        NodeClient client = ScrubReports.client(connection, http, HELD);
        JsonNode answer = client.call("POST", ScrubReports.PATH + "/give-up", request);
        output.printedJson(answer);
        answer.path("givenUp")
                .valueStream()
                .map(lost ->
                        "gave up offsets " + lost.path("firstOffset") + "-" + lost.path("lastOffset") + " of " + name)
                .distinct()
                .forEach(output::say);
        if (answer.path("givenUp").isEmpty()) {
            output.say("nothing had to be given up");
        }
        answer.path("missing").forEach(node -> output.warn("node " + node + " did not answer, and keeps what it has"));
        return 0;
    }
}
