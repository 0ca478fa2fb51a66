/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.testing.ReservedPorts;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnmountedFolderTest {
    private final FilesSinkTask task = new FilesSinkTask();

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        task.stop();
    }

    @Test
    void aTaskDoesNotTakeAnEmptyMountPointForItsFolder() {
        assertThatThrownBy(() -> task.start(settings())).hasMessageContaining("Mount it");

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aTaskStartsInTheFolderThatWasValidated() {
        new FilesSinkConnector().validate(settings());

        assertThatCode(() -> task.start(settings())).doesNotThrowAnyException();
    }

    private Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>();
        settings.put("connection.url", folder.toUri().toString());
        settings.put("sluice.admin.bootstrap.servers", "127.0.0.1:" + ReservedPorts.next());
        List.of("key", "value", "header").forEach(part -> settings.put(part + ".converter", "ByteArrayConverter"));
        return settings;
    }
}
