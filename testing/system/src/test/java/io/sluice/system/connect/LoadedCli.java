/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.SluiceProcess;
import io.sluice.system.clients.Command;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs commands of the distribution in the test's JVM, which saves seconds for each. They do not get their
 * environment.
 */
public final class LoadedCli {
    private static final ClassLoader LOADER = load();

    private LoadedCli() {}

    /** Like {@link Command#run}. */
    public static List<String> run(Command command) {
        Command.Result result = tryRun(command);
        assertThat(result.exitCode()).as("exit code of %s", result).isZero();
        return result.lines();
    }

    /** The input replaces that of the whole JVM, so only one such command runs at a time. */
    static synchronized void run(Command command, String input) {
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
        try {
            run(command);
        } finally {
            System.setIn(before);
        }
    }

    /** Like {@link Command#tryRun}. */
    public static Command.Result tryRun(Command command) {
        String[] words = command.words().stream().skip(1).toArray(String[]::new);
        var out = new StringWriter();
        var err = new StringWriter();
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(LOADER);
        try {
            Method create =
                    LOADER.loadClass("io.sluice.cli.SluiceCommand").getDeclaredMethod("commandLine", String.class);
            create.setAccessible(true);
            Object line = create.invoke(null, words[0]);
            Class<?> type = line.getClass();
            type.getMethod("setOut", PrintWriter.class).invoke(line, new PrintWriter(out));
            type.getMethod("setErr", PrintWriter.class).invoke(line, new PrintWriter(err));
            int exitCode = (int) type.getMethod("execute", String[].class).invoke(line, (Object) words);
            return new Command.Result(
                    command.words(), exitCode, out.toString().lines().toList(), err.toString());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static ClassLoader load() {
        try {
            Path jar = SluiceProcess.launcher().getParent().resolveSibling("lib/sluice.jar");
            var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
            loader.loadClass("io.sluice.server.logging.Logging")
                    .getMethod("off")
                    .invoke(null);
            return loader;
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
