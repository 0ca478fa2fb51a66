/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.testing.mqtt.Connect.client;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cluster.config.SecuritySettings;
import io.sluice.cluster.node.Calendar;
import io.sluice.cluster.retention.DefaultRetention;
import io.sluice.cluster.retention.Holdup;
import io.sluice.cluster.security.Session;
import io.sluice.cluster.security.acl.Access;
import io.sluice.cluster.security.acl.AclIndex;
import io.sluice.cluster.security.acl.Authorizer;
import io.sluice.kafka.testing.Cluster;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.mqtt.Connect;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Version;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The default retention waits for a stored session. */
class SessionRetentionIT {
    private final Calendar calendar = new Calendar();

    @Test
    void anOfflineDeviceGetsItsMessageAfterEightDays(@TempDir Path data) throws Exception {
        try (Cluster cluster = ConformanceBroker.cluster(data, NodeSettings.DEFAULT_RETENTION)
                .withNodes(options -> options.withClock(calendar))
                .start()) {
            // Given
            connect(cluster, client("truck").persistent())
                    .subscribe("commands", 1)
                    .disconnect();
            connect(cluster, client("office"))
                    .publish("other", "for nobody", 1)
                    .publish("commands", "return", 1)
                    .disconnect();

            // When
            calendar.passDays(9, data);

            // Then
            DefaultRetention retention = cluster.member(1).node().service(DefaultRetention.class);
            var security = cluster.member(1).node().security();
            Session session = Session.anonymous(InetAddress.getLoopbackAddress(), "PLAINTEXT");
            Access access = security.access(session);
            await().untilAsserted(() -> assertThat(retention.holdups(access))
                    .containsExactly(new Holdup("the MQTT session \"truck\"", "mqtt", 1)));
            var withoutRights = new Authorizer(true, Set.of(), false, () -> AclIndex.EMPTY);
            assertThat(retention.holdups(new Access(session, withoutRights, security.audit())))
                    .isEmpty();
            try (RawMqtt truck = connect(cluster, client("truck").persistent())) {
                assertThat(truck.receive().text()).isEqualTo("return");
                await().until(() -> retention.holdups(access).isEmpty());
            }
        }
    }

    private static RawMqtt connect(Cluster cluster, Connect connect) {
        return RawMqtt.open(cluster.member(1).address(SecuritySettings.MQTT), Version.V5)
                .connect(connect);
    }
}
