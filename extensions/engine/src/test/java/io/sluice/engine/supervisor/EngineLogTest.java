/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.supervisor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineLogTest {
    private static final String WARNING = "2026-01-02 03:04:05.678 WARN  Task: slow";

    @TempDir
    Path folder;

    private final LongAdder omitted = new LongAdder();
    private Instant now = Instant.EPOCH;

    private EngineLog log(long fileBytes) {
        return new EngineLog(folder.resolve("logs/a.log"), fileBytes, "engine", omitted, () -> now);
    }

    @Test
    void itKeepsTheFiveNewestFiles() {
        EngineLog log = log(8);

        for (int i = 0; i < 7; i++) {
            log.append("line " + i);
        }

        log.close();
        assertThat(folder.resolve("logs").toFile().list()).hasSize(5);
        assertThat(folder.resolve("logs/a.log")).hasContent("line 6");
        assertThat(folder.resolve("logs/a.log.4")).hasContent("line 2");
    }

    @Test
    void warningsBeyondTheRateAreOnlyInTheFile() throws IOException {
        EngineLog log = log(EngineLog.FILE_BYTES);

        for (int i = 0; i < EngineLog.WARNINGS_PER_MINUTE + 3; i++) {
            log.append(WARNING);
            log.append(WARNING.replace("WARN", "INFO"));
        }
        now = now.plusSeconds(60);
        log.append(WARNING);

        log.close();
        assertThat(omitted.sum()).isEqualTo(3);
        assertThat(Files.readAllLines(log.file())).hasSize(27);
    }

    @Test
    void itGoesOnWhenTheFileCanBeWrittenAgain() throws IOException {
        Files.createFile(folder.resolve("logs"));
        EngineLog log = log(EngineLog.FILE_BYTES);
        log.append("lost");
        Files.delete(folder.resolve("logs"));

        log.append("kept");

        log.close();
        assertThat(log.file()).hasContent("kept");
    }

    @Test
    void anEndlessLineIsCutAndSaysSo() throws IOException {
        String longest = "x".repeat(OutputLines.LINE_MAX_CHARS);

        try (OutputLines lines = new OutputLines(new ByteArrayInputStream((longest + "yyy\nä\r\nz").getBytes(UTF_8)))) {
            assertThat(lines.next()).isEqualTo(longest + " [3 more characters]");
            assertThat(lines.next()).isEqualTo("ä");
            assertThat(lines.next()).isEqualTo("z");
            assertThat(lines.next()).isNull();
        }
    }
}
