/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.deploy.process.Distribution.Result;
import io.sluice.deploy.process.Distribution.Running;
import io.sluice.testing.Requirement;
import io.sluice.testing.ReservedPorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code sluice start}: what it says, how it ends, and what keeps it from starting. */
@Tag("slow")
class StartIT {
    @TempDir
    private Path folder;

    @Test
    void settingsComeFromAFileAndFromTheCommandLineWhichWins() throws Exception {
        Path config = Files.writeString(folder.resolve("sluice.properties"), "num.partitions=3\nnode.id=7\n");
        try (Running broker =
                Distribution.start(folder.resolve("data"), "--config", config.toString(), "-D", "num.partitions=5")) {
            Distribution.run("topics", "create", "t", "-b", broker.bootstrap()).succeeded();

            assertThat(Distribution.run("cluster", "nodes", "--json", "-b", broker.bootstrap())
                            .text())
                    .contains("\"node\" : 7");
            assertThat(Distribution.run("topics", "list", "--json", "-b", broker.bootstrap())
                            .text())
                    .contains("\"partitions\" : 5");
        }
    }

    @Test
    void theConfigurationOfABrokerWithZooKeeperStartsAndItsOldKeysAreNamedInOneLine() throws Exception {
        Path config = Files.writeString(
                folder.resolve("server.properties"),
                String.join(
                        "\r\n",
                        "\uFEFFbroker.id=0",
                        "zookeeper.connect=localhost:2181",
                        "num.io.threads=8",
                        "inter.broker.protocol.version=3.6"));
        try (Running broker = Distribution.start(folder.resolve("data"), "--config", config.toString())) {
            assertThat(broker.stop()).isZero();
            assertThat(warnings(broker))
                    .hasLineCount(1)
                    .contains(
                            "without effect in Sluice: inter.broker.protocol.version, num.io.threads, zookeeper.connect");
        }
    }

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
    void atATerminalTheReadyLineSaysWhereTheDataIs() throws Exception {
        Requirement.SCRIPT.check();

        // Given: a terminal of its own, in a folder of its own
        Path typed = Files.createFile(folder.resolve("typescript"));
        Process terminal = new ProcessBuilder(
                        "script",
                        "-qefc",
                        "exec '" + Distribution.launcher() + "' start --kafka 127.0.0.1:0 --http none",
                        typed.toString())
                .directory(folder.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            Awaitility.await("ready line").untilAsserted(() -> assertThat(Files.readString(typed))
                    .containsPattern("ready: kafka=127\\.0\\.0\\.1:\\d+ data="
                            + Pattern.quote(folder.toRealPath() + "/data") + "\\R"));
        } finally {
            terminal.descendants().forEach(ProcessHandle::destroy);
            terminal.waitFor();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--dtaa x | Unknown options: '--dtaa', 'x' (did you mean --data?); see sluice start --help",
                "-D num.partition=3 | -D: num.partition",
                "-D num.partitions=many | -D: num.partitions=many",
                "--kafka nowhere | --kafka nowhere: must be like host:port",
                "--kafka 90920 | --kafka 127.0.0.1:90920: the port must be from 0 to 65535",
                "--akka nowhere | --akka nowhere: must be like host:port",
                "--node -1 | --node -1: must be a whole number, at least 0",
                "--config missing.properties | --config: can't read missing.properties: no such file",
                "--http nowhere | --http nowhere: must be like host:port",
                "--http 127.0.0.1:80800 | --http 127.0.0.1:80800: the port must be from 0 to 65535",
                "--seeds 127.0.0.1:2551 | sluice.cluster.voters=: must name the voting nodes if there are seeds",
                "--voters 1,2,3 | --voters 1,2,3: needs seeds, like --seeds HOST:PORT,HOST:PORT",
                "--log-level loud | --log-level: \"loud\" is not error, warn, info, debug or trace",
            })
    void aWrongOptionOrKeyIsOneLineAndExitCode2(String arguments, String beginning) throws Exception {
        String data = folder.resolve("data").toString();

        Result result = Distribution.run(("start --data " + data + " " + arguments).split(" "));

        refused(result, beginning);
        assertThat(Path.of(data)).as("nothing was made").doesNotExist();
    }

    @Test
    void anUnknownKeyNamesTheNearestKnownOne() throws Exception {
        Result result =
                Distribution.run("start", "--data", folder.resolve("data").toString(), "-D", "log.retention.mss=1");

        refused(result, "-D: log.retention.mss");
        assertThat(result.stderr()).contains("log.retention.ms");
    }

    @Test
    void aPortInUseIsOneLineAndExitCode2() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + other.getLocalPort();

            Result result =
                    Distribution.run("start", "--data", folder.resolve("data").toString(), "--kafka", address);

            refused(result, "can't listen for Kafka clients on " + address);
        }
    }

    @Test
    void anHttpPortInUseIsOneLineAndExitCode2() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + other.getLocalPort();

            Result result = Distribution.run(
                    "start", "--data", folder.resolve("data").toString(), "--kafka", "127.0.0.1:0", "--http", address);

            refused(result, "can't listen for HTTP on " + address);
            assertThat(result.stderr()).contains("--http none");
        }
    }

    @Test
    void httpTellsProbesAndPrometheus() throws Exception {
        try (Running broker = Distribution.start(folder.resolve("data"))) {
            assertThat(get(broker.http() + "/health/live")).isEqualTo("alive\n");
            assertThat(get(broker.http() + "/health/ready")).startsWith("ready: leads ");
            assertThat(get(broker.http() + "/metrics")).contains("\nsluice_node_ready{node=\"1\"} 1.0\n");
            assertThat(broker.stop()).as("stderr: %s", broker.stderr()).isZero();
            assertThat(warnings(broker)).isEmpty();
        }
    }

    /** Without Akka's warning about a busy machine. */
    private static String warnings(Running broker) {
        return broker.stderr().replaceAll("(?m)^.*Scheduled sending of heartbeat was delayed.*\\R", "");
    }

    @Test
    void thereNeedBeNoHttp() throws Exception {
        try (Running broker = Distribution.start(folder.resolve("data"), "--http", "none")) {
            assertThat(broker.readyLine()).doesNotContain("http=");
        }
    }

    private static String get(String uri) throws Exception {
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(URI.create(uri)).build(), BodyHandlers.ofString())
                .body();
    }

    @Test
    void aDirectoryInUseIsOneLineAndExitCode2() throws Exception {
        Path data = folder.resolve("data");
        try (Running first = Distribution.start(data)) {
            Result second = Distribution.run("start", "--data", data.toString(), "--kafka", "127.0.0.1:0");

            refused(second, "");
            assertThat(second.stderr()).contains(data.toString()).containsIgnoringCase("another");
            assertThat(first.process().isAlive()).isTrue();
        }
    }

    @Test
    void aDirectoryOfANewerFormatIsOneLineAndExitCode2() throws Exception {
        // Given a directory that a later version has written
        Path data = folder.resolve("data");
        try (Running broker = Distribution.start(data)) {
            assertThat(broker.stop()).isZero();
        }
        Path properties = data.resolve("node.properties");
        Files.writeString(
                properties, Files.readString(properties).replaceFirst("(?m)^((?:format\\.)?version)=\\d+$", "$1=999"));
        assertThat(properties).content().contains("=999");

        // When
        Result result = Distribution.run("start", "--data", data.toString(), "--kafka", "127.0.0.1:0");

        // Then
        refused(result, "");
        assertThat(result.stderr()).contains("999").contains(data.toString());
    }

    @Test
    void aDirectoryThatIsAFileIsOneLineAndExitCode2() throws Exception {
        Path file = Files.writeString(folder.resolve("file"), "not a directory");

        Result result = Distribution.run("start", "--data", file.toString(), "--kafka", "127.0.0.1:0");

        refused(result, "");
        assertThat(result.stderr()).contains(file.toString());
    }

    @Test
    void aDirectoryThatCannotBeMadeIsOneLineAndExitCode2() throws Exception {
        Requirement.LINUX.check();

        // Given: in /proc nobody may make anything, not even root
        Result result = Distribution.run("start", "--data", "/proc/sluice", "--kafka", "127.0.0.1:0");

        refused(result, "");
        assertThat(result.stderr()).contains("/proc/sluice");
    }

    private static void refused(Result result, String beginning) {
        assertThat(result.stderr()).startsWith("sluice: " + beginning).hasLineCount(1);
        assertThat(result.text()).isEmpty();
        assertThat(result.exitCode()).isEqualTo(2);
    }
}
