/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.connect.ConnectNode;
import io.sluice.testing.OwnThread;
import io.sluice.testing.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A copy equals its source, or Sluice has said that it does not. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DifferentialCases {
    /** With these, the successor of a killed worker gets its tasks, partitions and topics soon. */
    private static final Map<String, String> QUICK_RECOVERY = Map.of(
            "group.min.session.timeout.ms", "4000",
            "sluice.connect.worker.scheduled.rebalance.max.delay.ms", "0",
            "sluice.connect.worker.session.timeout.ms", "4000",
            "sluice.connect.worker.heartbeat.interval.ms", "500",
            "sluice.connect.worker.producer.retry.backoff.ms", "5",
            "sluice.connect.worker.consumer.session.timeout.ms", "4000",
            "sluice.connect.worker.consumer.heartbeat.interval.ms", "500",
            "sluice.connect.worker.consumer.fetch.max.wait.ms", "100");

    ConnectNode node;
    Server server;

    abstract Server startServer(Path folder) throws IOException;

    /** The arguments of each {@code sluice connect install}. */
    abstract List<String> installations();

    abstract Set<HardType> typesThatNeedFullIdentity();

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

    /** The matrix and the seeds share their connectors, whose start takes longer than their work. */
    @Test
    void hardValuesRandomChangesAndKillsLeaveOnlyAnnouncedDifferences() throws IOException {
        Set<HardType> needFullIdentity = typesThatNeedFullIdentity();
        var matrix = new Matrix(server, needFullIdentity);
        var seeds = new Seeds(server, needFullIdentity, Seed.get(), Integer.getInteger("sluice.differential.seeds", 1));
        var tables = new ArrayList<>(matrix.tables);
        tables.addAll(seeds.tables);
        // At the default level, each new name for a NOT NULL column would restart the source of all tables.
        setCompatibility("NONE");
        try (var pipeline = new Pipeline("copy", node, server, tables)) {
            pipeline.write(matrix.snapshot());
            pipeline.write(seeds.snapshot());
            assertThat(pipeline.createSources(Unconverted.KEEP_RUNNING)).isEmpty();
            pipeline.createSinks();

            var failures = new ArrayList<>(matrix.run(pipeline));
            failures.addAll(Unconverted.failures(node.workerLog(), pipeline));
            failures.addAll(seeds.run(pipeline));

            pipeline.stops().forEach((route, cause) -> failures.add(0, route.target() + " stopped: " + cause));
            assertThat(String.join("\n", failures)).isEmpty();
        }
    }

    void setCompatibility(String level) {
        await().until(
                        () -> node.send("PUT", "/config", Map.of("compatibility", level)),
                        response -> response.status() < 503)
                .ok();
    }
}
