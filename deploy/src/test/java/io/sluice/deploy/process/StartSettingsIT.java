/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cli.Cli;
import io.sluice.deploy.process.Distribution.Result;
import io.sluice.deploy.process.Distribution.Running;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code sluice start}: where its settings come from, and what it says about wrong ones. */
@Tag("slow")
@Isolated("Cli replaces System.out")
class StartSettingsIT {
    @TempDir
    private Path folder;

    @Test
    void settingsComeFromAFileAndFromTheCommandLineWhichWins() throws Exception {
        Path config = Files.writeString(folder.resolve("sluice.properties"), "num.partitions=3\nnode.id=7\n");
        try (Running broker =
                Distribution.start(folder.resolve("data"), "--config", config.toString(), "-D", "num.partitions=5")) {
            Cli cli = new Cli(broker.bootstrap());
            cli.out("topics", "create", "t");

            assertThat(cli.out("cluster", "nodes", "--json")).contains("\"node\" : 7");
            assertThat(cli.out("topics", "list", "--json")).contains("\"partitions\" : 5");
        }
    }

    @Test
    void theConfigurationOfABrokerWithZooKeeperStartsAndItsOldKeysAreNamed() throws Exception {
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
            assertThat(broker.warnings())
                    .hasLineCount(4)
                    .contains(
                            "inter.broker.protocol.version: without effect",
                            "num.io.threads: without effect",
                            "this node runs alone");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--dtaa x | Unknown options: '--dtaa', 'x' (did you mean --data?); see sluice start --help",
                "-D sluice.partition.max=3 | -D: sluice.partition.max",
                "-D num.partitions=many | -D: num.partitions=many",
                "--kafka nowhere | --kafka nowhere: must be like host:port",
                "--kafka 90920 | --kafka 127.0.0.1:90920: the port must be from 0 to 65535",
                "--akka nowhere | --akka nowhere: must be like host:port",
                "--node -1 | --node -1: must be a whole number, at least 0",
                "--config missing.properties | --config: can't read missing.properties: no such file",
                "--http nowhere | --http nowhere: must be like host:port",
                "--http 127.0.0.1:80800 | --http 127.0.0.1:80800: the port must be from 0 to 65535",
                "--voters 1,2,3 | --voters 1,2,3: needs seeds, like --seeds HOST:PORT,HOST:PORT",
                "--log-level loud | --log-level: \"loud\" is not error, warn, info, debug or trace",
            })
    void aWrongOptionOrKeyIsOneLineAndExitCode2(String arguments, String beginning) throws Exception {
        String data = folder.resolve("data").toString();

        Result result = Distribution.run(("start --data " + data + " " + arguments).split(" "));

        result.refused(beginning);
        assertThat(Path.of(data)).as("nothing was made").doesNotExist();
    }

    @Test
    void anUnknownKeyNamesTheNearestKnownOne() throws Exception {
        Result result =
                Distribution.run("start", "--data", folder.resolve("data").toString(), "-D", "log.retention.mss=1");

        result.refused("-D: log.retention.mss");
        assertThat(result.stderr()).contains("log.retention.ms");
    }
}
