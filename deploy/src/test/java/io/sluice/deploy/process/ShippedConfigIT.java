/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cli.Cli;
import io.sluice.settings.BrokerSettings;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code config/sluice.properties} of the distribution: its examples work, and whoever edits it gets what is written there. */
@Tag("slow")
@Isolated("Cli replaces System.out")
class ShippedConfigIT {
    private static final Path SHIPPED = Distribution.launcher()
            .resolveSibling("../config/sluice.properties")
            .normalize();

    @TempDir
    private Path folder;

    private Path installed;

    /** A distribution whose file can be edited. */
    @BeforeEach
    void install() throws IOException {
        installed = folder.resolve("installed");
        Files.createDirectories(installed.resolve("bin"));
        Files.createDirectories(installed.resolve("config"));
        Path original = Distribution.launcher().getParent().getParent();
        Files.copy(Distribution.launcher(), installed.resolve("bin/sluice"));
        assertThat(installed.resolve("bin/sluice").toFile().setExecutable(true)).isTrue();
        Files.createSymbolicLink(installed.resolve("lib"), original.resolve("lib"));
    }

    /** So that deleting the folder does not lead out of it. */
    @AfterEach
    void uninstall() throws IOException {
        Files.delete(installed.resolve("lib"));
    }

    static List<String> examples() {
        try {
            return Files.readAllLines(SHIPPED).stream()
                    .filter(line -> line.matches("#\\S+=.*"))
                    .map(line -> line.substring(1))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Each line alone is a valid configuration, and says what is the default. */
    @ParameterizedTest
    @MethodSource("examples")
    void anExampleIsTheDefault(String line) throws Exception {
        Map<String, String> values = values(line);
        BrokerSettings settings = BrokerSettings.parse(values);

        assertThat(values).hasSize(1).allSatisfy((key, value) -> {
            assertThat(settings.string(key)).isEqualTo(value);
            assertThat(BrokerSettings.defaults().string(key)).isEqualTo(value);
        });
        assertThat(settings.withoutEffect()).isEmpty();
    }

    private static Map<String, String> values(String line) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(line));
        Map<String, String> values = new HashMap<>();
        properties.forEach((key, value) -> values.put((String) key, (String) value));
        return values;
    }

    @Test
    void whatIsWrittenThereCounts() throws Exception {
        // Given every example switched on, and one changed
        String edited = Files.readString(SHIPPED)
                .replaceAll("(?m)^#(?=\\S+=)", "")
                .replace("num.partitions=1", "num.partitions=7");
        Files.writeString(installed.resolve("config/sluice.properties"), edited);

        // When
        try (Distribution.Running broker =
                Distribution.start(installed.resolve("bin/sluice"), folder.resolve("data"), Map.of())) {
            Cli cli = new Cli(broker.bootstrap());
            cli.out("topics", "create", "t");

            // Then
            assertThat(cli.out("topics", "list", "--json")).contains("\"partitions\" : 7");
        }
    }

    @Test
    void aMistakeNamesTheFile() throws Exception {
        Path file = installed.resolve("config/sluice.properties");
        Files.writeString(file, "sluice.partition.max=7\n");

        Process process = new ProcessBuilder(installed.resolve("bin/sluice").toString(), "start")
                .directory(folder.toFile())
                .start();

        assertThat(new String(process.getErrorStream().readAllBytes(), UTF_8))
                .isEqualTo("sluice: " + file.toRealPath()
                        + ": sluice.partition.max: unknown key; did you mean sluice.partitions.max?\n");
        assertThat(process.waitFor()).isEqualTo(2);
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).containsExactly(installed);
        }
    }

    @Test
    void anotherFileReplacesIt() throws Exception {
        Files.writeString(installed.resolve("config/sluice.properties"), "sluice.partition.max=7\n");
        Path other = Files.writeString(folder.resolve("other.properties"), "num.partitions=3\n");

        try (Distribution.Running broker = Distribution.start(
                installed.resolve("bin/sluice"), folder.resolve("data"), Map.of(), "--config", other.toString())) {
            assertThat(broker.readyLine()).isNotEmpty();
        }
    }
}
