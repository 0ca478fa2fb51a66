/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.access.RightsTable.Row;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the requests of {@link RightsIT} to Apache Kafka with its StandardAuthorizer, and compares the answers. Run {@code bench/setup.sh} first,
 * or name a directory with Kafka's jars in {@code -Dsluice.kafka.libs}.
 */
@Tag("slow")
class KafkaRightsIT {
    private static final Path LIBS = Path.of(System.getProperty("sluice.kafka.libs", "../bench/target/kafka"));

    @Test
    void sluiceAllowsAndRefusesWhatKafkaDoes(@TempDir Path folder) throws Exception {
        RightsTable kafka = ofKafka(folder.resolve("kafka"));
        RightsTable sluice = RightsTable.ofSluice(folder.resolve("sluice"));

        List<String> differences = new ArrayList<>();
        for (Row row : RightsTable.ROWS) {
            String expected = comparable(row, kafka.answers().get(row));
            String actual = comparable(row, sluice.answers().get(row));
            if (!actual.equals(expected)) {
                differences.add("\n" + row + "\n  Kafka:  " + expected + "\n  Sluice: " + actual);
            }
        }
        assertThat(differences)
                .as("differences in %d requests", RightsTable.ROWS.size())
                .isEmpty();
    }

    /** Refusals must be equal in every field but the message. Of other answers, only what depends on rights is compared. */
    private static String comparable(Row row, Answer answer) {
        if (!row.isPermitted() && !answer.errors().isEmpty()) {
            return withoutIntendedDifferences(row, answer);
        }
        return "denials " + answer.denials() + ", rights " + answer.reportedRights() + ", shows hidden names: "
                + answer.text().contains("'" + Scene.HIDDEN);
    }

    private static String withoutIntendedDifferences(Row row, Answer answer) {
        String text = answer.text();
        return switch (row.use().rule()) {
            // Both mean that there are none.
            case FETCH -> text.replace("abortedTransactions=[]", "abortedTransactions=null");
            // Kafka fails with UNKNOWN_SERVER_ERROR on an unknown topic id, and writes 0 for a leader that it does not
            // name.
            case SHARE_FETCH, SHARE_ACKNOWLEDGE ->
                row.kind() == RightsTable.Kind.MISSING
                        ? "refused"
                        : text.replace("leaderId=0, leaderEpoch=0", "leaderId=-1, leaderEpoch=-1");
            // Kafka reveals the id of a denied topic, and so that it exists.
            case ALTER_SHARE_GROUP_OFFSETS -> text.replaceAll("id:[\\w-]+", "none");
            default -> text;
        };
    }

    private static RightsTable ofKafka(Path folder) throws Exception {
        assertThat(LIBS).as("Kafka's jars; run bench/setup.sh").isDirectory();
        int port = ReservedPorts.next();
        int controllerPort = ReservedPorts.next();
        ProcessHandle kafka = start(folder, port, controllerPort);
        try {
            await().ignoreExceptions()
                    .untilAsserted(() -> Account.ROOT.connect(port).close());
            return RightsTable.of(port);
        } finally {
            kafka.destroyForcibly();
            kafka.onExit().get(90, TimeUnit.SECONDS);
        }
    }

    private static ProcessHandle start(Path folder, int port, int controllerPort) throws IOException {
        Map<String, String> settings = BrokerFixture.settings(RightsTable.ACCOUNTS);
        settings.put("listeners", "PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + controllerPort);
        settings.put("advertised.listeners", settings.get("listeners"));
        settings.put("controller.quorum.voters", "1@127.0.0.1:" + controllerPort);
        // Kafka's broker does not log in at its controller.
        settings.put("super.users", "User:root;User:ANONYMOUS");
        var script = new ProcessBuilder("../bench/kafka-peer/start.sh", Integer.toString(port), folder.toString());
        settings.forEach((key, value) -> script.command().add(key + "=" + value));
        script.environment().put("LIBS", LIBS.toString());
        script.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
        try (var output = script.start().inputReader()) {
            String pid = output.readLine();
            assertThat(pid)
                    .as("Kafka's process: %s", Files.readString(folder.resolve("log/format.log")))
                    .isNotNull();
            return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
        }
    }
}
