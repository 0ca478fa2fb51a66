/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.CommandFailure;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * A program in a folder of {@code lib}, whose libraries are not on the broker's class path. It gets a class loader of its
 * own and not a process, so that it has the proxies and the trust store of {@code SLUICE_JAVA_OPTS}, and ends with the command.
 *
 * @param main a class with one public static method {@code run}, which takes only types of the JDK
 */
public record BundledProgram(String folder, String jar, String main) {
    public Path libraries() {
        return Path.of(System.getProperty("sluice.home", ""), "lib", folder).toAbsolutePath();
    }

    /** Returns the exit code; the program has then printed its line. */
    public int run(Object... arguments) throws IOException, ReflectiveOperationException {
        Path file = libraries().resolve(jar);
        if (!Files.exists(file)) {
            throw CommandFailure.failed(file + " is missing; unpack or build Sluice again");
        }
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {file.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            thread.setContextClassLoader(loader);
            return (int) Arrays.stream(loader.loadClass(main).getMethods())
                    .filter(method -> method.getName().equals("run"))
                    .findFirst()
                    .orElseThrow()
                    .invoke(null, arguments);
        } catch (InvocationTargetException unexpected) {
            throw CommandFailure.failed(jar + " failed: " + unexpected.getCause(), unexpected.getCause());
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
