/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static io.sluice.server.stored.SampleMqtt.connect;
import static io.sluice.testing.mqtt.Connect.client;
import static io.sluice.testing.mqtt.Publish.message;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.server.stored.SampleMqtt;
import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.Property;
import io.sluice.testing.mqtt.RawMqtt;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sessions, wills and retained messages outlive the only node. */
@Tag("slow")
class RestoredMqttIT {
    private final SampleMqtt sample = new SampleMqtt("truck");

    @TempDir
    Path folder;

    @Test
    void aRestartKeepsAllAndPublishesTheWillThatBecomesDue() {
        // Given clients that are connected when the node stops
        RawMqtt device;
        RawMqtt mortal;
        try (SluiceBroker before = start("node", false)) {
            device = sample.connectDevice(before);
            connect(before, client("watcher").persistent())
                    .subscribe("wills", 1)
                    .disconnect();
            mortal = connect(
                    before,
                    client("mortal")
                            .persistent()
                            .will(message("wills", "gone").qos(1).with(Property.WILL_DELAY, 2)));
        }
        assertThat(device.untilClosed()).map(Packet::reason).containsExactly(0x8B);
        mortal.close();

        // When
        try (SluiceBroker after = start("node", false);
                RawMqtt watcher = connect(after, client("watcher").persistent())) {
            // Then
            sample.publishWaiting(after);
            sample.assertComplete(after);
            assertThat(watcher.receive().text()).isEqualTo("gone");
            assertThat(watcher.publish("wills", "end", 1).receiveUntil("end")).isEmpty();
        }
    }

    @Test
    void aBackupBringsAllBack() throws Exception {
        // Given
        try (SluiceBroker lost = start("lost", false)) {
            sample.create(lost);
            BackupStore.backUp(lost, "nightly");
        }

        // When
        try (SluiceBroker restored = start("restored", true)) {
            // Then
            sample.assertComplete(restored);
        }
    }

    private SluiceBroker start(String name, boolean restore) {
        return new BackupStore(folder).start(name, "sluice.tier.restore=" + restore, "sluice.mqtt.listen=127.0.0.1:0");
    }
}
