/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.testing.mqtt.Connect.client;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.Cluster;
import io.sluice.mqtt.session.ClientSummary;
import io.sluice.mqtt.session.Clients;
import io.sluice.node.retention.DefaultRetention;
import io.sluice.node.retention.Holdup;
import io.sluice.node.retention.MissedRecords;
import io.sluice.security.access.Access;
import io.sluice.security.acl.AclIndex;
import io.sluice.security.acl.Authorizer;
import io.sluice.security.audit.RefusalLog;
import io.sluice.security.identity.Session;
import io.sluice.settings.SecuritySettings;
import io.sluice.testing.LogLines;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.Patience;
import io.sluice.testing.mqtt.Connect;
import io.sluice.testing.mqtt.PacketType;
import io.sluice.testing.mqtt.Property;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Version;
import io.sluice.testing.node.Calendar;
import io.sluice.testing.node.OpenSecurity;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The default retention waits for a stored session, and any other deletion of its messages is reported. */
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

    @Test
    void aSessionStaysForEverAndWhatIsDeletedWhileItIsAwayIsInTheVerdict(@TempDir Path data) throws Exception {
        try (Cluster cluster = ConformanceBroker.start(data, Map.of("sluice.group.lag.interval.ms", "100"));
                Admin admin = cluster.admin();
                LogLines log = new LogLines(RefusalLog.class.getName())) {
            // Given
            var node = cluster.member(1).node();
            RawMqtt.open(cluster.member(1).address(SecuritySettings.MQTT), Version.V3_1_1)
                    .connect(client("truck").persistent())
                    .subscribe("commands", 1)
                    .disconnect();
            Supplier<ClientSummary> session =
                    () -> Patience.resultOf(node.service(Clients.class).list("truck", "", "", 1))
                            .clients()
                            .getFirst();
            await().until(() -> session.get().node() < 0);
            assertThat(session.get().expirySeconds()).isEqualTo(0xFFFF_FFFFL);
            connect(cluster, client("office")).publish("commands", "deleted", 1).disconnect();
            await().until(() -> session.get().waiting());
            connect(cluster, client("office")).publish("commands", "kept", 1).disconnect();

            // When
            admin.deleteRecords(Map.of(new TopicPartition("mqtt", 0), RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();

            // Then
            await().untilAsserted(
                            () -> assertThat(node.service(MissedRecords.class).notices(OpenSecurity.access()))
                                    .singleElement()
                                    .asString()
                                    .contains("MQTT session has missed 1 deleted record of mqtt"));
            await().untilAsserted(() ->
                    assertThat(log.containing("\"truck\" has missed")).hasSize(1));
            try (RawMqtt truck = connect(cluster, client("truck").persistent())) {
                assertThat(truck.receive().text()).isEqualTo("kept");
            }
            assertThat(cluster.member(1).metric("sluice.retention.missed.records"))
                    .isOne();
        }
    }

    @Test
    void aSessionThatExpiresWithWaitingMessagesIsLogged(@TempDir Path data) throws Exception {
        try (Cluster cluster = ConformanceBroker.start(data, Map.of());
                LogLines log = new LogLines(RefusalLog.class.getName())) {
            RawMqtt truck = connect(cluster, client("truck").clean(false).with(Property.SESSION_EXPIRY, 1))
                    .subscribe("commands", 1);
            connect(cluster, client("office")).publish("commands", "return", 1).disconnect();
            truck.expect(PacketType.PUBLISH);

            truck.disconnect();

            await().until(() ->
                    log.containing("\"truck\" has expired after 1 s").size() == 1);
        }
    }

    private static RawMqtt connect(Cluster cluster, Connect connect) {
        return RawMqtt.open(cluster.member(1).address(SecuritySettings.MQTT), Version.V5)
                .connect(connect);
    }
}
