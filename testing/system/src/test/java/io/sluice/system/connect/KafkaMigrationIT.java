/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.clients.Command;
import io.sluice.testing.Checkout;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.Patience;
import io.sluice.testing.ReservedPorts;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A migration from Apache Kafka's own server, which {@code bench/setup.sh} fetches. {@code -Dsluice.kafka.libs} names another folder of jars. */
@Tag("connect")
@Tag("soak")
class KafkaMigrationIT {
    private static final Path LIBS = Checkout.file(System.getProperty("sluice.kafka.libs", "bench/target/kafka"));

    @TempDir
    private Path folder;

    private ProcessHandle kafka;

    @AfterEach
    void stopKafka() throws Exception {
        if (kafka != null) {
            kafka.destroyForcibly();
            kafka.onExit().get(Patience.WITHIN.toSeconds(), TimeUnit.SECONDS);
        }
    }

    @Test
    void everyCommittedRecordMovesOnceAndEachGroupContinuesWhereItStopped() throws Exception {
        Path data = folder.resolve("sluice");
        try (ConnectNode node = new ConnectNode(data, Migration.target(data).launch())) {
            String source = startKafka(Migration.settingsOfSource());
            node.process().awaitReady();
            try (Migration migration = new Migration(folder, source, node)) {
                migration.run();

                String login = migration.oldLogin().toString();
                assertRefused(migration, source, login, "these topics hold records that are not from this mirror");
                Files.writeString(
                        migration.oldLogin(),
                        Files.readString(migration.oldLogin()).replace("secret", "wrong"));
                assertRefused(migration, source, login, "the source: Authentication failed");
            }
        }
    }

    @Test
    void applicationsMoveOneByOne() throws Exception {
        Path data = folder.resolve("sluice");
        try (ConnectNode node = new ConnectNode(data, Migration.target(data).launch())) {
            String source = startKafka(Migration.settingsOfSource());
            node.process().awaitReady();
            try (Migration migration = new Migration(folder, source, node)) {
                migration.runInParts();
            }
        }
    }

    @Test
    void aStandbyFollowsTheSettingsOfItsSourceAndSurvivesTheLossOfItsWorker() throws Exception {
        String source = startKafka(Map.of("log.retention.hours", "720"));
        try (var node = ConnectNode.start(folder.resolve("sluice"));
                var old = new MirrorPeer(source, Map.of());
                var copy = new MirrorPeer(node.bootstrap(), Map.of());
                var producer = old.producer(Map.of())) {
            // Given
            old.create("orders", 1, Map.of());
            Command create = ConnectNode.command(
                    "mirror", "create", "--keep-names", "--from", source, "--bootstrap", node.bootstrap());
            LoadedCli.run(create.with("standby", "sync.topic.configs.interval.seconds=1"));
            assertThat(LoadedCli.tryRun(create.with("second")).errors()).contains("standby already copies orders");

            // When
            var change = new AlterConfigOp(new ConfigEntry("delete.retention.ms", "1234"), AlterConfigOp.OpType.SET);
            old.admin()
                    .incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "orders"), List.of(change)))
                    .all()
                    .get();
            for (int n = 0; n < 4_000; n++) {
                producer.send(new ProducerRecord<>("orders", "order " + n)).get();
                if (n == 2_000) {
                    node.worker().orElseThrow().destroyForcibly();
                }
            }

            // Then
            await().untilAsserted(() -> assertThat(copy.read("orders")).isEqualTo(old.read("orders")));
            await().until(() -> copy.setting("orders", "delete.retention.ms").equals("1234"));
            assertThat(copy.setting("orders", "retention.ms")).isEqualTo("2592000000");
        }
    }

    @Test
    void aDamagedCopyIsNamedAndCanBeMadeAgain() throws Exception {
        String source = startKafka(Map.of());
        try (var node = ConnectNode.start(folder.resolve("sluice"));
                var old = new MirrorPeer(source, Map.of());
                var copy = new MirrorPeer(node.bootstrap(), Map.of())) {
            var mirror = new DamagedMirror(source, old, node, copy);
            mirror.assertEachAccidentIsNamed();
            mirror.repairAndFinish();
        }
    }

    private static void assertRefused(Migration migration, String source, String login, String reason) {
        Command.Result result = LoadedCli.tryRun(migration
                .type(ConnectNode.command("mirror", "create", "again", "--migrate", "--from", source))
                .with("--from-config", login));

        assertThat(result.exitCode()).as("%s", result).isEqualTo(1);
        assertThat(result.errors()).hasLineCount(1).startsWith("sluice: " + reason);
    }

    private String startKafka(Map<String, String> own) {
        assertThat(LIBS).as("Kafka's jars; run bench/setup.sh").isDirectory();
        int port = ReservedPorts.next();
        int controllerPort = ReservedPorts.next();
        Map<String, String> settings = NodeSettings.of(own);
        settings.put("listeners", "PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + controllerPort);
        settings.put("advertised.listeners", settings.get("listeners"));
        settings.put("controller.quorum.voters", "1@127.0.0.1:" + controllerPort);
        // Kafka's broker does not log in at its controller.
        settings.put("super.users", "User:root;User:ANONYMOUS");
        List<String> pid = Command.of(
                        Checkout.file("bench/kafka-peer/start.sh").toString(), "" + port, folder.resolve("kafka") + "")
                .with(settings.entrySet().stream().map(Object::toString).toArray(String[]::new))
                .withEnvironment("LIBS", LIBS.toString())
                .withEnvironment("JAVA_TOOL_OPTIONS", ConnectNode.QUICK_JVM)
                .run("");
        kafka = ProcessHandle.of(Long.parseLong(pid.get(0))).orElseThrow();
        await("Kafka's port")
                .ignoreExceptions()
                .untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
        return "127.0.0.1:" + port;
    }
}
