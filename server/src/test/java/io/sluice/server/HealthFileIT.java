/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.settings.BrokerSettings;
import io.sluice.testing.NodeSettings;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HealthFileIT {
    @Test
    void aNodeThatHasEnteredItsClusterIsNotReadyBeforeItsStartIsComplete(@TempDir Path data) {
        // Given a start that is held up until the node is in its cluster
        Path file = data.resolve(HealthFile.NAME);
        Runnable holdUp = () ->
                await().untilAsserted(() -> assertThat(file).content().contains("ready=no", "state=opening its ports"));
        BrokerSettings settings = BrokerSettings.parse(NodeSettings.of(Map.of(
                "log.dirs", data.toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0",
                "sluice.http.listen", "127.0.0.1:0")));

        // When
        try (Broker broker = Broker.start(settings, holdUp)) {
            // Then
            assertThat(broker.http()).isPresent();
            await().untilAsserted(() -> assertThat(file).content().contains("ready=yes"));
        }
    }
}
