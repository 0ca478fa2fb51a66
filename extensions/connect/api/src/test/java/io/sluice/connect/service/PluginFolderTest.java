/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginFolderTest {
    @TempDir
    Path data;

    private PluginFolder folder() {
        return new PluginFolder(data.resolve("plugins"));
    }

    private void write(String name, String content) throws IOException {
        Path file = folder().path().resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    @Test
    void aMissingFolderHasNoPluginsAndIsNotCreated() throws IOException {
        assertThat(folder().names()).isEmpty();
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void onlyTheCodeOfFinishedPluginsCounts() throws IOException {
        write("shop/lib/a.jar", "1");
        write("single.jar", "1");
        Set<String> before = folder().fingerprint();

        write(".draft/b.jar", "1");
        write("shop/state.log", "1");
        write("README.txt", "1");

        assertThat(folder().names()).containsExactly("shop", "single.jar");
        assertThat(folder().fingerprint()).isEqualTo(before);
        write("shop/lib/a.jar", "22");
        assertThat(folder().fingerprint()).isNotEqualTo(before);
    }
}
