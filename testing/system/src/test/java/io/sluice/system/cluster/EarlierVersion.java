/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.cluster;

import io.sluice.system.broker.SluiceProcess;
import io.sluice.testing.Checkout;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Builds the distribution of an earlier commit of this repository, and keeps it in {@code target/versions} for later runs. */
final class EarlierVersion {
    /** The version whose programs must keep working. */
    static final String PREVIOUS = "9d7509ab";

    private EarlierVersion() {}

    /** The {@code bin/sluice} of a commit. Needs Maven, and a clone that contains the commit. */
    static Path launcher(String commit) throws IOException {
        Path versions = Files.createDirectories(Path.of("target", "versions").toAbsolutePath());
        // Tests in other JVMs may want the same commit.
        try (FileChannel file = FileChannel.open(
                versions.resolve(commit + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            FileLock lock = file.lock();
            Path launcher = build(commit, versions.resolve(commit));
            lock.release();
            return launcher;
        }
    }

    private static Path build(String commit, Path folder) throws IOException {
        Path complete = folder.resolve(".complete");
        if (!Files.exists(complete)) {
            Folders.delete(folder);
            Files.createDirectories(folder);
            String sources = folder.resolve("sources.tar").toString();
            Shell.run("git", "-C", Checkout.file("").toString(), "archive", "--output", sources, commit);
            Shell.run("tar", "-xf", sources, "-C", folder.toString());
            // Without the class archive, which takes longer to make than it saves here.
            Shell.run(
                    "mvn",
                    "-B",
                    "-q",
                    "-Dexec.skip",
                    "-Dmaven.javadoc.skip",
                    "-Dmaven.source.skip",
                    "-f",
                    folder.toString(),
                    "-Pquick",
                    "package",
                    "-pl",
                    "deploy",
                    "-am");
            Files.createFile(complete);
        }
        return SluiceProcess.launcherIn(folder.resolve("deploy/target"));
    }
}
