/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.HttpAddress;
import io.sluice.cli.connection.NodeClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code sluice cluster scrub}. The nodes do the work, so it goes on if the command ends. */
@Command(
        name = "scrub",
        description = "Check all logs on all nodes now, and wait for the repairs."
                + " Exit code 1 if damage remains, or something was not checked.")
final class ScrubCommand implements Callable<Integer> {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final int RATE_MAX = 2_000;

    @Mixin
    private Connection connection;

    @Mixin
    private HttpAddress http;

    @Mixin
    private Output output;

    @Option(names = "--status", description = "Only show the last check, the damage and the repairs.")
    private boolean status;

    @Option(
            names = "--rate",
            paramLabel = "MIB",
            defaultValue = "128",
            description = "How many MiB each node may read in a second (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Override
    public Integer call() throws Exception {
        if (rate < 1 || rate > RATE_MAX) {
            throw CommandFailure.usage("--rate: must be from 1 to " + RATE_MAX);
        }
        NodeClient client = ScrubReports.client(connection, http, Duration.ZERO);
        ScrubReports reports = status ? ScrubReports.read(client) : follow(client, start(client));
        boolean healthy = reports.isHealthy() && (status || reports.isComplete());
        reports.lines().forEach(output::say);
        output.printedJson(ordered(
                "healthy", healthy,
                "complete", reports.isComplete(),
                "nodes", reports.nodes(),
                "missing", reports.missing()));
        return healthy ? 0 : CommandFailure.FAILED;
    }

    private Map<Integer, Long> start(NodeClient client) {
        Map<Integer, Long> started = new HashMap<>();
        client.call("POST", ScrubReports.PATH, Map.of("bytesPerSecond", rate << 20))
                .path("started")
                .properties()
                .forEach(node -> started.put(
                        Integer.valueOf(node.getKey()), node.getValue().asLong()));
        return started;
    }

    /** Work may take any time. The timeout limits only the wait for what is away. */
    private static ScrubReports follow(NodeClient client, Map<Integer, Long> started) {
        try (ProgressLine line = ProgressLine.onTerminal()) {
            long busyNs = System.nanoTime();
            while (true) {
                ScrubReports reports = ScrubReports.read(client).since(started);
                if (reports.isBusy()) {
                    busyNs = System.nanoTime();
                } else if (!reports.isWaiting(started.keySet())
                        || System.nanoTime() - busyNs > client.timeout().toNanos()) {
                    return reports;
                }
                line.show(reports.progress());
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }
    }
}
