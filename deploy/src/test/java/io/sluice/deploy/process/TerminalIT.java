/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cli.Cli;
import io.sluice.cli.sql.MockSqlNode;
import io.sluice.deploy.process.Distribution.Running;
import io.sluice.testing.Requirement;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** What a person sees who types: the commands in a terminal, which {@code script} (util-linux) makes for them. */
@Tag("slow")
@Isolated("Cli replaces System.out")
class TerminalIT {
    private static final String END_OF_INPUT = "\u0004";

    @TempDir
    private static Path data;

    @TempDir
    private static Path home;

    private static Running broker;

    /** For commands that only prepare a topic or look at it. */
    private final Cli cli = new Cli(broker.bootstrap());

    @BeforeAll
    static void start() throws Exception {
        broker = Distribution.start(data);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    /** A command, and all that its terminal shows. */
    private static final class Terminal implements AutoCloseable {
        private final Process process;
        private final StringBuffer shown = new StringBuffer();

        Terminal(String command) throws IOException {
            Requirement.SCRIPT.check();
            process = new ProcessBuilder(
                            "script",
                            "--quiet",
                            "--return",
                            "--flush",
                            "--command",
                            // A build that runs in the background passes on that it ignores Ctrl-C.
                            "exec env --default-signal=INT HOME='" + home + "' TERM=xterm '" + Distribution.launcher()
                                    + "' " + command + " -b " + broker.bootstrap(),
                            "/dev/null")
                    .redirectErrorStream(true)
                    .start();
            Thread reader = new Thread(this::read, "terminal");
            reader.setDaemon(true);
            reader.start();
        }

        private void read() {
            try (BufferedReader from = process.inputReader(UTF_8)) {
                for (int c = from.read(); c >= 0; c = from.read()) {
                    shown.append((char) c);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void await(String text) {
            Awaitility.await().untilAsserted(() -> assertThat(shown.toString()).contains(text));
        }

        void type(String text) throws IOException {
            OutputStream keys = process.getOutputStream();
            keys.write(text.getBytes(UTF_8));
            keys.flush();
        }

        int exitCode() throws InterruptedException {
            assertThat(process.waitFor(90, TimeUnit.SECONDS)).as("%s", shown).isTrue();
            return process.exitValue();
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }

    /** In a process, which takes long enough for a progress line to be due. */
    private static String consume(String topic) throws Exception {
        return Distribution.run("consume", topic, "-b", broker.bootstrap()).text();
    }

    @Test
    void aPersonWhoTypesRecordsIsToldHowAndNotDisturbed() throws Exception {
        try (Terminal terminal = new Terminal("produce typed")) {
            // When two lines are typed, with time for a progress line between them
            terminal.await("one record a line, Ctrl-D ends");
            terminal.type("first\n");
            Awaitility.await().until(() -> consume("typed").equals("first\n"));
            terminal.type("second\n");
            Awaitility.await().until(() -> consume("typed").equals("first\nsecond\n"));
            String whileTyping = terminal.shown.toString();
            terminal.type(END_OF_INPUT);

            // Then
            assertThat(terminal.exitCode()).isZero();
            assertThat(whileTyping).doesNotContain("record (", "records (");
            terminal.await("2 records (11 B) to typed in");
        }
    }

    @Test
    void aDangerousCommandAsks() throws Exception {
        Cli.succeeded(cli.run("a\n", "produce", "purged"));
        for (String answer : new String[] {"\n", "n\n", "y\n"}) {
            assertThat(cli.out("consume", "purged")).isEqualTo("a\n");
            try (Terminal terminal = new Terminal("topics purge purged")) {
                terminal.await("This will delete 1 record of purged. Continue? [y/N] ");
                terminal.type(answer);
                terminal.await(answer.equals("y\n") ? "deleted 1 record of purged" : "cancelled, nothing was changed");
                assertThat(terminal.exitCode()).isEqualTo(answer.equals("y\n") ? 0 : 1);
            }
        }
        assertThat(cli.out("consume", "purged")).isEmpty();
    }

    @Test
    void theSqlPromptOutlivesALiveQueryAndRemembersStatements() throws Exception {
        try (MockSqlNode node = new MockSqlNode();
                Terminal terminal = new Terminal("sql --http " + node.url())) {
            node.events(MockSqlNode.LIVE, false);
            node.done("created");

            // When a query of two lines is ended with Ctrl-C, and another statement follows
            terminal.await("sql> ");
            terminal.type("SELECT '!a;\\'\r");
            terminal.await("...> ");
            terminal.type("FROM t EMIT CHANGES;\r");
            terminal.await("pen");
            terminal.type("\u0003");
            Awaitility.await().untilAsserted(() -> assertThat(terminal.shown).containsSubsequence("(1 row)", "sql> "));
            terminal.type("CREATE SINK CONNECTOR c WITH (key = 'hush');\rexit\r");

            // Then
            assertThat(terminal.exitCode()).isZero();
            assertThat(node.requests()).hasSize(2).first().asString().contains("SELECT '!a;\\\\'\\nFROM t");
            Path history = home.resolve(".sluice_sql_history");
            assertThat(history).content().contains("EMIT CHANGES").doesNotContain("hush");
            assertThat(Files.getPosixFilePermissions(history)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void theLastRecordsAreFollowedByNewOnes() throws Exception {
        Cli.succeeded(cli.run("a\nb\n", "produce", "followed"));
        try (Terminal terminal = new Terminal("consume followed --last 1 --follow --limit 2")) {
            terminal.await("b\r\n");
            Cli.succeeded(cli.run("c\n", "produce", "followed"));

            assertThat(terminal.exitCode()).isZero();
            terminal.await("b\r\nc\r\n");
            assertThat(terminal.shown.toString()).doesNotContain("a\r\n");
        }
    }
}
