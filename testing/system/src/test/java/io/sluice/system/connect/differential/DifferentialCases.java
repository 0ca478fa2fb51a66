/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.connect.ConnectNode;
import io.sluice.testing.OwnThread;
import io.sluice.testing.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A copy equals its source, or Sluice has said that it does not. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DifferentialCases {
    /** With these, the successor of a killed worker gets its tasks and partitions soon. */
    private static final Map<String, String> QUICK_RECOVERY = Map.of(
            "group.min.session.timeout.ms", "4000",
            "sluice.connect.worker.scheduled.rebalance.max.delay.ms", "0",
            "sluice.connect.worker.session.timeout.ms", "4000",
            "sluice.connect.worker.heartbeat.interval.ms", "500",
            "sluice.connect.worker.consumer.session.timeout.ms", "4000",
            "sluice.connect.worker.consumer.heartbeat.interval.ms", "500",
            "sluice.connect.worker.consumer.fetch.max.wait.ms", "100");

    private ConnectNode node;
    private Server server;

    abstract Server startServer(Path folder) throws IOException;

    /** The arguments of each {@code sluice connect install}. */
    abstract List<String> installations();

    @BeforeAll
    void start(@TempDir Path database, @TempDir Path data) throws IOException {
        for (String arguments : installations()) {
            ConnectNode.command("connect", "install", "--data", data.toString())
                    .with(arguments.split(" ", -1))
                    .run("");
        }
        node = ConnectNode.start(data, QUICK_RECOVERY);
        // This request lets the worker start while the database does.
        OwnThread.start(() -> node.get("/connect/connector-plugins"));
        server = startServer(database);
    }

    @AfterAll
    void stop() {
        try {
            node.close();
        } finally {
            server.close();
        }
    }

    @Test
    void everyTypeOfTheCatalogHasValuesOrAReason() {
        assertThat(server.typesWithoutValues()).isEmpty();
    }

    @Test
    void everyHardValueArrivesOrIsAnnounced() throws IOException {
        List<String> failures = new Matrix(node, server).run();

        assertThat(String.join("\n", failures)).isEmpty();
    }

    @Test
    void randomChangesAndKillsLeaveOnlyAnnouncedDifferences() throws IOException {
        var seeds = new Seeds(node, server, Seed.get(), Integer.getInteger("sluice.differential.seeds", 1));

        List<String> failures = seeds.run();

        assertThat(String.join("\n", failures)).isEmpty();
    }
}
