/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.testing.mqtt.Connect.client;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.sluice.actors.subscription.ReaderMemory;
import io.sluice.kafka.testing.Cluster;
import io.sluice.security.audit.RefusalLog;
import io.sluice.settings.SecuritySettings;
import io.sluice.testing.LogLines;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Version;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connections count in the budget of the node's readers. */
class ConnectionMemoryIT {
    private static final int BUDGET = 1 << 20;

    @Test
    void aClientWithoutMemoryIsTurnedAwayUntilAnotherLeaves(@TempDir Path data) throws Exception {
        List<RawMqtt> open = new ArrayList<>();
        try (Cluster cluster = ConformanceBroker.start(data, Map.of(ReaderMemory.SETTING, Integer.toString(BUDGET)));
                LogLines log = new LogLines(RefusalLog.class.getName())) {
            Throwable refusal = catchThrowable(() -> {
                while (open.size() < BUDGET / ReaderMemory.SMALL_BYTES) {
                    open.add(connect(cluster, "device-" + open.size()));
                }
            });
            assertThat(refusal).isNotNull();
            await().untilAsserted(() ->
                    assertThat(log.containing(ReaderMemory.SETTING)).hasSize(1));

            open.removeLast().disconnect();

            await().ignoreExceptions().untilAsserted(() -> open.add(connect(cluster, "late")));
        } finally {
            open.forEach(RawMqtt::close);
        }
    }

    private static RawMqtt connect(Cluster cluster, String id) {
        return RawMqtt.open(cluster.member(1).address(SecuritySettings.MQTT), Version.V5)
                .connect(client(id));
    }
}
