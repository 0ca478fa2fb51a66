/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import static io.sluice.kafka.server.SecuredBroker.assertNotServed;
import static io.sluice.kafka.server.SecuredBroker.assertServed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.RawClient;
import io.sluice.security.audit.RefusalLog;
import io.sluice.testing.LogLines;
import io.sluice.testing.TestCertificate;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** TLS listeners with BoringSSL. {@link JdkTlsIT} runs the same tests with the other engine. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class TlsIT {
    private static final TestCertificate CA = TestCertificate.authority("CN=ca");
    private static final TestCertificate ALICE = CA.issue("CN=Alice,O=Example");

    private SecuredBroker broker;
    private Path keys;
    private Path trusted;
    private LogLines audit;
    private final List<RawClient> clients = new ArrayList<>();

    String engine() {
        return "BoringSSL";
    }

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        keys = writeKeys(folder.resolve("keys.pem"), CA.localhost());
        trusted = Files.writeString(folder.resolve("ca.pem"), CA.certificatePem());
        Map<String, String> settings = new HashMap<>();
        settings.put("sluice.tls.engine", engine().toLowerCase(Locale.ROOT));
        settings.put("sluice.tls.reload.interval.ms", "0");
        settings.put("ssl.keystore.type", "PEM");
        settings.put("ssl.keystore.location", keys.toString());
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.location", trusted.toString());
        settings.put("ssl.principal.mapping.rules", "RULE:CN=([^,]*),O=Example/$1/L");
        settings.put("ssl.client.auth", "required");
        settings.put("listener.name.tls.ssl.client.auth", "requested");
        try (LogLines log = new LogLines(ListenerSecurity.class.getName())) {
            broker = new SecuredBroker(folder.resolve("data"), "TLS:SSL,MUTUAL:SSL,RENEWED:SSL,REVOKED:SSL", settings);
            assertThat(log.containing("engine=" + engine())).hasSize(4);
        }
    }

    private static Path writeKeys(Path file, TestCertificate certificate) throws IOException {
        return Files.writeString(file, certificate.keyPem() + certificate.certificatePem());
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    @BeforeEach
    void watchAudit() {
        audit = new LogLines("sluice.audit");
    }

    @AfterEach
    void disconnect() throws IOException {
        audit.close();
        for (RawClient client : clients) {
            if (!client.socket().isClosed()) {
                // With a timeout, closing a TLS socket waits for the peer.
                client.socket().setSoTimeout(0);
            }
            client.close();
        }
        clients.clear();
        Files.writeString(trusted, CA.certificatePem());
    }

    private RawClient connect(String listener, SSLContext context, String protocol) throws IOException {
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket();
        socket.setEnabledProtocols(new String[] {protocol});
        socket.connect(broker.address(listener));
        RawClient client = new RawClient(socket);
        clients.add(client);
        return client;
    }

    private RawClient connect(String listener, TestCertificate own) throws IOException {
        return connect(listener, CA.context(own), "TLSv1.3");
    }

    @Test
    void recordsOfAllSizesArriveAsOnAPlainListener() throws Exception {
        broker.topic("sizes");
        Random random = new Random(1);
        try (var producer = broker.producer("MUTUAL", ALICE.settings())) {
            for (int size : new int[] {1, 900_000, 16_384, 131_072, 900_000, 300}) {
                byte[] value = new byte[size];
                random.nextBytes(value);
                producer.send(new ProducerRecord<>("sizes", value)).get();
            }
        }
        RawClient secure = connect("TLS", null);

        for (int offset = 0; offset < 6; offset++) {
            secure.send(fetch("sizes", offset), (short) 12);
        }

        try (RawClient plain = broker.client("ADMIN")) {
            for (int offset = 0; offset < 6; offset++) {
                plain.send(fetch("sizes", offset), (short) 12);
                ByteBuffer expected = plain.receiveBytes();
                assertThat(expected.remaining()).isGreaterThan(offset < 5 ? 900_000 : 300);
                assertThat(secure.receiveBytes()).isEqualTo(expected);
            }
        }
    }

    private static FetchRequestData fetch(String topic, long offset) {
        var partition =
                new FetchRequestData.FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(10 << 20);
        return new FetchRequestData()
                .setTopics(List.of(
                        new FetchRequestData.FetchTopic().setTopic(topic).setPartitions(List.of(partition))));
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.2,TLS,alice", "TLSv1.3,TLS,alice", "TLSv1.3,MUTUAL,alice", "TLSv1.3,TLS,ANONYMOUS"})
    void theCertificateDecidesThePrincipalAlsoInAResumedSession(String protocol, String listener, String user)
            throws IOException {
        SSLContext context = CA.context(user.equals("alice") ? ALICE : null);

        for (int i = 0; i < 2; i++) {
            CreateTopicsRequestData request = new CreateTopicsRequestData();
            request.topics()
                    .add(new CreateTopicsRequestData.CreatableTopic()
                            .setName(protocol + listener + user + i)
                            .setNumPartitions(1)
                            .setReplicationFactor((short) 1));
            connect(listener, context, protocol).call(request, new CreateTopicsResponseData(), (short) 7);
        }

        await().untilAsserted(() -> assertThat(audit.containing("User:" + user)).hasSize(2));
    }

    static Stream<Arguments> refusedCertificates() {
        return Stream.of(
                Arguments.of(null, "PEER_DID_NOT_RETURN_A_CERTIFICATE|Empty client certificate chain"),
                Arguments.of(CA.issue("CN=old,O=Example", "EC", Instant.now().minusSeconds(60)), "has expired"),
                Arguments.of(
                        TestCertificate.authority("CN=ca").issue("CN=Alice,O=Example"), "Signature does not match"),
                Arguments.of(CA.issue("CN=Alice,O=Other"), "no rule of ssl.principal.mapping.rules"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("refusedCertificates")
    void aRefusedCertificateCostsOneAuditLine(TestCertificate certificate, String reason) throws IOException {
        assertNotServed(connect("MUTUAL", certificate));

        await().until(() -> !audit.containing("MUTUAL").isEmpty());
        assertThat(audit.containing("MUTUAL"))
                .singleElement()
                .asString()
                .startsWith("result=login-failed")
                .containsPattern(reason);
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.2", "TLSv1.3"})
    void aClientThatDistrustsTheNodeHasNotFailedToLogIn(String protocol) throws IOException {
        RawClient client =
                connect("MUTUAL", TestCertificate.authority("CN=other").context(), protocol);

        assertThatThrownBy(((SSLSocket) client.socket())::startHandshake).isInstanceOf(IOException.class);

        await().until(() -> !audit.containing("MUTUAL").isEmpty());
        assertThat(audit.containing("MUTUAL")).singleElement().asString().startsWith("result=refused");
    }

    @Test
    void tls11GetsTheAlertProtocolVersion() throws IOException {
        String clientHello = "160301002d010000290302" + "00".repeat(32) + "000002c0090100";
        try (RawClient client = broker.client("TLS")) {
            client.sendBytes(ByteBuffer.wrap(HexFormat.of().parseHex(clientHello)));

            assertThat(HexFormat.of().formatHex(client.socket().getInputStream().readNBytes(7)))
                    .matches("1503..00020246");
            await().untilAsserted(() -> assertThat(audit.containing("TLS"))
                    .anyMatch(line -> line.matches(".*(UNSUPPORTED_PROTOCOL|TLSv1.1).*")));
        }
    }

    @Test
    void renegotiationIsRefused() throws IOException {
        RawClient client = connect("TLS", CA.context(), "TLSv1.2");
        assertServed(client);

        assertThatThrownBy(() -> {
                    ((SSLSocket) client.socket()).startHandshake();
                    assertServed(client);
                })
                .isInstanceOf(IOException.class)
                .isNotInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void aKeyUpdateOfTls13IsAccepted() throws IOException {
        RawClient client = connect("TLS", null);
        assertServed(client);

        ((SSLSocket) client.socket()).startHandshake();

        assertServed(client);
        assertServed(client);
    }

    @ParameterizedTest
    @CsvSource({
        "ADMIN,160301020001,TLS; this listener is PLAINTEXT",
        "ADMIN,474554202f20,HTTP; this listener is PLAINTEXT",
        "TLS,474554202f20,HTTP; this listener is SSL",
        "TLS,000000200012,without TLS; this listener is SSL"
    })
    void theWrongProtocolIsNamedOnce(String listener, String bytes, String message) throws IOException {
        try (LogLines log = new LogLines(RefusalLog.class.getName())) {
            for (int i = 0; i < 5; i++) {
                try (RawClient client = broker.client(listener)) {
                    client.sendBytes(ByteBuffer.wrap(HexFormat.of().parseHex(bytes)));
                    assertThat(client.isClosedByBroker()).isTrue();
                }
            }

            assertThat(log.containing(message)).hasSize(1);
        }
    }

    @Test
    void aNewCertificateServesNewConnectionsAndOldOnesStay() throws IOException {
        RawClient before = connect("RENEWED", ALICE);
        assertServed(before);
        TestCertificate renewed = CA.intermediate("CN=issuer")
                .issue("CN=new", "RSA", Instant.now().plus(Duration.ofDays(90)));
        writeKeys(keys, renewed);

        broker.node.tls("RENEWED").reload();

        RawClient after = connect("RENEWED", ALICE);
        assertServed(after);
        assertThat(((SSLSocket) after.socket()).getSession().getPeerCertificates()[0])
                .isEqualTo(renewed.certificate());
        assertServed(before);
    }

    @Test
    void aSessionCannotBeResumedAfterItsAuthorityWasRemoved() throws IOException {
        SSLContext context = CA.context(ALICE);
        broker.node.tls("REVOKED").reload();
        assertServed(connect("REVOKED", context, "TLSv1.3"));
        Files.writeString(trusted, TestCertificate.authority("CN=other").certificatePem());

        broker.node.tls("REVOKED").reload();

        assertNotServed(connect("REVOKED", context, "TLSv1.3"));
    }

    @Test
    void interleavedPartsOfRecordsStayWithTheirConnections() throws IOException {
        interleave(12);
    }

    @Test
    @Tag("soak")
    void aThousandConnectionsInterleavePartsOfRecords() throws IOException {
        interleave(1_000);
    }

    private void interleave(int count) throws IOException {
        SSLContext context = CA.context();
        List<HoldingSocket> sockets = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            HoldingSocket socket = new HoldingSocket();
            socket.connect(broker.address("TLS"));
            sockets.add(socket);
            RawClient client =
                    new RawClient(context.getSocketFactory().createSocket(socket, "localhost", socket.getPort(), true));
            clients.add(client);

            assertServed(client);
            socket.holdsBack = true;
            client.sendBytes(RawClient.frame(new MetadataRequestData(), (short) 9, i, ("" + i).repeat(5_000)));
        }

        for (HoldingSocket socket : sockets) {
            socket.sendRest();
        }

        for (int i = 0; i < count; i++) {
            assertThat(clients.get(i)
                            .receive(new MetadataResponseData(), (short) 9, i)
                            .brokers())
                    .hasSize(1);
        }
    }

    /** Sends only half of a TLS record, and the rest on request. */
    private static final class HoldingSocket extends Socket {
        private final ByteArrayOutputStream rest = new ByteArrayOutputStream();
        boolean holdsBack;

        @Override
        public OutputStream getOutputStream() throws IOException {
            return new FilterOutputStream(super.getOutputStream()) {
                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    int now = !holdsBack ? length : rest.size() == 0 ? length / 2 : 0;
                    out.write(bytes, offset, now);
                    rest.write(bytes, offset + now, length - now);
                }
            };
        }

        void sendRest() throws IOException {
            holdsBack = false;
            rest.writeTo(super.getOutputStream());
        }
    }
}
