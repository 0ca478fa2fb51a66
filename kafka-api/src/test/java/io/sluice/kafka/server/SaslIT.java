/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import static io.sluice.kafka.server.SecuredBroker.assertNotServed;
import static io.sluice.kafka.server.SecuredBroker.assertServed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.PooledByteBufAllocator;
import io.sluice.kafka.testing.RawClient;
import io.sluice.security.audit.RefusalLog;
import io.sluice.testing.LogLines;
import io.sluice.testing.TestCertificate;
import io.sluice.testing.TokenIssuer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The SASL states of a connection, seen from a socket and from the Java client. */
class SaslIT {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String ALICE = "\0alice\0secret";
    private static final long HOUR_MS = 3_600_000;
    private static final TestCertificate SERVER =
            TestCertificate.authority("CN=ca").localhost();
    private static final TokenIssuer TOKENS = new TokenIssuer();
    private static final ConfigResource NODE = new ConfigResource(ConfigResource.Type.BROKER, "1");
    private static SecuredBroker broker;

    private final List<RawClient> clients = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        Map<String, String> settings = SERVER.settings();
        settings.putAll(TOKENS.settings(folder));
        settings.put("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,OAUTHBEARER");
        settings.put("sasl.jaas.config", PLAIN + "user_alice=\"secret\" user_bob=\"other\";");
        settings.put("listener.name.hourly.connections.max.reauth.ms", "" + HOUR_MS);
        settings.put("listener.name.by-mechanism.plain.connections.max.reauth.ms", "" + HOUR_MS / 2);
        settings.put("listener.name.brief.connections.max.reauth.ms", "300");
        settings.put("listener.name.soak.connections.max.reauth.ms", "3000");
        settings.put("sluice.inflight.max.bytes", "8388608");
        broker = new SecuredBroker(
                folder.resolve("data"),
                "SASL:SASL_PLAINTEXT,HOURLY:SASL_PLAINTEXT,BRIEF:SASL_SSL,SOAK:SASL_SSL,BY-MECHANISM:SASL_PLAINTEXT",
                settings);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @AfterEach
    void disconnect() throws IOException {
        broker.clockOffsetMs.set(0);
        for (RawClient client : clients) {
            client.close();
        }
    }

    private RawClient connect(String listener) throws IOException {
        RawClient client = broker.client(listener);
        clients.add(client);
        return client;
    }

    private static SaslHandshakeResponseData handshake(RawClient client, String mechanism, int version)
            throws IOException {
        return client.call(
                new SaslHandshakeRequestData().setMechanism(mechanism), new SaslHandshakeResponseData(), (short)
                        version);
    }

    private static SaslAuthenticateRequestData token(String text) {
        return new SaslAuthenticateRequestData().setAuthBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private static SaslAuthenticateResponseData logIn(RawClient client, String mechanism, String text)
            throws IOException {
        assertThat(handshake(client, mechanism, 1).errorCode()).isZero();
        return client.call(token(text), new SaslAuthenticateResponseData(), (short) 2);
    }

    private static void sendBareByteByByte(RawClient client, String text) throws IOException {
        for (byte b : ByteBuffer.allocate(4 + text.length())
                .putInt(text.length())
                .put(text.getBytes(StandardCharsets.UTF_8))
                .array()) {
            client.socket().getOutputStream().write(b);
        }
    }

    private static String bearer(String token) {
        return "n,,\1auth=Bearer " + token + "\1\1";
    }

    private RawClient sendLoginAndRequestInOnePacket(String text, short version) throws IOException {
        RawClient client = connect("SASL");
        client.sendBytes(ByteBuffer.allocate(500)
                .put(RawClient.frame(new SaslHandshakeRequestData().setMechanism("PLAIN"), (short) 1, 1, "c"))
                .put(RawClient.frame(token(text), version, 2, "c"))
                .put(RawClient.frame(new MetadataRequestData(), (short) 9, 3, "c"))
                .flip());
        assertThat(client.receive(new SaslHandshakeResponseData(), (short) 1, 1).errorCode())
                .isZero();
        return client;
    }

    @ParameterizedTest
    @ValueSource(shorts = {0, 1, 2})
    void aRequestBehindTheLoginWaitsForIt(short version) throws IOException {
        RawClient client = sendLoginAndRequestInOnePacket(ALICE, version);

        assertThat(client.receive(new SaslAuthenticateResponseData(), version, 2))
                .isEqualTo(new SaslAuthenticateResponseData());
        assertThat(client.receive(new MetadataResponseData(), (short) 9, 3).brokers())
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"alice", "nobody"})
    void aFailedLoginIsAnsweredLateAndTheRequestBehindItIsDropped(String user) throws IOException {
        long startNanos = System.nanoTime();

        RawClient client = sendLoginAndRequestInOnePacket("\0" + user + "\0wrong", (short) 2);

        SaslAuthenticateResponseData response = client.receive(new SaslAuthenticateResponseData(), (short) 2, 2);
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThanOrEqualTo(Duration.ofMillis(100));
        assertThat(response.errorCode()).isEqualTo((short) 58);
        assertThat(response.errorMessage()).isEqualTo("Authentication failed: Invalid username or password");
        assertThat(client.isClosedByBroker()).isTrue();
    }

    @Test
    void aBareTokenIsAnsweredWithAnEmptyFrame() throws IOException {
        RawClient client = connect("SASL");
        handshake(client, "PLAIN", 0);

        sendBareByteByByte(client, ALICE);

        assertThat(client.receiveBytes().remaining()).isZero();
        assertServed(client);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aFailureWithBareTokensClosesWithoutAResponse(int lastTokenBytes) throws IOException {
        RawClient client = connect("SASL");
        handshake(client, "OAUTHBEARER", 0);
        sendBareByteByByte(client, bearer("a.b.c"));
        assertThat(StandardCharsets.UTF_8.decode(client.receiveBytes()).toString())
                .contains("invalid_token");

        sendBareByteByByte(client, "\1".repeat(lastTokenBytes));

        assertThat(client.isClosedByBroker()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "GSSAPI", "SCRAM-SHA-512"})
    void anUnknownMechanismGetsTheListOfEnabledOnes(String mechanism) throws IOException {
        RawClient client = connect("SASL");

        SaslHandshakeResponseData response = handshake(client, mechanism, 1);

        assertThat(response.errorCode()).isEqualTo((short) 33);
        assertThat(response.mechanisms()).containsExactly("PLAIN", "SCRAM-SHA-256", "OAUTHBEARER");
        assertThat(client.isClosedByBroker()).isTrue();
    }

    @Test
    void aTokenBeforeTheHandshakeIsOutOfOrder() throws IOException {
        RawClient client = connect("SASL");

        assertThat(client.call(token(ALICE), new SaslAuthenticateResponseData(), (short) 2)
                        .errorCode())
                .isEqualTo((short) 34);
        assertThat(client.isClosedByBroker()).isTrue();
    }

    @Test
    void apiVersionsAfterTheHandshakeIsOutOfOrder() throws IOException {
        RawClient client = connect("SASL");
        handshake(client, "PLAIN", 1);

        var response = client.call(new ApiVersionsRequestData(), new ApiVersionsResponseData(), (short) 0);

        assertThat(response.errorCode()).isEqualTo((short) 34);
        assertThat(client.isClosedByBroker()).isTrue();
    }

    @Test
    void aHandshakeThatIsNotNeededLeavesTheConnectionOpen() throws IOException {
        RawClient withoutEnd = connect("SASL");
        logIn(withoutEnd, "PLAIN", ALICE);

        for (RawClient client : List.of(withoutEnd, connect("ADMIN"))) {
            assertThat(handshake(client, "PLAIN", 1).errorCode()).isEqualTo((short) 34);
            assertServed(client);
        }
    }

    @ParameterizedTest
    @CsvSource({"first,17 18 36 10000", "versions,17 36 10000", "handshake,17 18 36", "challenge,17 18 36"})
    void beforeTheLoginAllOtherApisAreRefusedWithoutWaitingForTheirBody(String state, String permitted)
            throws IOException {
        int[] keys = IntStream.concat(
                        IntStream.rangeClosed(-1, 100), IntStream.of(10_000, 10_001, 10_002, 10_003, 10_004))
                .filter(key -> !List.of(permitted.split(" ")).contains("" + key))
                .toArray();
        double before = broker.metric("sluice.kafka.requests.unauthenticated");

        for (int key : keys) {
            RawClient client = connect("SASL");
            switch (state) {
                case "versions" -> client.call(new ApiVersionsRequestData(), new ApiVersionsResponseData(), (short) 0);
                case "handshake" -> handshake(client, "PLAIN", 1);
                case "challenge" -> logIn(client, "SCRAM-SHA-256", "n,,n=alice,r=abcdefgh");
                default -> {}
            }
            client.sendBytes(head(100, key, 0));
            assertThat(client.isClosedByBroker()).as("API %d", key).isTrue();
        }

        assertThat(broker.metric("sluice.kafka.requests.unauthenticated")).isGreaterThanOrEqualTo(before + keys.length);
    }

    private static ByteBuffer head(int length, int key, int bodyBytes) {
        return ByteBuffer.allocate(6 + bodyBytes)
                .putInt(length)
                .putShort((short) key)
                .rewind();
    }

    @Test
    void aClientThatIsTooNewMayAskForVersionsAgain() throws IOException {
        RawClient client = connect("SASL");
        client.sendBytes(head(10, 18, 8).putShort(6, (short) 99));
        assertThat(client.receive(new ApiVersionsResponseData(), (short) 0, 0).errorCode())
                .isEqualTo((short) 35);

        assertThat(client.call(new ApiVersionsRequestData(), new ApiVersionsResponseData(), (short) 0)
                        .errorCode())
                .isZero();
    }

    @Test
    void aFrameAboveTheLimitIsRefused() throws IOException {
        try (LogLines log = new LogLines(RefusalLog.class.getName())) {
            RawClient client = connect("SASL");

            client.sendBytes(head(524_289, 36, 0));

            assertThat(client.isClosedByBroker()).isTrue();
            assertThat(log.containing("sasl.server.max.receive.size=524288")).hasSize(1);
        }
    }

    @Test
    void anAnnouncedLengthReservesNoMemory() throws IOException {
        long before = PooledByteBufAllocator.DEFAULT.pinnedDirectMemory();

        for (int i = 0; i < 1_000; i++) {
            // The response to the handshake shows that the broker has read the packet.
            RawClient client = connect("SASL");
            client.sendBytes(ByteBuffer.allocate(100)
                    .put(RawClient.frame(new SaslHandshakeRequestData().setMechanism("PLAIN"), (short) 1, 1, "c"))
                    .put(head(500 << 10, 36, 4))
                    .flip());
            client.receiveBytes();
        }

        assertThat(PooledByteBufAllocator.DEFAULT.pinnedDirectMemory() - before).isLessThan(10 << 20);
        assertThat(broker.metric("sluice.kafka.request.memory.used")).isLessThan(100_000);
    }

    @Test
    void largeRequestsBeforeTheLoginShareALimitAndReturnTheirMemory() throws IOException {
        try (LogLines log = new LogLines(RefusalLog.class.getName())) {
            for (int i = 0; i < 17; i++) {
                connect("SASL").sendBytes(head(500 << 10, 36, 16 << 10));
            }

            await().until(() ->
                    !log.containing("an eighth of sluice.inflight.max.bytes").isEmpty());
            assertThat(logIn(connect("SASL"), "PLAIN", ALICE).errorCode()).isZero();
            disconnect();
            await().ignoreExceptions()
                    .until(() ->
                            logIn(connect("SASL"), "PLAIN", "x".repeat(500_000)).errorCode() == 58);
        }
    }

    @Test
    void anExpiredSessionEndsAtTheNextRequest() throws IOException {
        RawClient client = connect("HOURLY");
        assertThat(logIn(client, "PLAIN", ALICE).sessionLifetimeMs()).isEqualTo(HOUR_MS);
        assertServed(client);

        broker.clockOffsetMs.set(2 * HOUR_MS);

        assertNotServed(client);
    }

    @Test
    void aMechanismCanHaveItsOwnSessionLimit() throws IOException {
        String token = bearer(TOKENS.token("alice", Duration.ofHours(2)));

        assertThat(logIn(connect("BY-MECHANISM"), "PLAIN", ALICE).sessionLifetimeMs())
                .isEqualTo(HOUR_MS / 2);
        assertThat(logIn(connect("BY-MECHANISM"), "OAUTHBEARER", token).sessionLifetimeMs())
                .isGreaterThan(HOUR_MS);
    }

    @Test
    void anExpiredSessionCanBeRenewed() throws IOException {
        RawClient client = connect("HOURLY");
        logIn(client, "PLAIN", ALICE);
        broker.clockOffsetMs.set(2 * HOUR_MS);

        assertThat(logIn(client, "PLAIN", ALICE).sessionLifetimeMs()).isEqualTo(HOUR_MS);
        assertServed(client);
    }

    @Test
    void aHandshakeAloneDoesNotRenewASession() throws IOException {
        RawClient client = connect("HOURLY");
        logIn(client, "PLAIN", ALICE);
        broker.clockOffsetMs.set(2 * HOUR_MS);

        handshake(client, "PLAIN", 1);

        assertNotServed(client);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SASL", "HOURLY"})
    void aSessionEndsWithItsToken(String listener) throws IOException {
        String token = TOKENS.token("alice", Duration.ofMinutes(10));

        assertThat(logIn(connect(listener), "OAUTHBEARER", bearer(token)).sessionLifetimeMs())
                .isBetween(400_000L, 630_000L);
    }

    @ParameterizedTest
    @CsvSource({"PLAIN,principal", "SCRAM-SHA-256,mechanism"})
    void reauthenticationCannotChangeThePrincipalOrTheMechanism(String mechanism, String changed) throws IOException {
        RawClient client = connect("HOURLY");
        logIn(client, "PLAIN", ALICE);

        SaslAuthenticateResponseData response = logIn(client, mechanism, "\0bob\0other");

        assertThat(response.errorCode()).isEqualTo((short) 58);
        assertThat(response.errorMessage()).startsWith("Cannot change the " + changed);
        assertThat(client.isClosedByBroker()).isTrue();
    }

    @Test
    void aNewPasswordEndsASession() throws Exception {
        setPassword("dora", "first");
        RawClient client = connect("SASL");
        logIn(client, "PLAIN", "\0dora\0first");
        assertServed(client);

        setPassword("dora", "second");

        assertNotServed(client);
    }

    @Test
    void theDeletionOfItsUserEndsASession() throws Exception {
        setPassword("carol", "first");
        RawClient client = connect("SASL");
        logIn(client, "PLAIN", "\0carol\0first");
        assertServed(client);

        broker.admin
                .alterUserScramCredentials(
                        List.of(new UserScramCredentialDeletion("carol", ScramMechanism.SCRAM_SHA_256)))
                .all()
                .get();

        assertNotServed(client);
    }

    private static void setPassword(String user, String password) throws Exception {
        broker.admin
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), password)))
                .all()
                .get();
    }

    @Test
    void theJavaClientReauthenticatesWhileItProduces() throws Exception {
        produceThrough("BRIEF", 2);
    }

    @Test
    @Tag("soak")
    void theJavaClientKeepsItsConnectionForAMinute() throws Exception {
        double before = broker.metric("sluice.kafka.requests.unauthenticated");

        produceThrough("SOAK", 22);

        assertThat(broker.metric("sluice.kafka.requests.unauthenticated")).isEqualTo(before);
    }

    private static Map<String, String> described() throws Exception {
        Map<String, String> values = new HashMap<>();
        broker.admin
                .describeConfigs(List.of(NODE))
                .all()
                .get()
                .get(NODE)
                .entries()
                .forEach(entry -> values.put(entry.name(), entry.value()));
        return values;
    }

    @Test
    void theWholeConfigurationCanBeWrittenBackWithItsHiddenSecrets() throws Exception {
        // Given
        Map<String, String> before = described();
        assertThat(before).containsEntry("sasl.jaas.config", null).containsEntry("ssl.keystore.key", null);
        var resource = new AlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(NODE.type().id())
                .setResourceName(NODE.name());
        List<AlterConfigOp> ops = new ArrayList<>();
        before.forEach((key, value) -> {
            resource.configs()
                    .add(new AlterConfigsRequestData.AlterableConfig()
                            .setName(key)
                            .setValue(value));
            ops.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET));
        });
        AlterConfigsRequestData replaceAll = new AlterConfigsRequestData();
        replaceAll.resources().add(resource);

        // When
        var replaced = connect("ADMIN").call(replaceAll, new AlterConfigsResponseData(), (short) 2);
        broker.admin.incrementalAlterConfigs(Map.of(NODE, ops)).all().get();

        // Then
        assertThat(replaced.responses().get(0).errorCode()).as("%s", replaced).isZero();
        assertThat(described()).isEqualTo(before);
        assertThat(logIn(connect("SASL"), "PLAIN", ALICE).errorCode()).isZero();
    }

    private static void produceThrough(String listener, int reauthentications) throws Exception {
        setPassword("dave", "secret");
        broker.topic(listener);
        Map<String, String> settings = SERVER.trustSettings();
        settings.put("sasl.mechanism", "SCRAM-SHA-256");
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"dave\" password=\"secret\";");
        try (var producer = broker.producer(listener, settings)) {
            var count = producer.metrics().values().stream()
                    .filter(metric -> metric.metricName().name().equals("successful-reauthentication-total"))
                    .findFirst()
                    .orElseThrow();
            AtomicLong offset = new AtomicLong();
            await().pollInterval(Duration.ofMillis(10)).until(() -> {
                assertThat(producer.send(new ProducerRecord<>(listener, new byte[100]))
                                .get()
                                .offset())
                        .isEqualTo(offset.getAndIncrement());
                return (double) count.metricValue() >= reauthentications;
            });
        }
    }
}
