/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.testing.mqtt.Connect.client;
import static io.sluice.testing.mqtt.Publish.message;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.Cluster;
import io.sluice.mqtt.session.ClientSummary;
import io.sluice.mqtt.session.Clients;
import io.sluice.settings.SecuritySettings;
import io.sluice.testing.Checkout;
import io.sluice.testing.Patience;
import io.sluice.testing.TestCertificate;
import io.sluice.testing.TokenIssuer;
import io.sluice.testing.mqtt.Connect;
import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.Property;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Subscribe;
import io.sluice.testing.mqtt.Version;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with logins, small limits, and one ACL for each operation of a fleet. The user {@code office} may do everything. */
@Tag("slow")
class MqttSecurityIT {
    private static final int BAD_LOGIN = 0x86;
    /** Stands for the code of a CONNACK that has not come. */
    static final int CLOSED = -1;

    private static final int NOT_AUTHORIZED = 0x87;
    private static final int QUOTA_EXCEEDED = 0x97;
    private static final int MAXIMUM_CONNECT_TIME = 0xA0;
    private static final int CONNECTIONS_MAX = 6;
    private static final int SESSIONS_MAX = 9;
    private static final String PASSWORD = "secret";
    private static final TestCertificate AUTHORITY = TestCertificate.authority("CN=ca");
    private static final TokenIssuer ISSUER = new TokenIssuer();

    static Cluster broker;
    static Admin admin;
    private static Path keyStore;

    private final List<RawMqtt> opened = new ArrayList<>();
    private boolean routed;

    @Nested
    class Quotas extends QuotaCases {
        Quotas() {
            super(MqttSecurityIT.this);
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Map<String, String> settings = new HashMap<>();

        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:ANONYMOUS;User:office");
        settings.put("ssl.principal.mapping.rules", "RULE:^CN=(.*)$/$1/");
        settings.put("listener.name.mqtts.ssl.client.auth", "requested");
        settings.put("sasl.oauthbearer.clock.skew.seconds", "0");
        settings.put("quota.window.num", "2");
        settings.put("sluice.mqtts.listen", "127.0.0.1:0");
        settings.put("sluice.mqtt.authentication", "required");
        settings.put("sluice.mqtt.connections.max", Integer.toString(CONNECTIONS_MAX));
        settings.put("sluice.mqtt.sessions.max", Integer.toString(SESSIONS_MAX));
        settings.put("sluice.mqtt.subscriptions.max", "3");
        settings.put("sluice.mqtt.retained.bytes", "10000");
        settings.put("sluice.mqtt.keep.alive.max.seconds", "600");
        settings.put("sluice.mqtt.session.expiry.max.seconds", "900");
        settings.put("sluice.mqtt.sessions.topic.num.partitions", "1");
        keyStore = folder.resolve("node.pem");
        writeKeyStore(AUTHORITY.localhost());
        settings.put("ssl.keystore.type", "PEM");
        settings.put("ssl.keystore.location", keyStore.toString());
        settings.put("sluice.tls.reload.interval.ms", "100");
        settings.putAll(AUTHORITY.trustSettings());
        settings.putAll(ISSUER.settings(folder));
        broker = ConformanceBroker.start(folder.resolve("data"), settings);
        admin = broker.admin();
        var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        admin.alterUserScramCredentials(Stream.of("office", "ann", "bob", "leaver", "changer", "talker", "listener")
                        .<UserScramCredentialAlteration>map(
                                user -> new UserScramCredentialUpsertion(user, scram, PASSWORD))
                        .toList())
                .all()
                .get();
        admin.createAcls(List.of(allow("*", READ, "trucks/{user}/"), allow("*", WRITE, "trucks/{user}/")))
                .all()
                .get();
    }

    @AfterEach
    void endAllSessions() {
        opened.forEach(RawMqtt::close);
        if (routed) {
            setRoutes("");
        }
        var connections =
                broker.member(1).meters().get("sluice.mqtt.connections").gauge();
        await("no connection is left").pollDelay(Duration.ZERO).until(() -> connections.value() == 0);
        Clients clients = broker.member(1).node().service(Clients.class);
        await("no session is left").pollDelay(Duration.ZERO).until(() -> {
            List<ClientSummary> left = Patience.resultOf(clients.list("", "", "", Clients.PAGE_MAX))
                    .clients();
            left.forEach(session -> Patience.resultOf(clients.remove(session.clientId())));
            return left.isEmpty();
        });
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    @Test
    void aWrongLoginIsRefused() {
        assertThat(refusal(client("").login("ann", "wrong"))).isEqualTo(BAD_LOGIN);
        assertThat(refusal(client("").login("nobody", PASSWORD))).isEqualTo(BAD_LOGIN);
        // A newer token could have a key that is not loaded yet, and its client could be told to retry.
        var claims = TokenIssuer.claims("ann", Instant.now().minusSeconds(60), Duration.ofHours(1));
        assertThat(refusal(client("").login("ann", new TokenIssuer().sign(claims))))
                .isEqualTo(BAD_LOGIN);
        assertThat(refusal(client(""))).isIn(BAD_LOGIN, NOT_AUTHORIZED);
        assertThat(open(Version.V3_1_1)
                        .tryConnect(client("").login("ann", "wrong"))
                        .reason())
                .isEqualTo(4);
    }

    @Test
    void aPasswordConfinesADeviceToItsTopics() {
        assertConfined(connect("ann"), "ann");
    }

    @Test
    void aCertificateConfinesADeviceToItsTopics() {
        try (RawMqtt device = RawMqtt.open(
                AUTHORITY.context(AUTHORITY.issue("CN=carl")).getSocketFactory(),
                broker.member(1).address(SecuritySettings.MQTTS),
                Version.V5)) {
            assertConfined(device.connect(client("")), "carl");
        }
    }

    @Test
    void aTokenConfinesADeviceToTheTopicsOfItsSubject() {
        assertConfined(connect(client("").login("bob", ISSUER.token("dora", Duration.ofHours(1)))), "dora");
    }

    private void assertConfined(RawMqtt device, String user) {
        String own = "trucks/" + user + "/position";
        RawMqtt office = connect("office").subscribe("trucks/#", 1);
        assertThat(device.subscribe(Subscribe.filter("trucks/bob/#", 1).and("#", 1))
                        .reasons())
                .containsExactly(NOT_AUTHORIZED, 1);

        for (String foreign :
                List.of("trucks/bob/position", "trucks/{user}/position", "trucks/" + user + "2/position")) {
            assertThat(device.tryPublish(message(foreign, "forged").qos(1)).reason())
                    .isEqualTo(NOT_AUTHORIZED);
            assertThat(device.tryPublish(message(foreign, "forged").qos(2)).reason())
                    .isEqualTo(NOT_AUTHORIZED);
        }
        office.publish("trucks/bob/position", "private", 1);
        device.publish(own, "end", 1);

        assertThat(device.receiveUntil("end")).isEmpty();
        device.publish("trucks/bob/position", "forged", 0).publish(own, "still connected", 1);
        assertThat(office.publish(own, "last", 1).receiveUntil("last"))
                .map(Packet::text)
                .containsExactly("private", "end", "still connected");
    }

    @Test
    void theRetainedMessagesOfOthersStayHidden() {
        RawMqtt office = connect("office")
                .publish(message("private/state", "private").qos(1).retain());

        RawMqtt ann = connect("ann").subscribe("#", 1).publish("trucks/ann/state", "end", 1);

        assertThat(ann.receiveUntil("end")).isEmpty();
        office.publish(message("private/state", "").qos(1).retain());
    }

    @Test
    void aWillNeedsTheRightToPublish() {
        RawMqtt office = connect("office").subscribe("trucks/#", 1);

        int foreign = refusal(
                as("ann", "").will(message("trucks/bob/status", "forged").qos(1)));
        connect(as("ann", "").will(message("trucks/ann/status", "gone").qos(1))).close();

        assertThat(foreign).isEqualTo(NOT_AUTHORIZED);
        assertThat(office.receiveUntil("gone")).isEmpty();
    }

    @Test
    void revokedRightsStopDeliveriesAndWills() throws Exception {
        // Given
        List<AclBinding> rights = List.of(allow("ann", READ, "news/"), allow("ann", WRITE, "news/"));
        admin.createAcls(rights).all().get();
        RawMqtt office = connect("office").subscribe("news/status", 1);
        RawMqtt ann = connect(
                        as("ann", "reader").will(message("news/status", "gone").qos(1)))
                .subscribe("news/today", 1)
                .subscribe("trucks/ann/#", 1);
        office.publish("news/today", "allowed", 1);
        assertThat(ann.receive().text()).isEqualTo("allowed");

        // When
        admin.deleteAcls(rights.stream().map(AclBinding::toFilter).toList())
                .all()
                .get();
        await().until(() -> ann.tryPublish(message("news/probe", "").qos(1)).reason() == NOT_AUTHORIZED);

        // Then
        office.publish("news/today", "revoked", 1).publish("trucks/ann/commands", "end", 1);
        assertThat(ann.receiveUntil("end")).isEmpty();
        connect(as("ann", "reader"));
        assertThat(office.publish("news/status", "end", 1).receiveUntil("end")).isEmpty();
    }

    @Test
    void theClientIdOfAnotherUserIsRefusedOnlineAndOffline() {
        RawMqtt ann = connect(as("ann", "truck").persistent());

        int online = refusal(as("bob", "truck"));
        ann.ping().disconnect();
        int offline = refusal(as("bob", "truck").persistent());

        assertThat(List.of(online, offline)).containsOnly(NOT_AUTHORIZED);
        assertThat(connect(as("ann", "truck").persistent()).connAck().sessionPresent())
                .isTrue();
    }

    @Test
    void aDeletedUserIsDisconnected() throws Exception {
        RawMqtt leaver = connect("leaver");
        RawMqtt ann = connect("ann");

        admin.alterUserScramCredentials(
                        List.of(new UserScramCredentialDeletion("leaver", ScramMechanism.SCRAM_SHA_256)))
                .all()
                .get();

        assertThat(leaver.untilClosed()).map(Packet::reason).containsExactly(NOT_AUTHORIZED);
        assertThat(refusal(as("leaver", ""))).isEqualTo(BAD_LOGIN);
        ann.ping();
    }

    @Test
    void aNewPasswordDisconnectsItsUser() throws Exception {
        RawMqtt changer = connect("changer");
        var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);

        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("changer", scram, "another")))
                .all()
                .get();

        assertThat(changer.untilClosed()).map(Packet::reason).containsExactly(NOT_AUTHORIZED);
    }

    @Test
    void aConnectionEndsWhenItsTokenExpires() {
        // Given a token that is still valid at the login, however slow that is
        RawMqtt ann = connect("ann");
        RawMqtt dora = open(Version.V5);
        for (int seconds = 2;
                dora.tryConnect(client("").login("", ISSUER.token("dora", Duration.ofSeconds(seconds))))
                                        .reason()
                                == BAD_LOGIN
                        && seconds < 60;
                seconds *= 2) {
            dora = open(Version.V5);
        }

        // When
        List<Packet> last = dora.untilClosed();

        // Then
        assertThat(last).map(Packet::reason).containsExactly(MAXIMUM_CONNECT_TIME);
        ann.ping();
    }

    @Test
    void aNewCertificateServesNewConnectionsAndOpenOnesStay() throws IOException {
        try (RawMqtt earlier = new RawMqtt(secureSocket(), Version.V5).connect(as("ann", ""))) {
            TestCertificate renewed = AUTHORITY.localhost();

            writeKeyStore(renewed);

            await().until(() -> {
                try (SSLSocket socket = secureSocket()) {
                    return socket.getSession().getPeerCertificates()[0].equals(renewed.certificate());
                }
            });
            new RawMqtt(secureSocket(), Version.V5).connect(as("bob", "")).disconnect();
            earlier.ping();
        }
    }

    @Test
    void theRoutesOfTheReferenceApplyAtOnce() throws Exception {
        // Given the value as kafka-configs.sh passes it on, without its brackets
        Matcher example = Pattern.compile("--add-config 'sluice.mqtt.routes=\\[(.+)]'")
                .matcher(Files.readString(Checkout.file("docs/reference/mqtt.md")));
        assertThat(example.find()).isTrue();
        RawMqtt office = connect("office");

        // When
        setRoutes(example.group(1));

        // Then
        office.publish("trucks/17/position", "52.5,13.4", 1).publish("factory/oven", "hot", 1);
        assertThat(admin.listTopics().names().get()).contains("positions", "factory");
    }

    @Test
    void aSharedSubscriptionGetsWhatWasWrittenAfterItsTopicWasDeleted() throws Exception {
        // Given
        setRoutes("jobs=jobs");
        RawMqtt member = connect("office").subscribe("$share/a/jobs", 1);
        admin.deleteTopics(List.of("jobs")).all().get();
        member.untilClosed();

        // When
        RawMqtt office = connect("office").publish("jobs", "meanwhile", 1);

        // Then
        assertThat(office.subscribe("$share/a/jobs", 1)
                        .publish("jobs", "later", 1)
                        .receiveUntil("later"))
                .map(Packet::text)
                .containsExactly("meanwhile");
    }

    @Test
    @DisplayName("[3.1.1: MQTT-4.8.0-2] a connection above the limit is closed until another ends")
    void aConnectionAboveTheLimitIsRefusedUntilAnotherEnds() {
        List<RawMqtt> all = IntStream.range(0, CONNECTIONS_MAX)
                .mapToObj(i -> connect("ann"))
                .toList();

        assertThat(refusal(as("bob", ""))).isEqualTo(CLOSED);

        all.forEach(RawMqtt::ping);
        all.get(0).disconnect();
        await().until(() -> refusal(as("bob", "")) == 0);
    }

    @Test
    void aSessionAboveTheLimitIsRefusedAndTheOthersResume() {
        IntStream.range(0, SESSIONS_MAX)
                .forEach(i -> connect(as("ann", "truck-" + i).persistent()).disconnect());

        assertThat(refusal(as("ann", "another"))).isEqualTo(CLOSED);
        assertThat(open(Version.V3_1_1).isAnswered(as("ann", "another"))).isFalse();
        assertThat(connect(as("ann", "truck-0").persistent()).connAck().sessionPresent())
                .isTrue();
    }

    @Test
    void aSubscriptionAboveTheLimitIsRefusedButOneMayBeReplaced() {
        RawMqtt office = connect("office").subscribe("a", 0).subscribe("b", 0);

        Packet subAck = office.subscribe(Subscribe.filter("c", 1).and("d", 1).and("a", 1));

        assertThat(subAck.reasons()).containsExactly(1, QUOTA_EXCEEDED, 1);
        office.unsubscribe("b");
        office.subscribe("d", 1);
    }

    @Test
    void aRetainedMessageForANewTopicIsRefusedAboveTheLimit() {
        // Given two messages that fill the table, and have reached it
        RawMqtt office = connect("office");
        for (String topic : List.of("full/1", "full/2")) {
            office.publish(message(topic, new byte[4_600]).qos(1).retain());
            office.subscribe(topic, 1).receive();
            office.unsubscribe(topic);
        }

        // When
        Packet refused =
                office.tryPublish(message("full/3", new byte[4_600]).qos(1).retain());

        // Then
        assertThat(refused.reason()).isEqualTo(QUOTA_EXCEEDED);
        office.publish(message("full/1", "").qos(1).retain())
                .publish(message("full/2", "").qos(1).retain());
        assertThat(office.subscribe("full/#", 1).publish("full/4", "end", 1).receiveUntil("end"))
                .isEmpty();
        office.publish(message("full/3", new byte[4_600]).qos(1).retain())
                .publish(message("full/3", "").qos(1).retain());
    }

    @Test
    void aClientIsToldTheLongestKeepAliveAndSessionExpiry() {
        Packet above = connect(as("ann", "above").keepAlive(601).with(Property.SESSION_EXPIRY, 901))
                .connAck();
        Packet without = connect(as("ann", "without")).connAck();
        Packet below = connect(as("ann", "below").keepAlive(599).with(Property.SESSION_EXPIRY, 899))
                .connAck();
        open(Version.V3_1_1).connect(as("ann", "old").persistent());

        assertThat(above.number(Property.SERVER_KEEP_ALIVE)).isEqualTo(600);
        assertThat(above.number(Property.SESSION_EXPIRY)).isEqualTo(900);
        assertThat(without.number(Property.SERVER_KEEP_ALIVE)).isEqualTo(600);
        assertThat(below.all(Property.SERVER_KEEP_ALIVE)).isSubsetOf(599L);
        assertThat(Patience.resultOf(
                                broker.member(1).node().service(Clients.class).list("", "", "", 10))
                        .clients())
                .map(session -> session.clientId() + " " + session.expirySeconds())
                .containsExactly("above 900", "below 899", "old 900", "without 0");
    }

    private void setRoutes(String routes) {
        routed = !routes.isEmpty();
        var change = new AlterConfigOp(new ConfigEntry("sluice.mqtt.routes", routes), AlterConfigOp.OpType.SET);
        var cluster = new ConfigResource(ConfigResource.Type.BROKER, "");
        Patience.resultOf(admin.incrementalAlterConfigs(Map.of(cluster, List.of(change)))
                .all()
                .toCompletionStage());
    }

    private static void writeKeyStore(TestCertificate certificate) throws IOException {
        Files.writeString(keyStore, certificate.keyPem() + certificate.certificatePem());
    }

    private static SSLSocket secureSocket() throws IOException {
        InetSocketAddress port = broker.member(1).address(SecuritySettings.MQTTS);
        return (SSLSocket) AUTHORITY.context().getSocketFactory().createSocket(port.getHostString(), port.getPort());
    }

    private static AclBinding allow(String user, AclOperation operation, String prefix) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "mqtt:" + prefix, PatternType.PREFIXED),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }

    static Connect as(String user, String clientId) {
        return client(clientId).login(user, PASSWORD);
    }

    RawMqtt connect(String user) {
        return connect(as(user, ""));
    }

    RawMqtt connect(Connect connect) {
        return open(Version.V5).connect(connect);
    }

    int refusal(Connect connect) {
        try (RawMqtt client = open(Version.V5)) {
            return client.isAnswered(connect) ? client.connAck().reason() : CLOSED;
        }
    }

    private RawMqtt open(Version version) {
        RawMqtt client = RawMqtt.open(broker.member(1).address(SecuritySettings.MQTT), version);
        opened.add(client);
        return client;
    }
}
