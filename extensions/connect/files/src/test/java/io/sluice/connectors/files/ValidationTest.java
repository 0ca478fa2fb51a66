/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.tier.FolderStore;
import io.sluice.log.tier.ObjectStore;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValidationTest {
    @TempDir
    Path folder;

    @Test
    void aFolderIsTriedAndKeepsNoObject() throws IOException {
        Path target = folder.resolve("a b");

        assertThat(problems("connection.url", target.toUri().toString())).isEmpty();

        assertThat(target).isDirectory();
        assertThat(new FolderStore(target).list("", "")).isEmpty();
    }

    @Test
    void aFileIsNoFolder() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));

        assertThat(problems("connection.url", file.toUri().toString())).contains("cannot", file.toString());
    }

    @ParameterizedTest
    @CsvSource({
        "connection.url, s3://id:hush@bucket, must be s3://",
        "connection.url, s3://bucket/../hush, must be s3://",
        "connection.url, file://hush, must be s3://",
        "connection.url, s3://bucket, Set s3.access.key and s3.secret.key",
        "s3.endpont, hush, no setting s3.endpont",
        "header.converter, , Set header.converter",
    })
    void aWrongSettingIsExplainedButNotRepeated(String name, String value, String problem) {
        assertThat(problems(name, value)).contains(problem).doesNotContain("hush", "sluice.tier");
    }

    @Test
    void aStoreThatIgnoresConditionsIsRefused() {
        var careless = new FaultyStore(new MemoryStore(), request -> {
            try {
                return request.run();
            } catch (ObjectStore.ConflictException e) {
                return "written";
            }
        });

        assertThatThrownBy(new StoreProbe(careless)::run).hasMessageContaining("conditional writes");
    }

    @Test
    void aProbeWhoseAnswersAreLostDoesNotConflictWithItself() throws IOException {
        var objects = new MemoryStore();
        var repeating = new FaultyStore(objects, request -> {
            request.run();
            return request.run();
        });

        new StoreProbe(repeating).run();

        assertThat(objects.keys()).isEmpty();
    }

    private String problems(String name, String value) {
        Map<String, String> settings = new HashMap<>();
        settings.put("connection.url", folder.toUri().toString());
        settings.put("s3.endpoint", "http://127.0.0.1:" + ReservedPorts.next());
        List.of("key", "value", "header").forEach(part -> settings.put(part + ".converter", "ByteArrayConverter"));
        settings.put(name, value);
        return new FilesSinkConnector()
                .validate(settings).configValues().stream()
                        .flatMap(result -> result.errorMessages().stream())
                        .collect(Collectors.joining("\n"));
    }
}
