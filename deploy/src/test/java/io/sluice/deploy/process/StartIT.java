/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.deploy.process.Distribution.Running;
import io.sluice.testing.Requirement;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.TestCertificate;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code sluice start}: where it listens, what it says, and how it ends. */
@Tag("slow")
class StartIT {
    @TempDir
    private Path folder;

    @Test
    void aPortIsAnAddressOnThisMachine() throws Exception {
        int kafka = ReservedPorts.next();
        int http = ReservedPorts.next();
        try (Running broker = Distribution.start(
                folder.resolve("data"), "--kafka", Integer.toString(kafka), "--http", Integer.toString(http))) {
            assertThat(broker.readyLine()).endsWith(" kafka=127.0.0.1:" + kafka + " http=127.0.0.1:" + http + "\n");
        }
    }

    @Test
    void theFirstLineOfTheLogSaysWhatIsStarted() throws Exception {
        Path data = folder.resolve("data");
        Path log = folder.resolve("sluice.log");
        try (Running broker = Distribution.start(data, "--log-level", "info", "--log-file", log.toString())) {
            assertThat(broker.process().isAlive()).isTrue();
            assertThat(Files.readAllLines(log).get(0))
                    .containsPattern("Sluice \\d\\S+ starts as node 1: data=" + data + " ")
                    .contains("listeners=[PLAINTEXT://127.0.0.1:0] http=127.0.0.1:0 config=")
                    .endsWith("config/sluice.properties");
        }
    }

    @Test
    void atATerminalTheReadyLineSaysWhereTheDataIsAndThatThePortUsesHttps() throws Exception {
        Requirement.SCRIPT.check();

        // Given: a terminal of its own, in a folder of its own
        Path typed = Files.createFile(folder.resolve("typescript"));
        Properties tls = new Properties();
        tls.putAll(TestCertificate.authority("CN=ca").localhost().settings());
        try (Writer out = Files.newBufferedWriter(folder.resolve("tls"))) {
            tls.store(out, null);
        }
        Process terminal = new ProcessBuilder(
                        "script",
                        "-qefc",
                        "exec '" + Distribution.launcher()
                                + "' start --kafka 0 --http https://127.0.0.1:0 --config tls",
                        typed.toString())
                .directory(folder.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            Awaitility.await("ready line")
                    .untilAsserted(() -> assertThat(Files.readString(typed))
                            .containsPattern("ready: kafka=127\\.0\\.0\\.1:\\d+ http=https://127\\.0\\.0\\.1:\\d+ data="
                                    + Pattern.quote(folder.toRealPath() + "/data") + "\\R"));
        } finally {
            terminal.descendants().forEach(ProcessHandle::destroy);
            terminal.waitFor();
        }
    }

    @Test
    void httpTellsProbesAndPrometheus() throws Exception {
        try (Running broker = Distribution.start(folder.resolve("data"))) {
            assertThat(get(broker.http() + "/health/live")).isEqualTo("alive\n");
            assertThat(get(broker.http() + "/health/ready")).startsWith("ready: leads ");
            assertThat(get(broker.http() + "/metrics")).contains("\nsluice_node_ready{node=\"1\"} 1.0\n");
            assertThat(broker.stop()).as("stderr: %s", broker.stderr()).isZero();
            assertThat(broker.warnings()).isEmpty();
        }
    }

    @Test
    void thereNeedBeNoHttp() throws Exception {
        try (Running broker = Distribution.start(folder.resolve("data"), "--http", "none")) {
            assertThat(broker.readyLine()).doesNotContain("http=");
        }
    }

    @Test
    void systemdLearnsOfASingleNodeWhenItServesAndTheJournalGetsPriorities() throws Exception {
        List<String> journal = journalUntilNotified("-D", "log.dirs=first,second");

        assertThat(journal)
                .anyMatch(line -> line.matches("<4>.* WARN .*only the first directory.*"))
                .anyMatch(line -> line.matches("<6>.* INFO .*starts as node 1.*"))
                .anyMatch(line -> line.matches("<6>Sluice \\S+ ready: .*"));
    }

    @Test
    void systemdLearnsOfANodeThatStillWaitsForItsPeers() throws Exception {
        String own = "127.0.0.1:" + ReservedPorts.next();

        List<String> journal = journalUntilNotified(
                "--akka", own, "--seeds", own + ",127.0.0.1:" + ReservedPorts.next(), "--voters", "1,2,3");

        assertThat(journal).isNotEmpty().noneMatch(line -> line.contains("ready: kafka="));
    }

    /** Starts a node with systemd's variables, a file as its journal, and a stand-in for systemd-notify. */
    private List<String> journalUntilNotified(String... options) throws Exception {
        Requirement.LINUX.check();
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-ec", """
                printf '#!/bin/sh\\necho "notified $*"\\n' > systemd-notify
                chmod +x systemd-notify
                exec env PATH="$PWD:$PATH" NOTIFY_SOCKET="$PWD/notify" JOURNAL_STREAM="$(stat -c %d:%i journal)" \
                    "$0" start --kafka 0 --http 0 --log-level info "$@"
                """, Distribution.launcher().toString());
        builder.command().addAll(List.of(options));
        Path journal = folder.resolve("journal");
        Process node = builder.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(journal.toFile()))
                .start();
        try {
            Awaitility.await().untilAsserted(() -> assertThat(journal).content().contains("notified --ready"));
            return Files.readAllLines(journal).stream()
                    .takeWhile(line -> !line.contains("notified --ready"))
                    .toList();
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    private static String get(String uri) throws Exception {
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(URI.create(uri)).build(), BodyHandlers.ofString())
                .body();
    }
}
