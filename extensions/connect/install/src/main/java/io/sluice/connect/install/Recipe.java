/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a plugin is made of.
 *
 * @param name of its folder
 * @param artifacts Maven coordinates, to fetch with their dependencies
 * @param files jars, archives and folders
 * @param connectors what it must offer; empty if its classes have to tell
 */
record Recipe(String name, List<String> artifacts, List<Path> files, List<Provider> connectors) {
    private static final Pattern COORDINATES = Pattern.compile("\\w[\\w.-]*:\\w[\\w.-]*:\\w[\\w.+-]*");
    private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,199}");

    /** The extension, a browser's count of downloads, and the version: a later version replaces an earlier one. */
    private static final Pattern AFTER_NAME =
            Pattern.compile("(?i)([-_]v?\\d+(\\..*)?| ?\\(\\d+\\).*|\\.(jar|zip|tgz|tar|tar\\.gz))$");

    /** @param source a name of the catalog, coordinates, or a path */
    static Recipe of(String source, Catalog catalog) {
        return catalog.plugin(source).orElseGet(() -> part(source, catalog.plugins()));
    }

    /** @param library the name of a driver, coordinates, or a path */
    Recipe with(String library) {
        Recipe more = part(Catalog.driver(library).orElse(library), Catalog.drivers());
        return new Recipe(name, concat(artifacts, more.artifacts), concat(files, more.files), connectors);
    }

    boolean hasShortName() {
        return !connectors.isEmpty();
    }

    Recipe named(String other) {
        if (!NAME.matcher(other).matches()) {
            throw InstallFailure.usage("\"" + other + "\" can't be the name of a plugin; choose one with --name,"
                    + " of letters, digits, dots and hyphens");
        }
        return new Recipe(other, artifacts, files, connectors);
    }

    private static Recipe part(String source, List<String> names) {
        if (COORDINATES.matcher(source).matches()) {
            return new Recipe(source.split(":", -1)[1], List.of(source), List.of(), List.of());
        }
        if (source.contains("://")) {
            throw InstallFailure.usage("can't install from an address; download the file, and install that");
        }
        Path file = Path.of(source).toAbsolutePath().normalize();
        if (source.isEmpty() || !Files.exists(file)) {
            throw InstallFailure.usage("\"" + source + "\" is not a file, a folder, GROUP:ARTIFACT:VERSION, or one of "
                    + String.join(", ", names));
        }
        String name = AFTER_NAME.matcher(String.valueOf(file.getFileName())).replaceFirst("");
        return new Recipe(name.replaceAll("[^\\w.-]+", "-"), List.of(), List.of(file), List.of());
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
