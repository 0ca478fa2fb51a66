/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** The words of a command that is printed for somebody to type into the shell from which Sluice was called. */
final class ShellWords {
    private static final String NAME = "sluice";

    private ShellWords() {}

    /** How that shell starts this program. The launcher sets {@code sluice.home}. */
    static String program() {
        String home = System.getProperty("sluice.home");
        return home == null
                ? NAME
                : program(
                        Path.of(home),
                        Objects.requireNonNullElse(System.getenv("PATH"), ""),
                        Path.of("").toAbsolutePath());
    }

    /** @param home the real path of the distribution */
    static String program(Path home, String searchPath, Path workingFolder) {
        if (starts(workingFolder.resolve(NAME), home)) {
            return "./" + NAME;
        }
        boolean installed = Stream.of(searchPath.split(File.pathSeparator))
                .map(folder -> workingFolder.resolve(folder).resolve(NAME))
                .filter(ShellWords::isProgram)
                .limit(1)
                .anyMatch(found -> starts(found, home));
        if (installed) {
            return NAME;
        }
        Path launcher = launcher(home);
        return quoted(launcher.startsWith(workingFolder) ? workingFolder.relativize(launcher) : launcher);
    }

    /** A path as one word. */
    static String quoted(Path path) {
        String text = path.toString();
        return text.matches("[\\p{L}\\w./:+@-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /** Whether it is the launcher, a link to it, or the script of the checkout in which the distribution was built. */
    private static boolean starts(Path script, Path home) {
        try {
            Path real = script.toRealPath();
            return isProgram(real) && (real.equals(launcher(home)) || home.startsWith(real.resolveSibling("deploy")));
        } catch (IOException missing) {
            return false;
        }
    }

    private static boolean isProgram(Path file) {
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }

    private static Path launcher(Path home) {
        return home.resolve("bin").resolve(NAME);
    }
}
