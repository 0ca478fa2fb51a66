/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.readme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A window with a shell: some commands, and all that they print. */
final class Terminal implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final String commands;
    private final Process process;
    private final Path screen;

    private Terminal(String commands, Process process, Path screen) {
        this.commands = commands;
        this.process = process;
        this.screen = screen;
    }

    /**
     * Types commands in a new one.
     *
     * @param wrapper the words that stand before the shell's
     */
    static Terminal open(Path folder, List<String> wrapper, Map<String, String> environment, String commands)
            throws IOException {
        Path screen = Files.createTempFile("terminal", ".out");
        List<String> words = new ArrayList<>(wrapper);
        words.addAll(List.of("bash", "-ec", commands));
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(screen.toFile());
        builder.environment().putAll(environment);
        return new Terminal(commands, builder.start(), screen);
    }

    String commands() {
        return commands;
    }

    String screen() {
        try {
            return Files.readString(screen);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for some output of commands that keep running. */
    void awaitOutput(Pattern shown) {
        await("output").atMost(PATIENCE).untilAsserted(() -> {
            assertThat(screen()).containsPattern(shown);
            assertThat(process.isAlive())
                    .as("keeps running; it said: %s", screen())
                    .isTrue();
        });
    }

    /** Waits until the commands have ended, which they must have done well. */
    void awaitEnd() throws InterruptedException {
        assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .as("ended; it said: %s", screen())
                .isTrue();
        assertThat(process.exitValue()).as("exit code; it said: %s", screen()).isZero();
    }

    @Override
    public void close() {
        List<ProcessHandle> all = Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList();
        all.forEach(ProcessHandle::destroy);
        all.forEach(one -> one.onExit().join());
        try {
            Files.delete(screen);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
