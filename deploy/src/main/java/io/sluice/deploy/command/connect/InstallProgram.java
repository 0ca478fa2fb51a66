/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command.connect;

import io.sluice.deploy.command.CommandFailure;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;

/**
 * Runs the installer in {@code lib/connect}. It gets a class loader of its own and not a process, so that it has the
 * proxies and the trust store of {@code SLUICE_JAVA_OPTS}, and ends with the command.
 */
final class InstallProgram {
    private static final String MAIN = "io.sluice.connect.install.InstallMain";

    private InstallProgram() {}

    /** Returns the exit code; the installer has then printed its line. */
    static int run(List<String> words, CommandLine command) throws IOException, ReflectiveOperationException {
        Path libraries =
                Path.of(System.getProperty("sluice.home", ""), "lib", "connect").toAbsolutePath();
        Path jar = libraries.resolve("sluice-connect-install.jar");
        if (!Files.exists(jar)) {
            throw CommandFailure.failed(jar + " is missing; unpack or build Sluice again");
        }
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            thread.setContextClassLoader(loader);
            return (int) loader.loadClass(MAIN)
                    .getMethod("run", List.class, Path.class, PrintWriter.class, PrintWriter.class)
                    .invoke(null, words, libraries, command.getOut(), command.getErr());
        } catch (InvocationTargetException unexpected) {
            throw CommandFailure.failed("the installer failed: " + unexpected.getCause(), unexpected.getCause());
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
