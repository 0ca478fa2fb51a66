/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.core.ConditionFactory;

/** A program that runs until the test ends it. Its output is kept in {@code target/programs}. */
public final class Daemon implements AutoCloseable {
    private static final Path LOGS = Path.of("target", "programs");
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int ERROR_CHARACTERS_SHOWN = 8_000;

    private final String name;
    private final Command command;
    private Process process;
    private int starts;

    /** Starts the program. The name is used for its log files. */
    public Daemon(String name, Command command) throws IOException {
        this.name = name;
        this.command = command;
        Files.createDirectories(LOGS);
        start();
    }

    public void start() {
        starts++;
        process = command.start(log("out"), log("err"));
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Fails with the program's last errors if it has exited. */
    public void assertAlive() throws IOException {
        if (!isAlive()) {
            String errors = Files.readString(log("err"));
            throw new AssertionError("%s exited with code %d:%n%s"
                    .formatted(
                            name,
                            process.exitValue(),
                            errors.substring(Math.max(0, errors.length() - ERROR_CHARACTERS_SHOWN))));
        }
    }

    /** Begins a wait that fails at once if the program exits. */
    public ConditionFactory awaiting(String what) {
        return await(what + "; see " + log("err")).atMost(PATIENCE).failFast(this::assertAlive);
    }

    /** What the program has printed since its last start. */
    public String output() throws IOException {
        return Files.readString(log("out"));
    }

    /** Writes a line to the program and returns the next line that it prints. */
    public String ask(String line) throws IOException {
        int before = output().length();
        process.outputWriter(UTF_8).append(line).append('\n').flush();
        return awaiting("answer to " + line)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> output().substring(before), answer -> answer.endsWith("\n"))
                .strip();
    }

    /** Closes the program's input and waits for the exit. */
    public void endInput() throws IOException {
        process.getOutputStream().close();
        await("the exit of " + name).until(() -> !isAlive());
    }

    /** Sends SIGKILL and waits for the exit. */
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }

    private Path log(String stream) {
        return LOGS.resolve(name + "." + starts + "." + stream);
    }
}
