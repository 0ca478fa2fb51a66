/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.system.connect.plugin.CountingSource;
import io.sluice.system.connect.plugin.FileSink;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Packs {@link CountingSource} and {@link FileSink} as a plugin. */
public final class TestPlugin {
    public static final String SOURCE = CountingSource.class.getName();
    public static final String SINK = FileSink.class.getName();

    private TestPlugin() {}

    /** The settings of a source; {@code more} are keys and values in turn. */
    public static Map<String, String> source(String topic, String... more) {
        return with(Map.of("connector.class", SOURCE, "topic", topic), more);
    }

    public static Map<String, String> sink(String topic, Path file, String... more) {
        return with(Map.of("connector.class", SINK, "topics", topic, "file", file.toString()), more);
    }

    /** Writes the plugin's jar, and the folders above it. */
    public static Path write(Path jar) throws IOException {
        Files.createDirectories(jar.getParent());
        Path classes = Path.of(
                        URI.create(FileSink.class.getResource("FileSink.class").toString()))
                .getParent();
        String folder = FileSink.class.getPackageName().replace('.', '/') + "/";
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar));
                Stream<Path> files = Files.list(classes)) {
            for (Path file : files.toList()) {
                add(zip, folder + file.getFileName(), Files.readAllBytes(file));
            }
            add(zip, "META-INF/services/org.apache.kafka.connect.source.SourceConnector", SOURCE.getBytes(UTF_8));
            add(zip, "META-INF/services/org.apache.kafka.connect.sink.SinkConnector", SINK.getBytes(UTF_8));
        }
        return jar;
    }

    static void add(ZipOutputStream zip, String name, byte[] content) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(content);
    }

    private static Map<String, String> with(Map<String, String> base, String... more) {
        Map<String, String> all = new HashMap<>(base);
        for (int i = 0; i < more.length; i += 2) {
            all.put(more[i], more[i + 1]);
        }
        return all;
    }
}
