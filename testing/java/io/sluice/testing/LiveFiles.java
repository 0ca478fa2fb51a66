/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Lists folders that a running node writes to. {@code Files.walk} throws if a temporary file is renamed meanwhile. */
public final class LiveFiles {
    private LiveFiles() {}

    /** The regular files at any depth, sorted. A folder that does not exist has none. */
    public static List<Path> below(Path folder) {
        return below(folder.toFile()).map(File::toPath).sorted().toList();
    }

    private static Stream<File> below(File folder) {
        return Stream.ofNullable(folder.listFiles())
                .flatMap(Stream::of)
                .flatMap(entry -> entry.isFile() ? Stream.of(entry) : below(entry));
    }
}
