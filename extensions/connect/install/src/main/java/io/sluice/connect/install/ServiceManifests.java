/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Reads and writes the files in {@code META-INF/services}, by which alone the worker finds what a plugin offers. Missing
 * lines go into a jar of their own, so that the plugin's jars keep their checksums and signatures.
 */
final class ServiceManifests {
    static final String JAR = "sluice-services.jar";

    private static final String FOLDER = "META-INF/services/";

    /** Connect has always needed manifests for these, so no plugin lacks them. */
    private static final List<String> EXTENSIONS = List.of(
            "org.apache.kafka.common.config.provider.ConfigProvider",
            "org.apache.kafka.connect.rest.ConnectRestExtension",
            "org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy");

    /** A fixed time, so that installing the same plugin again gives the same bytes. */
    private static final LocalDateTime WRITTEN = LocalDateTime.of(2000, 1, 1, 0, 0);

    private ServiceManifests() {}

    static List<Path> jars(Path plugin) throws IOException {
        try (Stream<Path> files = Files.walk(plugin)) {
            return files.filter(file -> Draft.isJar(file) && Files.isRegularFile(file))
                    .sorted()
                    .toList();
        }
    }

    /** @throws InstallFailure if a jar is damaged */
    static SortedSet<Provider> read(List<Path> jars) {
        SortedSet<Provider> providers = new TreeSet<>();
        for (Path jar : jars) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                for (String service : Stream.concat(ProviderScan.SERVICES.stream(), EXTENSIONS.stream())
                        .toList()) {
                    classNames(zip, service).forEach(name -> providers.add(new Provider(service, name)));
                }
            } catch (IOException unreadable) {
                throw InstallFailure.damaged(jar.getFileName(), InstallFailure.reason(unreadable));
            }
        }
        return providers;
    }

    private static List<String> classNames(ZipFile jar, String service) throws IOException {
        ZipEntry manifest = jar.getEntry(FOLDER + service);
        if (manifest == null) {
            return List.of();
        }
        return new String(jar.getInputStream(manifest).readAllBytes(), UTF_8)
                .lines()
                .map(line -> line.replaceFirst("#.*", "").strip())
                .filter(line -> !line.isEmpty())
                .toList();
    }

    static void write(Collection<Provider> providers, Draft draft) throws IOException {
        Map<String, String> manifests = new TreeMap<>();
        providers.forEach(provider -> manifests.merge(provider.service(), provider.className() + "\n", String::concat));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> manifest : manifests.entrySet()) {
                ZipEntry entry = new ZipEntry(FOLDER + manifest.getKey());
                entry.setTimeLocal(WRITTEN);
                jar.putNextEntry(entry);
                jar.write(manifest.getValue().getBytes(UTF_8));
            }
        }
        draft.add(Path.of(JAR), JAR, new ByteArrayInputStream(bytes.toByteArray()));
    }
}
