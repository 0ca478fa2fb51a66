/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.aether.artifact.Artifact;

/** Writes the file of {@link Checksums} after a change of the {@link Catalog}. The README of Connect has the command. */
public final class RenewChecksums {
    private RenewChecksums() {}

    /** @param args an empty folder for the downloads, so that no cached jar is trusted, and the file to write */
    public static void main(String[] args) throws IOException {
        Path folder = Path.of(args[0]);
        MavenDownload download = new MavenDownload(new MavenSettings(Optional.empty()), folder, System.err::println);
        Set<String> lines = new TreeSet<>();
        for (List<String> coordinates : new Catalog(folder).downloads()) {
            for (Artifact jar : download.resolve(coordinates)) {
                lines.add(Checksums.coordinates(jar) + " " + Checksums.digest("SHA-256", jar.getPath()));
            }
        }
        Files.write(Path.of(args[1]), lines);
    }
}
