/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.deploy.process.Distribution.Running;
import io.sluice.testing.Requirement;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a person sees who types: the commands in a terminal, which {@code script} (util-linux) makes for them. */
@Tag("slow")
class TerminalIT {
    private static final String END_OF_INPUT = "\u0004";

    @TempDir
    private static Path data;

    private static Running broker;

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
                            "'" + Distribution.launcher() + "' " + command + " -b " + broker.bootstrap(),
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

    private static String consume(String topic, String... more) throws Exception {
        String[] words = new String[4 + more.length];
        System.arraycopy(new String[] {"consume", topic, "-b", broker.bootstrap()}, 0, words, 0, 4);
        System.arraycopy(more, 0, words, 4, more.length);
        return Distribution.run(words).text();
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
        Distribution.run("a\n".getBytes(UTF_8), java.util.Map.of(), "produce", "purged", "-b", broker.bootstrap())
                .succeeded();
        for (String answer : new String[] {"\n", "n\n", "y\n"}) {
            assertThat(consume("purged")).isEqualTo("a\n");
            try (Terminal terminal = new Terminal("topics purge purged")) {
                terminal.await("This will delete 1 record of purged. Continue? [y/N] ");
                terminal.type(answer);
                terminal.await(answer.equals("y\n") ? "deleted 1 record of purged" : "cancelled, nothing was changed");
                assertThat(terminal.exitCode()).isEqualTo(answer.equals("y\n") ? 0 : 1);
            }
        }
        assertThat(consume("purged")).isEmpty();
    }

    @Test
    void theLastRecordsAreFollowedByNewOnes() throws Exception {
        Distribution.run("a\nb\n".getBytes(UTF_8), java.util.Map.of(), "produce", "followed", "-b", broker.bootstrap())
                .succeeded();
        try (Terminal terminal = new Terminal("consume followed --last 1 --follow --limit 2")) {
            terminal.await("b\r\n");
            Distribution.run("c\n".getBytes(UTF_8), java.util.Map.of(), "produce", "followed", "-b", broker.bootstrap())
                    .succeeded();

            assertThat(terminal.exitCode()).isZero();
            terminal.await("b\r\nc\r\n");
            assertThat(terminal.shown.toString()).doesNotContain("a\r\n");
        }
    }
}
