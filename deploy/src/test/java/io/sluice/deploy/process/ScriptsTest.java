/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.Checkout;
import io.sluice.testing.Requirement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher with a stand-in for Java, and the other scripts and files that users run. */
class ScriptsTest {
    /** Like the JVM, it writes the class archive however the run ends. */
    private static final String JAVA = """
            #!/bin/sh
            for word; do
                case $word in -XX:ArchiveClassesAtExit=*) printf new > "${word#*=}" ;; esac
            done
            printf '%s' "$LANGUAGE"
            [ "$EXIT_CODE" = 0 ] || exit "$EXIT_CODE"
            """;

    /** What the node of a "prepare" does. */
    private static final String REHEARSAL = """
            [ -n "${SLUICE_REHEARSAL:-}" ] || SLUICE_REHEARSAL=addresses sh bin/sluice prepare
            """;

    private static final String REFUSING_LAUNCHER = """
            #!/bin/sh
            case $* in
                "start --check --node 1") echo checked >&2; exit "$EXIT_CODE" ;;
                "start --node 1") echo started; exit 2 ;;
            esac
            """;

    @TempDir
    private Path home;

    private Path launcher;
    private Path archive;

    private record Result(int exitCode, String output) {}

    @BeforeEach
    void aDistribution() throws IOException {
        Files.createDirectories(home.resolve("bin"));
        Files.createDirectories(home.resolve("lib"));
        launcher = Files.copy(Path.of("src/dist/bin/sluice"), home.resolve("bin/sluice"));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");
        assertThat(Files.writeString(home.resolve("bin/java"), JAVA).toFile().setExecutable(true))
                .isTrue();
        archive = Files.writeString(home.resolve("lib/sluice-25.0.1-node.jsa"), "old");
    }

    @ParameterizedTest
    @ValueSource(strings = {"prepare --help", "prepare -h", "help prepare", "prepare --quickly"})
    void helpAndMistakesKeepTheArchive(String words) throws Exception {
        run(0, "sh", launcher, words);

        assertOnlyArchive("old");
    }

    @Test
    void aPrepareThatFailsKeepsTheArchive() throws Exception {
        assertThat(run(1, "sh", launcher, "prepare").exitCode()).isEqualTo(1);

        assertOnlyArchive("old");
    }

    @Test
    void aPrepareThatSucceedsRemovesOtherArchives() throws Exception {
        Files.writeString(home.resolve("lib/sluice-25.0.0-node.jsa"), "older");
        Files.writeString(home.resolve("lib/sluice-25.0.1.jsa"), "of an earlier build");

        assertThat(run(0, "sh", launcher, "prepare").exitCode()).isZero();

        assertOnlyArchive("new");
    }

    @ParameterizedTest
    @CsvSource({"start, node", "topics list, commands"})
    void aNodeAndTheCommandsHaveTheirOwnArchives(String words, String program) throws Exception {
        Files.writeString(home.resolve("lib/sluice-25.0.1-commands.jsa"), "old");
        Files.writeString(home.resolve("bin/java"), "#!/bin/sh\necho \"$@\"\n");

        Result result = run(0, "sh", launcher, words);

        assertThat(result.output())
                .containsOnlyOnce("-XX:SharedArchiveFile=")
                .contains("/lib/sluice-25.0.1-" + program + ".jsa ");
    }

    @Test
    void aPrepareKeepsTheArchiveThatItsCommandsHaveMade() throws Exception {
        Files.writeString(home.resolve("bin/java"), JAVA + REHEARSAL);

        assertThat(run(0, "sh", launcher, "prepare").exitCode()).isZero();

        assertThat(archive).hasContent("new");
        assertThat(home.resolve("lib/sluice-25.0.1-commands.jsa")).hasContent("new");
    }

    @Test
    void messagesOfTheSystemAreNotTranslated() throws Exception {
        assertThat(run(0, "sh", launcher, "start").output()).isEqualTo("C");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "deploy/package.sh",
                "deploy/local-cluster.sh",
                "http-api/npm/pack.sh",
                "bench/setup.sh",
                "testing/system/install-clients.sh",
                "testing/system/install-browser.sh"
            })
    void aScriptOnlyExplainsItself(String name) throws Exception {
        Requirement.BASH.check();
        Path script = Files.copy(Checkout.file(name), home.resolve("bin/script"));
        List<Path> before = filesIn(home);

        Result result = run(0, "bash", script, "--help");

        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(result.output()).contains(name);
        assertThat(filesIn(home)).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"2, false, checked", "0, true, started", "1, true, started"})
    void systemdRepeatsARefusedStartUnlessASettingIsWrong(int checkExitCode, boolean repeated, String output)
            throws Exception {
        Files.writeString(launcher, REFUSING_LAUNCHER);
        assertThat(launcher.toFile().setExecutable(true)).isTrue();

        Result result = run(
                checkExitCode, "sh", Path.of("debian/usr/libexec/sluice/start").toAbsolutePath(), "--node 1");

        List<String> unit = Files.readAllLines(Path.of("debian/usr/lib/systemd/system/sluice.service"));
        assertThat(unit).anyMatch(line -> line.startsWith("ExecStart=/usr/libexec/sluice/start "));
        assertThat(unit.contains("RestartPreventExitStatus=" + result.exitCode()))
                .isEqualTo(!repeated);
        assertThat(result.output()).isEqualTo(output + "\n");
    }

    private void assertOnlyArchive(String content) throws IOException {
        assertThat(filesIn(archive.getParent())).containsExactly(archive.getParent(), archive);
        assertThat(archive).hasContent(content);
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.sorted().toList();
        }
    }

    private Result run(int exitCodeOfJava, String shell, Path script, String words) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(shell, script.toString())
                .directory(home.toFile())
                .redirectErrorStream(true);
        builder.command().addAll(List.of(words.split(" ")));
        builder.environment().put("JAVA_HOME", home.toString());
        builder.environment().put("PATH", home.resolve("bin") + ":" + System.getenv("PATH"));
        builder.environment().put("LANGUAGE", "de");
        builder.environment().put("EXIT_CODE", Integer.toString(exitCodeOfJava));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Result(process.waitFor(), output);
    }
}
