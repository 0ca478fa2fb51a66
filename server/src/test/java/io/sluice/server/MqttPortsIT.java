/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.cluster.StartupException;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.Patience;
import io.sluice.testing.TestCertificate;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both MQTT ports of a node that demands a login, with real sockets. The packets are those of MQTT 3.1.1. */
class MqttPortsIT {
    private static final byte[] ANONYMOUS = HexFormat.of().parseHex("100c00044d5154540402003c0000");
    private static final byte[] AS_ANN = HexFormat.of().parseHex("101500044d51545404c2003c00000003616e6e00027077");
    private static final String ACCEPTED = "20020000";

    private static final TestCertificate AUTHORITY = TestCertificate.authority("CN=ca");

    private static Broker broker;

    @BeforeAll
    static void start(@TempDir Path data) {
        Map<String, String> settings = new HashMap<>(AUTHORITY.localhost().settings());
        settings.putAll(Map.of(
                "log.dirs", data.toString(),
                "listeners", "SASL_PLAINTEXT://127.0.0.1:0",
                "sasl.enabled.mechanisms", "PLAIN",
                "sasl.jaas.config", "org.apache.kafka.common.security.plain.PlainLoginModule required user_ann=\"pw\";",
                "sluice.http.listen", "none",
                "sluice.mqtt.listen", "127.0.0.1:0",
                "sluice.mqtts.listen", "127.0.0.1:0",
                "listener.name.mqtts.ssl.client.auth", "requested"));
        broker = Broker.start(BrokerSettings.parse(NodeSettings.of(settings)));
        await().until(() -> answer(SocketFactory.getDefault(), plain(), AS_ANN).equals(ACCEPTED));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void aClientWithoutCredentialsIsRefusedAtBothPorts() throws IOException {
        assertThat(answer(SocketFactory.getDefault(), plain(), ANONYMOUS)).matches("2002000[45]");
        assertThat(answer(AUTHORITY.context().getSocketFactory(), secure(), ANONYMOUS))
                .matches("2002000[45]");
    }

    @Test
    void aCertificateIsALogin() throws IOException {
        SocketFactory device = AUTHORITY.context(AUTHORITY.issue("CN=truck")).getSocketFactory();

        assertThat(answer(device, secure(), ANONYMOUS)).isEqualTo(ACCEPTED);
    }

    @Test
    void theSecurePortDoesNotAnswerWithoutTls() throws IOException {
        assertThat(answer(SocketFactory.getDefault(), secure(), AS_ANN)).isEmpty();
    }

    @Test
    void theSecurePortServesWebSocketWithThePasswordsOfKafka() {
        CompletableFuture<String> answer = new CompletableFuture<>();
        WebSocket.Listener listener = new WebSocket.Listener() {
            private final ByteBuffer connAck = ByteBuffer.allocate(4);

            @Override
            public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
                if (!connAck.put(data).hasRemaining()) {
                    answer.complete(HexFormat.of().formatHex(connAck.array()));
                }
                return WebSocket.Listener.super.onBinary(socket, data, last);
            }
        };
        WebSocket socket = HttpClient.newBuilder()
                .sslContext(AUTHORITY.context())
                .build()
                .newWebSocketBuilder()
                .subprotocols("mqtt")
                .buildAsync(URI.create("wss://" + secure() + "/mqtt"), listener)
                .join();

        socket.sendBinary(ByteBuffer.wrap(AS_ANN), true).join();

        assertThat(answer).succeedsWithin(Patience.WITHIN).isEqualTo(ACCEPTED);
        socket.abort();
    }

    @Test
    void aPortInUseStopsTheStart(@TempDir Path data) {
        Map<String, String> settings = Map.of(
                "log.dirs",
                data.toString(),
                "listeners",
                "PLAINTEXT://127.0.0.1:0",
                "sluice.http.listen",
                "none",
                "sluice.mqtt.listen",
                plain());

        assertThatThrownBy(() -> Broker.start(BrokerSettings.parse(NodeSettings.of(settings)))
                        .close())
                .isInstanceOf(StartupException.class)
                .hasMessageContainingAll("can't listen for MQTT clients on " + plain(), "--mqtt HOST:PORT");
    }

    private static String plain() {
        return broker.mqtt().orElseThrow();
    }

    private static String secure() {
        return broker.mqtts().orElseThrow();
    }

    private static String answer(SocketFactory sockets, String address, byte[] connect) throws IOException {
        URI port = URI.create("mqtt://" + address);
        try (Socket socket = sockets.createSocket(port.getHost(), port.getPort())) {
            socket.setSoTimeout((int) Patience.WITHIN.toMillis());
            socket.getOutputStream().write(connect);
            return HexFormat.of().formatHex(socket.getInputStream().readNBytes(4));
        }
    }
}
