/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A data directory among processes. */
class DirectoryLockIT {
    @TempDir
    Path folder;

    @Test
    void aSecondStartInOneProcessDoesNotGiveTheDirectoryToAnother() throws Exception {
        // Given
        try (DirectoryLock first = DirectoryLock.take(folder)) {
            assertThat(first).isNotNull();

            // When
            DirectoryLock second = DirectoryLock.take(folder.resolve("../" + folder.getFileName()));

            // Then
            assertThat(second).isNull();
            assertThat(askedByAnotherProcess()).isEqualTo("in use");
        }
        assertThat(askedByAnotherProcess()).isEqualTo("free");
    }

    private String askedByAnotherProcess() throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        AnotherProcess.class.getName(),
                        folder.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    /** Says whether it gets the directory. */
    static final class AnotherProcess {
        private AnotherProcess() {}

        public static void main(String[] arguments) throws IOException {
            try (DirectoryLock lock = DirectoryLock.take(Path.of(arguments[0]))) {
                System.out.println(lock == null ? "in use" : "free");
            }
        }
    }
}
