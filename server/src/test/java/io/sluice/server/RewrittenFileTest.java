/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.file.DiskReserve;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RewrittenFileTest {
    private final AtomicReference<String> text = new AtomicReference<>("time=18");
    private Path path;
    private RewrittenFile file;

    @BeforeEach
    void start(@TempDir Path folder) {
        path = folder.resolve("state");
        file = RewrittenFile.start(path, Duration.ofDays(1), text::get, "the test fails", Optional.empty());
        file.refresh();
    }

    @AfterEach
    void close() {
        file.close();
    }

    private void write(String next) {
        text.set(next);
        file.refresh();
    }

    /** A reader that has the file open sees the change only if it was made in place. */
    @ParameterizedTest
    @CsvSource({"time=19, time=19", "Time=18, Time=18", "time=20, time=18", "time=180, time=18", "time=1, time=18"})
    void onlyAChangeOfOneByteIsMadeInPlace(String next, String seenByEarlierReader) throws IOException {
        try (InputStream earlier = Files.newInputStream(path)) {
            write(next);

            assertThat(new String(earlier.readAllBytes(), UTF_8)).isEqualTo(seenByEarlierReader);
            assertThat(path).hasContent(next);
        }
    }

    @Test
    void aDeletedFileComesBackWhole() throws IOException {
        Files.delete(path);

        write("time=19");

        assertThat(path).hasContent("time=19");
    }

    @Test
    void anEmptiedFileComesBackWhole() throws IOException {
        Files.writeString(path, "");

        write("time=19");

        assertThat(path).hasContent("time=19");
    }

    @Test
    void aFailedWriteLeavesTheOldTextAndTheNextOneIsWhole() throws IOException {
        Files.createDirectory(path.resolveSibling("state.next"));
        write("time=20");
        assertThat(path).hasContent("time=18");

        write("time=21");

        assertThat(path).hasContent("time=21");
    }

    @Test
    void aFileWithAReserveIsOverwrittenIfItCannotBeReplaced() throws IOException {
        file.close();
        file = RewrittenFile.start(path, Duration.ofDays(1), text::get, "it is stale", Optional.of(DiskReserve.NONE));
        file.refresh();
        Files.createDirectory(path.resolveSibling("state.next"));

        write("full");

        assertThat(path).hasContent("full");
    }
}
