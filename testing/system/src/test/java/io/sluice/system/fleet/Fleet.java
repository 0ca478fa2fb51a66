/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.fleet;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.broker.JvmOptions;
import io.sluice.system.broker.SluiceProcess;
import io.sluice.system.clients.Command;
import io.sluice.system.clients.Installed;
import io.sluice.system.clients.Postgres;
import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import io.sluice.system.connect.LoadedCli;
import io.sluice.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ConditionFactory;

/** The scripts and programs of the example, run against a cluster, and a process that reads as its pages do. */
final class Fleet implements AutoCloseable {
    private static final int TRUCKS = Integer.getInteger("sluice.fleet.trucks", 600);
    private static final int PARTITIONS = 4;
    private static final String CUSTOMERS_TRUCK = "17";
    private static final String PASSWORD = "the-password-of-the-fleet";
    private static final Duration WITHIN = Duration.ofMinutes(4);

    private final TestCluster cluster;
    private final Postgres postgres;
    private final Path folder;
    private final Path launcher = SluiceProcess.launcher();
    private final Admin admin;
    private final List<Process> running = new ArrayList<>();
    private Process trucks;

    Fleet(TestCluster cluster, Postgres postgres, Path folder) throws IOException {
        this.cluster = cluster;
        this.postgres = postgres;
        this.folder = folder;
        this.admin = cluster.admin();
    }

    void start() {
        postgres.sql("postgres", "CREATE ROLE fleet SUPERUSER LOGIN PASSWORD '" + PASSWORD + "'");
        example("setup", "--partitions", "" + PARTITIONS, "--postgres", database())
                .run("");
        sluice("topics configure positions local.retention.ms=10000");
        String urls = cluster.nodes().stream().map(TestNode::http).collect(joining(","));
        launch(
                "pages",
                Command.of("node", "--no-warnings")
                        .with(Installed.program("subscribers/fleet.mjs").toString(), file(""), CUSTOMERS_TRUCK, urls)
                        .withEnvironment(
                                "NODE_EXTRA_CA_CERTS",
                                cluster.security().authority().toString())
                        .withEnvironment("FLEET_PAGES_PASSWORD", PASSWORD));
        String mqtt =
                cluster.nodes().stream().map(node -> cluster.mqtt(node.id())).collect(joining(","));
        trucks = launch(
                "trucks",
                example("launch", "Trucks", "--mqtt", mqtt, "--user", "trucks", "--report", file("acknowledged"))
                        .with("--trucks", "" + TRUCKS, "--per-connection", "10", "--drain", "" + WITHIN.toSeconds()));
    }

    /** Runs a command as the administrator, and returns its output. */
    String sluice(String words) {
        return String.join("\n", LoadedCli.run(asAdministrator(words)));
    }

    /** Creates a backup, and fails unless it is whole. */
    void backUp(String name) {
        backupJob("create " + name);
        assertThat(backupJob("verify " + name)).contains("no damage");
    }

    /** The cluster runs one job at a time, and a scheduled backup can start at any moment. */
    private String backupJob(String words) {
        Command.Result result = awaiting("backup " + words)
                .until(
                        () -> LoadedCli.tryRun(asAdministrator("backup " + words)),
                        tried -> !tried.errors().contains("Try again when it has ended"));
        assertThat(result.exitCode()).as("exit code of %s", result).isZero();
        return String.join("\n", result.lines());
    }

    /** Waits until the map shows every truck at a later time than now. */
    void awaitMap() {
        long now = System.currentTimeMillis();
        awaiting("the map moves").until(() -> Long.parseLong(Files.readString(folder.resolve("progress"))) > now);
    }

    /** Waits until each output has moved on, and says how long each has taken, one after the other. */
    String awaitOutputs() {
        long began = System.currentTimeMillis();
        awaitMap();
        long map = System.currentTimeMillis();
        long summed = awaiting("the end of the sums").until(this::endOfSums, end -> true);
        awaiting("new sums").until(() -> endOfSums() > summed + 2);
        long sums = System.currentTimeMillis();
        String moved = "SELECT count(*) FROM trucks WHERE ts > " + began;
        awaiting("the table moves").until(() -> postgres.sql("postgres", moved).equals(List.of("" + TRUCKS)));
        return "map %d ms, sums %d ms, table %d ms"
                .formatted(map - began, sums - began, System.currentTimeMillis() - began);
    }

    /** Returns the trucks' summary, when all their positions are acknowledged. */
    String stopTrucks() throws IOException, InterruptedException {
        running.remove(trucks);
        trucks.destroy();
        int exitCode = trucks.waitFor();
        String summary = Files.readString(folder.resolve("trucks.out"));
        assertThat(exitCode).as(summary).isZero();
        return summary;
    }

    /** Waits until no leader's disk has a position any more, so that a reader gets them all from the archive. */
    void awaitArchived() {
        awaiting("all positions have left the disks")
                .untilAsserted(() -> assertThat(offsets("positions", PARTITIONS, OffsetSpec.earliestLocal()))
                        .isEqualTo(offsets("positions", PARTITIONS, OffsetSpec.latest())));
    }

    /** Fails unless the log has what was acknowledged, and all outputs follow from the log. */
    String check() throws IOException {
        List<String> verdict = example("launch", "Check", "--report", file("acknowledged"), "--page", file("map"))
                .with("--postgres", database(), "--wait", "" + WITHIN.toSeconds())
                .within(WITHIN.multipliedBy(3))
                .run("");
        try (Stream<String> map = Files.lines(folder.resolve("map"))) {
            List<String> own = map.filter(line -> line.startsWith("{\"truck\":" + CUSTOMERS_TRUCK + ","))
                    .toList();
            assertThat(own).isNotEmpty();
            awaiting("the customer's page")
                    .untilAsserted(() -> assertThat(Files.readAllLines(folder.resolve("customer")))
                            .isEqualTo(own));
        }
        return String.join("\n", verdict);
    }

    @Override
    public void close() {
        running.forEach(Process::destroyForcibly);
        admin.close(Duration.ZERO);
    }

    /** An aborted transaction moves the end by its marker and its rows, so only the last check is exact. */
    private long endOfSums() throws ExecutionException, InterruptedException {
        return offsets("region-minutes", 1, OffsetSpec.latest()).get(0);
    }

    private Map<Integer, Long> offsets(String topic, int partitions, OffsetSpec kind)
            throws ExecutionException, InterruptedException {
        var request =
                IntStream.range(0, partitions).boxed().collect(toMap(n -> new TopicPartition(topic, n), n -> kind));
        return admin
                .listOffsets(request, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                .all()
                .get()
                .entrySet()
                .stream()
                .collect(toMap(
                        one -> one.getKey().partition(), one -> one.getValue().offset()));
    }

    private ConditionFactory awaiting(String what) {
        return await(what + "; the clients' files are in " + folder)
                .atMost(WITHIN)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .failFast(() ->
                        assertThat(running).as("the clients in %s", folder).allMatch(Process::isAlive));
    }

    private Command asAdministrator(String words) {
        return Command.of(launcher.toString())
                .with(words.split(" "))
                .with("--bootstrap", cluster.bootstrap(), "--timeout", "" + WITHIN.toSeconds())
                .with("--client-config", cluster.security().clientFile().toString());
    }

    private Command example(String script, String... words) {
        return Command.of(Checkout.file("examples/fleet/" + script).toString())
                .with(words)
                .within(WITHIN)
                .withEnvironment("SLUICE_HOME", launcher.getParent().getParent().toString())
                .withEnvironment("SLUICE_JAVA_OPTS", JvmOptions.SLUICE)
                .withEnvironment("SLUICE_BOOTSTRAP", cluster.bootstrap())
                .withEnvironment(
                        "SLUICE_CLIENT_CONFIG", cluster.security().clientFile().toString())
                .withEnvironment("FLEET_TRUCKS_PASSWORD", PASSWORD)
                .withEnvironment("FLEET_PAGES_PASSWORD", PASSWORD)
                .withEnvironment("PGPASSWORD", PASSWORD);
    }

    private Process launch(String name, Command command) {
        Process process = command.start(folder.resolve(name + ".out"), folder.resolve(name + ".err"));
        running.add(process);
        return process;
    }

    private String database() {
        return "postgres://fleet@" + cluster.testHost() + ":" + postgres.port() + "/postgres";
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }
}
