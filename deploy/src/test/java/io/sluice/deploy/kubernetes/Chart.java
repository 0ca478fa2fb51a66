/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.kubernetes;

import com.marcnuri.helm.Helm;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.sluice.testing.Requirement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.ObjectMapper;

/** The chart in {@code deploy/helm/sluice}, rendered by Helm's own library. */
final class Chart {
    static final Path FOLDER = deploy().resolve("helm/sluice");

    private Chart() {}

    /** This module's folder, wherever tests are started. */
    static Path deploy() {
        Path here = Path.of("").toAbsolutePath();
        return here.endsWith("deploy") ? here : here.resolve("deploy");
    }

    /** As {@code helm template NAME -n sluice -f -}, with {@code values} as a YAML file. */
    static String render(String name, String values) throws IOException {
        return render(name, values, List.of());
    }

    /** The same, as if Kubernetes had these objects. */
    static String render(String name, String values, List<HasMetadata> live) throws IOException {
        needsHelm();
        Path copy = Files.createTempDirectory("chart");
        try {
            copyTo(copy, live);
            return new Helm(copy)
                    .template()
                    .withName(name)
                    .withNamespace("sluice")
                    .withKubeVersion("1.31.0")
                    .withValuesFile(Files.writeString(copy.resolve("given.yaml"), values))
                    .call();
        } finally {
            try (Stream<Path> files = Files.walk(copy)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Unlike the command, the library would send each {@code lookup} to the developer's own cluster. */
    private static void copyTo(Path copy, List<HasMetadata> live) throws IOException {
        Files.createDirectories(copy.resolve("templates"));
        try (Stream<Path> files = Files.walk(FOLDER)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                // The library leaves hooks out, so they become ordinary objects.
                Files.writeString(
                        copy.resolve(FOLDER.relativize(file)),
                        Files.readString(file).replace("helm.sh/hook:", "hook:"));
            }
        }
        Map<String, HasMetadata> byName = new HashMap<>();
        live.forEach(
                object -> byName.put(object.getKind() + object.getMetadata().getName(), object));
        new ObjectMapper().writeValue(copy.resolve("live.json").toFile(), byName);
        Files.writeString(copy.resolve("templates/_lookup.tpl"), """
                {{- define "sluice.lookup" -}}
                {{- (first .).Files.Get "live.json" | fromJson | dig (print (index . 2) (last .)) dict | toJson -}}
                {{- end -}}
                """);
    }

    /** Helm's library comes as native code for Linux on x86; the chart is checked wherever CI runs. */
    static void needsHelm() {
        Requirement.LINUX_X86.check();
    }
}
