/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.service;

import io.sluice.settings.BrokerSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The folder with a node's plugins. Each is a folder or a jar. Its methods read the file system. */
public record PluginFolder(Path path) {
    private static final Pattern CODE = Pattern.compile("(?i).*\\.(jar|zip|class)");

    public static PluginFolder of(BrokerSettings settings, Path data) {
        return new PluginFolder(configured(settings, data).toAbsolutePath());
    }

    /** It may be relative to the node's working folder. */
    public static Path configured(BrokerSettings settings, Path data) {
        String set = settings.string("sluice.connect.plugin.path");
        return set.isEmpty() ? data.resolve("connect/plugins") : Path.of(set);
    }

    /** Sorted. A name that begins with a dot is an installation that has not finished. */
    public List<String> names() throws IOException {
        try (Stream<Path> entries = Files.list(path)) {
            return entries.filter(entry -> Files.isDirectory(entry) || isCode(entry))
                    .map(entry -> entry.getFileName().toString())
                    .filter(name -> !name.startsWith("."))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException nothingInstalled) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Changes when a plugin's code changes. Other files are left out, because a plugin may write some of its own. */
    Set<String> fingerprint() throws IOException {
        Set<String> files = new HashSet<>();
        SimpleFileVisitor<Path> visitor = new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (isCode(file)) {
                    files.add(file + " " + attributes.size() + " " + attributes.lastModifiedTime());
                }
                return FileVisitResult.CONTINUE;
            }

            /** The worker reports what it can't read. */
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                return FileVisitResult.CONTINUE;
            }
        };
        for (String name : names()) {
            Files.walkFileTree(path.resolve(name), Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, visitor);
        }
        return files;
    }

    private static boolean isCode(Path file) {
        return CODE.matcher(file.getFileName().toString()).matches();
    }
}
