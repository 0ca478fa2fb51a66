/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static io.sluice.server.stored.SampleMqtt.connect;
import static io.sluice.testing.mqtt.Connect.client;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.actors.partition.FolderRemoval;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.testing.mqtt.RawMqtt;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only replica of a topic loses its disk, while the nodes that read it keep running. */
@Tag("slow")
class LostDiskIT {
    private final List<SluiceBroker.Builder> builders = new ArrayList<>();
    private List<SluiceBroker> brokers = List.of();

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        ThreeBrokers.stop(brokers);
    }

    @Test
    void oldAndNewSubscribersGetTheNextMessage() throws Exception {
        // Given
        brokers = ThreeBrokers.start(
                folder, (builder, index) -> builders.add(builder.config("sluice.mqtt.listen", "127.0.0.1:0")));
        SluiceBroker survivor = brokers.get(0);
        try (Admin admin = BackupStore.admin(survivor)) {
            admin.createTopics(List.of(new NewTopic("mqtt", Map.of(0, List.of(3)))))
                    .all()
                    .get();
        }
        try (RawMqtt old = connect(survivor, client("old")).subscribe("pay", 1)) {
            for (String payload : List.of("lost 1", "lost 2", "lost 3")) {
                connect(survivor, client("")).publish("pay", payload, 1).disconnect();
                assertThat(old.receive().text()).isEqualTo(payload);
            }

            // When
            brokers.get(2).close();
            FolderRemoval.remove(folder.resolve("node-3"));
            brokers.set(2, builders.get(2).start());
            await().until(() ->
                    !survivor.broker().node().metadata().possibleLosses().isEmpty());

            // Then
            try (RawMqtt fresh = connect(survivor, client("new")).subscribe("pay", 1)) {
                connect(survivor, client("")).publish("pay", "next", 1).disconnect();
                assertThat(old.receive().text()).isEqualTo("next");
                assertThat(fresh.receive().text()).isEqualTo("next");
            }
        }
    }
}
