/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Keeps Sluice's own connectors at the version of the node. Their plugins contain a copy of a jar of the distribution,
 * because a link would still lead into the folder of the old archive after an upgrade.
 */
final class BundledConnectors {
    private static final String JAR = "sluice-connectors.jar";

    /** {@code NAME/JAR}, or one folder deeper in a plugin that was packed on another machine. */
    private static final int DEPTH = 3;

    private BundledConnectors() {}

    /** Call it before the worker can start. A failure is only a warning, because it must not keep the node down. */
    static void update(Path home, Path plugins, Consumer<String> warnings) {
        Path current = home.resolve("lib/connect").resolve(JAR);
        if (!Files.isDirectory(plugins) || !Files.exists(current)) {
            return;
        }
        List<Path> copies;
        try (Stream<Path> files = Files.walk(plugins, DEPTH, FileVisitOption.FOLLOW_LINKS)) {
            copies = files.filter(file -> file.endsWith(JAR))
                    .filter(file -> !plugins.relativize(file).toString().startsWith("."))
                    .toList();
        } catch (IOException | UncheckedIOException failure) {
            warnings.accept("can't check the versions of the plugins in " + plugins + ": " + failure);
            return;
        }
        for (Path copy : copies) {
            String plugin = plugins.relativize(copy).getName(0).toString();
            try {
                if (Files.mismatch(current, copy) >= 0) {
                    Path draft = Files.copy(
                            current, copy.resolveSibling("." + JAR + ".new"), StandardCopyOption.REPLACE_EXISTING);
                    Files.move(draft, copy, StandardCopyOption.ATOMIC_MOVE);
                    warnings.accept("the plugin " + plugin + " now has the connectors of this version of Sluice;"
                            + " to update its drivers too, repeat its sluice connect install");
                }
            } catch (IOException failure) {
                warnings.accept("the plugin " + plugin + " has the connectors of another version of Sluice, and can't"
                        + " be updated (" + failure + "); repeat its sluice connect install");
            }
        }
    }
}
