/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.storage.StringConverter;

/** Classes of plugins, and jars and archives of them. */
public final class Samples {
    private Samples() {}

    public abstract static class Base extends SinkConnector {
        @Override
        public String version() {
            return "1";
        }

        @Override
        public void start(Map<String, String> settings) {}

        @Override
        public Class<? extends Task> taskClass() {
            return Task.class;
        }

        @Override
        public List<Map<String, String>> taskConfigs(int maxTasks) {
            return List.of();
        }

        @Override
        public void stop() {}

        @Override
        public ConfigDef config() {
            return new ConfigDef();
        }
    }

    public static final class Sink extends Base {}

    public static final class OtherSink extends Base {}

    public static final class WithoutConstructor extends Base {
        private WithoutConstructor() {}
    }

    public static final class TextConverter extends StringConverter {}

    static byte[] text(String text) {
        return text.getBytes(UTF_8);
    }

    /** The class files by their names in a jar, with {@link Base}. */
    static Map<String, byte[]> classes(Class<?>... types) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        for (Class<?> type : types) {
            for (Class<?> each : List.of(type, Base.class)) {
                try (InputStream in = each.getResourceAsStream("/" + fileOf(each))) {
                    files.put(fileOf(each), in.readAllBytes());
                }
            }
        }
        return files;
    }

    static String fileOf(Class<?> type) {
        return type.getName().replace('.', '/') + ".class";
    }

    static byte[] jar(Class<?>... types) throws IOException {
        return zip(classes(types));
    }

    static byte[] library() throws IOException {
        return zip(Map.of("README", text("a library")));
    }

    static byte[] zip(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : new TreeMap<>(files).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    static byte[] tarGz(Map<String, byte[]> files, TarArchiveEntry... links) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes))) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (TarArchiveEntry link : links) {
                tar.putArchiveEntry(link);
                tar.closeArchiveEntry();
            }
            for (Map.Entry<String, byte[]> file : new TreeMap<>(files).entrySet()) {
                TarArchiveEntry entry = new TarArchiveEntry(file.getKey(), true);
                entry.setSize(file.getValue().length);
                tar.putArchiveEntry(entry);
                tar.write(file.getValue());
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }
}
