/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Chooses the data folder. It only reads, because settings may be checked while a node is using the folder. */
final class DataFolder {
    private static final String DIRS = "log.dirs";
    private static final String DIR = "log.dir";

    private DataFolder() {}

    static Path choose(WrittenSettings written) {
        Findings findings = written.findings();
        String key = written.values().containsKey(DIRS) ? DIRS : DIR;
        List<String> folders = ConfigKey.elements(
                written.values().getOrDefault(key, ConfigCatalog.BROKER.get(DIR).defaultValue()));
        if (folders.isEmpty() || folders.get(0).isEmpty() || written.get(key).contains("\0")) {
            findings.refuse(key + "=" + written.get(key) + ": must name a directory");
            return Path.of("");
        }
        Path chosen = Path.of(folders.get(0));
        for (String other : folders.subList(1, folders.size())) {
            if (!other.equals(folders.get(0)) && !other.isEmpty() && hasContent(Path.of(other))) {
                findings.refuse(key + ": Sluice uses only the first directory, but " + other
                        + " is not empty; name only the one to use");
            } else {
                findings.warn(key + ": Sluice uses only the first directory, " + chosen);
            }
        }
        // A container whose image ignored the key before must not seem to have lost its data.
        String standard = written.defaultOf(DIR);
        if (!standard.isEmpty() && hasRun(Path.of(standard)) && !hasRun(chosen)) {
            findings.warn(key + ": without effect, because this node's data is in " + standard + "; move it to "
                    + chosen + " to use that directory");
            return Path.of(standard);
        }
        if (Files.exists(chosen.resolve("meta.properties"))) {
            findings.warn(key + ": " + chosen + " has data of Kafka, which Sluice neither reads nor changes");
        }
        return chosen;
    }

    /** Whether a node has formed or joined a cluster with this folder. */
    static boolean hasRun(Path folder) {
        try {
            return SavedText.of(Files.readAllBytes(folder.resolve("node.properties")))
                    .properties()
                    .containsKey("cluster.id");
        } catch (IOException | IllegalArgumentException unreadable) {
            return false;
        }
    }

    private static boolean hasContent(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.anyMatch(file -> !file.endsWith("lost+found"));
        } catch (IOException unreadable) {
            return Files.exists(folder);
        }
    }
}
