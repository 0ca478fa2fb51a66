/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.JvmOptions;
import io.sluice.system.clients.Command;
import io.sluice.testing.Checkout;
import io.sluice.testing.QuickJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands of some guides, from top to bottom. Commands whose output a guide does not show only have to succeed. */
@Tag("clients")
class GuidesIT {
    private static final Path INSTALLED =
            Path.of(System.getProperty("sluice.clients", "target/clients")).toAbsolutePath();

    @TempDir
    private Path folder;

    private NewUser user;

    @BeforeEach
    void open() throws IOException {
        user = new NewUser(folder);
    }

    @AfterEach
    void close() throws Exception {
        user.close();
    }

    @Test
    @Timeout(600)
    void theGuidesThatNeedARunningBroker() throws Exception {
        String queues = Files.readString(Checkout.file("docs/guides/queues.md"));
        user.export("SLUICE_JAVA_OPTS", JvmOptions.SLUICE);
        user.follow(new Step("./sluice start", true, "Sluice ... ready"));

        follow(steps("consumer-groups.md"));
        followTheGuideToKafkaStreams();
        follow(steps("rest.md"));
        user.type("./sluice topics delete orders --yes").awaitEnd(); // the next guide creates it again
        follow(steps("clients.md"));
        follow(Step.of(SchemasGuideIT.part("# Schemas", "## Connectors")));
        follow(Step.of(queues.substring(0, queues.indexOf("## Kafka clients\n"))));
        String worker = Files.readString(Checkout.file("examples/Invoices.java"));
        assertThat(queues).contains(worker.substring(worker.indexOf("public class")));
        user.stop("worker.mjs");
        user.serveExamples();
        user.type("echo fifth | ./sluice produce invoices").awaitEnd();
        user.browse("invoices.html", queues).awaitOutput(Pattern.compile("fifth\n"));
    }

    @Test
    void oneNodeGrowsToThreeAndIsNoLongerNeeded() throws Exception {
        // Given
        String[] parts =
                Files.readString(Checkout.file("docs/guides/growing.md")).split("with Ctrl-C", -1);
        assertThat(parts).hasSize(3);
        user.export("SLUICE_JAVA_OPTS", JvmOptions.SLUICE);
        follow(Step.of(parts[0]));

        // When
        user.stop("./sluice start");
        follow(Step.of(parts[1]));

        // Then
        user.stop("--akka 127.0.0.1:2551");
        follow(Step.of(parts[2]));
    }

    @Test
    void sqlIsTestedWithoutABroker() throws Exception {
        follow(Step.of(Files.readString(Checkout.file("docs/reference/sql-tests.md"))));
    }

    @Test
    void kafkasClientsReachASecuredBroker() throws Exception {
        // Given
        user.export("SLUICE_JAVA_OPTS", JvmOptions.SLUICE);
        follow(steps("security.md").subList(0, 2));
        Files.createSymbolicLink(folder.resolve("node_modules"), INSTALLED.resolve("kafkajs/node_modules"));

        // When: ReadmeIT runs the first step, which needs a broker without security
        follow(steps("kafka-clients.md").stream().skip(1).toList());

        // Then: Java, kcat, two libraries for Python, and Node
        user.follow(new Step("./sluice consume orders --client-config client.properties", false, "hello\n".repeat(5)));
    }

    private void followTheGuideToKafkaStreams() throws Exception {
        // Maven has the jars of Kafka's distribution, but not its scripts.
        Path home = folder.resolve("kafka");
        Path tool = Files.createDirectories(home.resolve("bin")).resolve("kafka-streams-groups.sh");
        Command java = Command.java("kafka-tools-4.3.1", "org.apache.kafka.tools.streams.StreamsGroupCommand");
        Files.writeString(tool, "#!/bin/sh\nexec '" + String.join("' '", java.words()) + "' \"$@\"\n");
        assertThat(tool.toFile().setExecutable(true)).isTrue();
        Files.createSymbolicLink(home.resolve("libs"), INSTALLED.resolve("kafka-streams-4.3.1"));
        user.export("KAFKA_HOME", home.toString());
        String[] parts = Files.readString(Checkout.file("docs/guides/kafka-streams.md"))
                .replace("java -cp", "java " + QuickJvm.OPTIONS + " -cp")
                .replace("group.protocol=streams\n", "group.protocol=streams\ntransaction.timeout.ms=120000\n")
                .split("with Ctrl-C", -1);
        assertThat(parts).hasSize(2);

        follow(Step.of(parts[0]));
        user.stop("WordCount.java");
        user.stop("consume word-counts");
        follow(Step.of(parts[1]));
    }

    private static List<Step> steps(String guide) throws IOException {
        List<Step> steps = Step.of(Files.readString(Checkout.file("docs/guides/" + guide)));
        assertThat(steps).as(guide).isNotEmpty();
        return steps;
    }

    private void follow(List<Step> steps) throws Exception {
        for (Step step : steps) {
            // Debian's Python is the one that has the clients.
            String commands = step.commands().replaceAll("(?m)^python3 ", "/usr/bin/python3 ");
            if (step.output().isEmpty() && !step.keepsRunning()) {
                user.type(commands).awaitEnd();
            } else {
                user.follow(new Step(commands, step.keepsRunning(), step.output()));
            }
        }
    }
}
