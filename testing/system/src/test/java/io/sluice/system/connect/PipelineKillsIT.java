/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.broker.SluiceProcess;
import io.sluice.system.clients.Postgres;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Copies a table through three nodes, with Debezium and the JDBC sink, while nodes, workers and the database are killed
 * in turn. It prints how long each kill stops the copy. {@code -Dsluice.kills} sets their number.
 */
@Tag("connect")
@Tag("soak")
class PipelineKillsIT {
    private static final int KILLS = Integer.getInteger("sluice.kills", 30);
    private static final List<String> CONNECTORS = List.of("shop", "copy");
    private static final String TOPIC = "shop.public.stock";
    private static final String ROWS = "SELECT id, version FROM stock ORDER BY id";

    private enum Victim {
        NODE,
        WORKER,
        DATABASE
    }

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final Random random = new Random(Seed.get());
    private final List<SluiceProcess.Builder> builders = new ArrayList<>();
    private final List<ConnectNode> nodes = new ArrayList<>();
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    private Postgres postgres;

    @BeforeEach
    void start(@TempDir Path database) throws IOException {
        postgres = new Postgres(database);
        postgres.sql("postgres", Files.readString(Path.of("src/test/resources/connect/changes.sql")));
        for (String plugin : List.of("postgres", "jdbc")) {
            ConnectNode.command("connect", "install", plugin, "--data", folder.toString())
                    .run("");
        }
        Map<String, String> settings = Map.of(
                "default.replication.factor", "3",
                "min.insync.replicas", "2",
                "sluice.connect.plugin.path", folder.resolve("connect/plugins").toString());
        List<Integer> ports = ReservedPorts.next(3);
        for (int id = 1; id <= ports.size(); id++) {
            Path data = folder.resolve("node" + id);
            builders.add(ConnectNode.builder(data, NodeSettings.ofMember(id, ports, settings))
                    .option("--log-file", folder.resolve("node" + id + ".log"))
                    .port(ReservedPorts.next())
                    .httpPort(ReservedPorts.next()));
            nodes.add(new ConnectNode(data, builders.get(id - 1).launch()));
        }
        nodes.forEach(node -> node.process().awaitReady());
    }

    @AfterEach
    void stop() {
        writer.shutdownNow();
        nodes.forEach(ConnectNode::close);
        postgres.close();
    }

    @Test
    void theTargetEqualsTheSourceAndTheTopicHasEachChangeOnce() throws Exception {
        // Given a snapshot that is complete, because an interrupted one repeats rows
        String server = "postgres://app@127.0.0.1:" + postgres.port();
        create("shop", "--from", server + "/shop", "--tables", "stock");
        create("copy", "--to", server + "/reports", "--topics", TOPIC);
        awaiting("the snapshot").until(() -> !postgres.sql("reports", ROWS).isEmpty());
        var unused = writer.scheduleWithFixedDelay(this::change, 0, 100, TimeUnit.MILLISECONDS);
        awaitProgress();

        // When
        for (int kill = 0; kill < KILLS; kill++) {
            kill(Victim.values()[kill % Victim.values().length], CONNECTORS.get(kill % CONNECTORS.size()));
        }
        writer.shutdown();
        await().until(writer::isTerminated);

        // Then
        List<String> source = postgres.sql("shop", ROWS);
        awaiting("equal tables").until(() -> postgres.sql("reports", ROWS).equals(source));
        List<String> history = postgres.sql("shop", "SELECT id, version FROM history ORDER BY number");
        assertThat(changesInTopic()).containsExactlyElementsOf(history);
        System.out.println(history.size() + " changes, " + source.size() + " rows");
    }

    private void create(String... arguments) {
        ConnectNode.command(
                        "connect",
                        "create",
                        "--timeout",
                        "90",
                        "--bootstrap",
                        nodes.get(0).bootstrap())
                .with(arguments)
                .run("password-of-app\n");
    }

    private void change() {
        try {
            postgres.sql("shop", "CALL change(" + random.nextDouble() + ", " + (1 + random.nextInt(40)) + ")");
        } catch (AssertionError databaseIsDown) {
            // The history tells whether the transaction was committed, and a writer that always fails makes no
            // progress.
        }
    }

    private void kill(Victim victim, String connector) throws IOException {
        int index = awaiting("all workers")
                        .until(() -> nodeOfTask(connector), OptionalInt::isPresent)
                        .orElseThrow()
                - 1;
        ConnectNode node = nodes.get(index);
        ProcessHandle worker = node.worker().orElseThrow();
        long killedAt = System.nanoTime();
        switch (victim) {
            case NODE -> node.killNodeOnly();
            case WORKER -> worker.destroyForcibly();
            case DATABASE -> postgres.killAndRestart();
        }
        // A worker goes on for a moment after its node has ended.
        await().until(() -> victim == Victim.DATABASE || ConnectNode.hasEnded(worker));
        awaitProgress();
        System.out.println(victim + " of " + connector + ": " + (System.nanoTime() - killedAt) / 1_000_000 + " ms");
        if (victim == Victim.NODE) {
            nodes.set(index, new ConnectNode(node.data(), builders.get(index).start()));
        }
    }

    /** Empty unless the task runs and the worker of every node answers. */
    private OptionalInt nodeOfTask(String connector) {
        JsonNode overview = nodes.get(0).get("/v1/connectors").json();
        return overview.path("connectors")
                .valueStream()
                .filter(one -> overview.path("warnings").isEmpty()
                        && one.path("name").asText().equals(connector))
                .map(one -> one.at("/tasks/0"))
                .filter(task -> task.path("state").asText().equals("RUNNING") && task.hasNonNull("node"))
                .mapToInt(task -> task.get("node").asInt())
                .findFirst();
    }

    /** Waits until the target has a change that is made after this call. */
    private void awaitProgress() {
        long newest = newestVersion("shop");
        awaiting("a new row in the target").until(() -> newestVersion("reports") > newest);
    }

    private long newestVersion(String database) {
        return Long.parseLong(
                postgres.sql(database, "SELECT max(version) FROM stock").get(0));
    }

    /** As psql prints the history. */
    private List<String> changesInTopic() throws Exception {
        List<String> changes = new ArrayList<>();
        for (String value : ConnectNode.command(
                        "consume", TOPIC, "--bootstrap", nodes.get(0).bootstrap())
                .run("")) {
            JsonNode change = ConnectNode.JSON.readTree(value);
            if (change.hasNonNull("after")) {
                changes.add(change.at("/after/id") + "|" + change.at("/after/version"));
            } else if (change.hasNonNull("before")) {
                changes.add(change.at("/before/id") + "|");
            }
        }
        return changes;
    }

    private ConditionFactory awaiting(String what) {
        return await(what + "; the logs are in " + folder).pollInterval(Duration.ofMillis(250));
    }
}
