/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkConnector;

/** A distribution, a node's folder and a user's downloads, all in one folder. */
final class Machine {
    /** The SHA-256 values of this distribution. */
    final Map<String, String> pinned = new HashMap<>();

    private final Path root;

    record Said(int exitCode, String out, String err) {
        Said succeeded() {
            assertThat(exitCode).as("%s", this).isZero();
            return this;
        }

        void refused(String... parts) {
            assertThat(exitCode).as("%s", this).isNotZero();
            assertThat(err.lines().filter(line -> !line.contains("downloading from")))
                    .singleElement()
                    .satisfies(line -> assertThat(line).startsWith("sluice: ").contains(parts));
        }
    }

    Machine(Path folder) throws IOException, URISyntaxException {
        root = folder.resolve("a machine");
        write("lib/sluice-connectors.jar", Samples.library());
        Path api = Path.of(SinkConnector.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Files.copy(api, root.resolve("lib/connect-api.jar"));
    }

    Path path(String name) {
        return root.resolve(name);
    }

    Path plugins() {
        return path("data/connect/plugins");
    }

    Path write(String name, byte[] content) throws IOException {
        Files.createDirectories(path(name).getParent());
        return Files.write(path(name), content);
    }

    Said install(Object source, String... options) {
        List<String> words = new ArrayList<>(List.of("install", plugins().toString(), source.toString()));
        words.addAll(List.of(options));
        return run(words);
    }

    Said uninstall(String name) {
        return run(List.of("uninstall", plugins().toString(), name));
    }

    /** All files in the folder of plugins, finished or not, except the lock. */
    List<String> files() throws IOException {
        if (!Files.exists(plugins())) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(plugins())) {
            return files.filter(file -> Files.isRegularFile(file) && !file.endsWith(".lock"))
                    .map(file -> plugins().relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    private Said run(List<String> words) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = InstallMain.run(
                words, path("lib"), new Checksums(pinned), new PrintWriter(out, true), new PrintWriter(err, true));
        return new Said(exitCode, out.toString(), err.toString());
    }
}
