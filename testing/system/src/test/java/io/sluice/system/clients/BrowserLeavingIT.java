/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.SluiceProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console in headless Chromium, for a user who is faster than the node. */
@Tag("browser")
@Timeout(420)
class BrowserLeavingIT {
    private static final int CHECKS = 10;

    @Test
    void aLateResponseLeavesTheUserOnTheNewPage(@TempDir Path data) throws Exception {
        // Given
        try (SluiceProcess node = SluiceProcess.in(data)
                .set("offsets.topic.num.partitions", 1)
                .set("share.coordinator.state.topic.num.partitions", 1)
                .start()) {

            // When
            Command.Result result = BrowserConsoleIT.browser("leaving.cjs", node.http(), BrowserConsoleIT.images())
                    .tryRun("");

            // Then
            assertThat(result.lines()).as("%s", result).hasSize(CHECKS).allMatch(line -> line.startsWith("ok "));
        }
    }
}
