/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.deploy.process.Distribution.Result;
import io.sluice.deploy.process.Distribution.Running;
import io.sluice.testing.ReservedPorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The program with what people bring from Kafka: the variables of a compose file, or a file to check. */
@Tag("slow")
class KafkaConfigurationIT {
    private static final Path DOCKERFILE = Path.of("docker", "Dockerfile");
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String VALID =
            "The settings are valid: node=1 listeners=[PLAINTEXT://0.0.0.0:9092] voters=[1] data=";

    @TempDir
    private Path folder;

    /** The quoted words of one instruction of the image. */
    private static List<String> instruction(String name) throws Exception {
        String text =
                Files.readString(DOCKERFILE).split("\n" + name + " ", 2)[1].split("]", 2)[0];
        return Pattern.compile("\"([^\"]*)\"")
                .matcher(text)
                .results()
                .map(word -> word.group(1))
                .toList();
    }

    /** The image's command and environment, with its paths moved into the test's folder. */
    private ProcessBuilder image(Map<String, String> variables, String... more) throws Exception {
        List<String> words = new ArrayList<>(List.of(Distribution.launcher().toString()));
        instruction("CMD").forEach(word -> words.add(word.replace("/var/lib/sluice", folder.toString())));
        words.addAll(List.of(more));
        ProcessBuilder builder = new ProcessBuilder(words);
        Pattern.compile("(SLUICE_\\w+)=(\\S+)")
                .matcher(Files.readString(DOCKERFILE))
                .results()
                .forEach(env -> builder.environment().put(env.group(1), inFolder(env.group(2))));
        builder.environment().putAll(variables);
        return builder;
    }

    private String inFolder(String path) {
        return path.replace("/tmp/", folder + "/");
    }

    @Test
    void theImageObeysTheVariablesOfAComposeFile() throws Exception {
        // Given
        int port = ReservedPorts.next();
        Path jaas = Files.writeString(folder.resolve("jaas.conf"), "KafkaServer { " + PLAIN + "user_ann=\"a\"; };");
        Map<String, String> variables = new HashMap<>(Map.of(
                "KAFKA_NODE_ID", "5",
                "KAFKA_LISTENERS", "SASL-OUT://127.0.0.1:" + port,
                "KAFKA_ADVERTISED_LISTENERS", "SASL-OUT://:" + port,
                "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", "SASL-OUT:SASL_PLAINTEXT",
                "KAFKA_LISTENER_NAME_SASL___OUT_SASL_ENABLED_MECHANISMS", "PLAIN",
                "KAFKA_OPTS", "-Djava.security.auth.login.config=" + jaas,
                "KAFKA_LOG_DIRS", folder + "/elsewhere",
                "KAFKA_SLUICE_HTTP_LISTEN", "none",
                "KAFKA_JMX_PORT", "9101",
                "CLUSTER_ID", "from-compose"));

        // When
        try (Running broker = new Running(image(variables).start());
                Admin admin = Admin.create(Map.<String, Object>of(
                        "bootstrap.servers",
                        broker.bootstrap(),
                        "security.protocol",
                        "SASL_PLAINTEXT",
                        "sasl.mechanism",
                        "PLAIN",
                        "sasl.jaas.config",
                        PLAIN + "username=\"ann\" password=\"a\";"))) {
            // Then
            var cluster = admin.describeCluster();
            assertThat(cluster.clusterId().get()).isEqualTo("from-compose");
            assertThat(cluster.nodes().get())
                    .map(node -> node.id() + "@" + node.host() + ":" + node.port())
                    .containsExactly("5@127.0.0.1:" + port);
            assertThat(broker.stderr()).contains("KAFKA_JMX_PORT: jmx.port: unknown key");
            Path checkedByHealth = Path.of(inFolder(instruction("HEALTHCHECK").get(2)));
            assertThat(Files.isSameFile(checkedByHealth, folder.resolve("elsewhere")))
                    .isTrue();
        }
    }

    private Running member(int id, List<Integer> ports) throws Exception {
        return Distribution.start(
                folder.resolve("node-" + id),
                Map.of(
                        "KAFKA_CFG_NODE_ID",
                        "" + id,
                        "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS",
                        "1@127.0.0.1:" + ports.get(0) + ",2@127.0.0.1:" + ports.get(1),
                        "KAFKA_SLUICE_CLUSTER_HEARTBEAT_PAUSE_MS",
                        "90000"),
                "--kafka-variables",
                "--http",
                "none");
    }

    @Test
    void theVotersOfKafkaFormOneCluster() throws Exception {
        List<Integer> ports = ReservedPorts.next(2);
        try (Running first = member(1, ports);
                Running second = member(2, ports);
                Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", second.bootstrap()))) {
            assertThat(admin.describeCluster().nodes().get())
                    .as("stderr: %s", first.stderr())
                    .hasSize(2);
            assertThat(folder.resolve("node-2/kafka-quorum")).exists();
        }
    }

    /** Checks the settings of a container whose arguments replace the image's command. */
    private List<String> checked(String arguments) throws Exception {
        List<String> words = new ArrayList<>(List.of(Distribution.launcher().toString()));
        words.addAll(List.of((arguments + " --check").split("\\s+")));
        return output(image(Map.of()).command(words).directory(folder.toFile()));
    }

    private static List<String> output(ProcessBuilder command) throws Exception {
        Process process = command.redirectErrorStream(true).start();
        List<String> lines = process.inputReader().lines().toList();
        assertThat(process.waitFor()).as("%s", lines).isZero();
        return lines;
    }

    @ParameterizedTest
    @ValueSource(strings = {"--check", "--kafka=0.0.0.0:0"})
    void theImageDoesNotOpenAPortThatNobodyHasCalledPlaintext(String option) throws Exception {
        Process process = image(Map.of(), option).redirectErrorStream(true).start();

        assertThat(process.inputReader().lines())
                .singleElement()
                .asString()
                .contains("kafka=0.0.0.0:", "sluice security init", "add kafka,http to sluice.security.open");
        assertThat(process.waitFor()).isEqualTo(2);
    }

    @Test
    void withoutVariablesTheImageHasItsDefaultsAndAsksForAnAdvertisedAddress() throws Exception {
        List<String> lines = output(image(Map.of(), "--check", "-D", "sluice.security.open=kafka,http"));

        assertThat(lines).hasSize(2).endsWith(VALID + folder.resolve("data"));
        assertThat(lines.get(0))
                .startsWith("sluice: warning: advertised.listeners: names no host")
                .endsWith("KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://127.0.0.1:9092");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void argumentsKeepTheDefaultsOfTheImageAndTheDataInItsWorkingFolder() throws Exception {
        assertThat(checked("start -D advertised.listeners=PLAINTEXT://127.0.0.1:9092"))
                .containsExactly(VALID + folder.toRealPath().resolve("data"));
    }

    @Test
    void eachNodeOfTheComposeFileAdvertisesItsPublishedPort() throws Exception {
        var nodes = Pattern.compile("(?s)ports: \\[\"([\\d.]+:\\d+):(\\d+)\".*?(start .*?)\n\n")
                .matcher(Files.readString(DOCKERFILE.resolveSibling("compose.yaml")))
                .results()
                .toList();

        assertThat(nodes)
                .hasSize(3)
                .allSatisfy(node -> assertThat(node.group(3))
                        .contains("HOST://" + node.group(1), "HOST://0.0.0.0:" + node.group(2)));
        assertThat(checked(nodes.get(0).group(3).replace("/var/lib/sluice/", "")))
                .singleElement()
                .asString()
                .startsWith("The settings are valid");
    }

    @Test
    void aCheckWarnsWithoutOpeningAPortAndIgnoresVariablesOutsideTheImage() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Path file = Files.writeString(
                    folder.resolve("server.properties"),
                    "num.partitions=1\nnum.partitions=2\nvendor.key=1\nlisteners=PLAINTEXT://127.0.0.1:"
                            + taken.getLocalPort());

            Result result = Distribution.run(
                    new byte[0], Map.of("KAFKA_NUM_PARTITIONS", "x"), "start", "--check", "--config", file.toString());

            assertThat(result.succeeded().stderr().lines())
                    .containsExactly(
                            "sluice: warning: " + file
                                    + ": num.partitions: is set more than once; the last value applies",
                            "sluice: warning: " + file + ": vendor.key: unknown key (ignored)");
        }
    }

    @Test
    void aCheckNamesEveryRefusalAlsoOfFiles() throws Exception {
        Result result = Distribution.run(
                "start --check -D sluice.x=1 -D num.partitions=0 -D listeners=SSL://127.0.0.1:0 -D ssl.keystore.location=gone"
                        .split(" "));

        assertThat(result.stderr()).hasLineCount(3).contains("sluice.x", "num.partitions=0", "can't read gone");
        assertThat(result.exitCode()).isEqualTo(2);
    }

    @Test
    void theReadyLineShowsAFolderWhoseNameLooksLikeAMistake() throws Exception {
        Path file = Files.writeString(folder.resolve("server.properties"), "log.dirs=~/data # big disk\n");
        Process broker = new ProcessBuilder(
                        Distribution.launcher().toString(), "start", "--kafka=0", "--http=none", "--config=" + file)
                .directory(folder.toFile())
                .redirectError(folder.resolve("log").toFile())
                .start();
        try {
            assertThat(broker.inputReader().readLine()).endsWith(" data=" + folder.toRealPath() + "/~/data # big disk");
            assertThat(folder.resolve("log")).content().contains("log.dirs: ~ is not replaced", "log.dirs: the #");
        } finally {
            broker.destroyForcibly().waitFor();
        }
    }
}
