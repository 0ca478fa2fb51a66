/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.SluiceProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The page SQL in headless Chromium, with the real SQL process and behind a path prefix. */
@Tag("browser")
@Timeout(420)
class BrowserSqlIT {
    private static final int CHECKS = 6;

    @Test
    void aUserGoesFromATopicToALiveResult(@TempDir Path data) throws Exception {
        // Given
        try (SluiceProcess node = SluiceProcess.in(data).start()) {
            // When
            Command.Result result = BrowserConsoleIT.browser("sql.cjs", node.http(), BrowserConsoleIT.images())
                    .tryRun("");

            // Then
            assertThat(result.lines()).as("%s", result).hasSize(CHECKS).allMatch(line -> line.startsWith("ok "));
        }
    }
}
