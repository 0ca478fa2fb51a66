/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.connect.ConnectNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console's page Connectors in headless Chromium, under a path prefix, with a real worker. */
@Tag("browser")
@Timeout(420)
class BrowserConnectorsIT {
    private static final int CHECKS = 17;

    @Test
    void aConnectorIsCreatedBrokenRepairedAndDeleted(@TempDir Path data, @TempDir Path output) throws Exception {
        // Given
        try (ConnectNode node = ConnectNode.start(data)) {
            node.installTestPlugin();

            // When
            Command.Result result = BrowserConsoleIT.browser("connectors.cjs", node.http(), BrowserConsoleIT.images())
                    .withEnvironment("FOLDER", output.toString())
                    .tryRun("");

            // Then
            assertThat(result.lines()).as("%s", result).hasSize(CHECKS).allMatch(line -> line.startsWith("ok "));
        }
    }
}
