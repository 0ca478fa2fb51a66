/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.cluster.StartupException;
import io.sluice.node.assembly.NodeStart;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.TestCertificate;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom the cluster port of a node lets in, and for how long. */
class ClusterPortIT {
    private static final TestCertificate AUTHORITY = TestCertificate.authority("CN=authority");
    private static final TestCertificate OWN = AUTHORITY.issue("CN=one", "nodes.example", "localhost");
    private static final int PATIENCE_MS = 90_000;
    private static final int CONNECTIONS_MAX = 8;
    private static final MeterRegistry METRICS = new SimpleMeterRegistry();

    @TempDir
    private static Path data;

    private static SluiceNode node;

    @BeforeAll
    static void open() {
        node = open(data, true, 10 * PATIENCE_MS, METRICS);
    }

    private static SluiceNode open(Path folder, boolean tls, int handshakeMs, MeterRegistry metrics) {
        Map<String, String> settings = new HashMap<>(OWN.settings());
        settings.put("sluice.cluster.tls", Boolean.toString(tls));
        settings.put("sluice.cluster.connections.max", Integer.toString(CONNECTIONS_MAX));
        settings.put("sluice.cluster.handshake.timeout.ms", Integer.toString(handshakeMs));
        return NodeStart.open(
                NodeOptions.of(BrokerSettings.parse(settings), folder).withMetrics(metrics));
    }

    @AfterAll
    static void stop() {
        node.stop().toCompletableFuture().join();
    }

    static Stream<Named<SSLContext>> strangers() {
        return Stream.of(
                Named.of("no certificate", AUTHORITY.context()),
                Named.of(
                        "a client of the same authority",
                        AUTHORITY.context(AUTHORITY.issue("CN=one", "client.example", "localhost"))),
                Named.of(
                        "another authority with the same name",
                        AUTHORITY.context(
                                TestCertificate.authority("CN=authority").issue("CN=two", "nodes.example"))));
    }

    /** An accepted connection would stay silent, and the read would time out. */
    @ParameterizedTest
    @MethodSource("strangers")
    void aStrangerIsDisconnected(SSLContext stranger) throws IOException {
        try (Socket socket = connect(stranger.getSocketFactory())) {
            assertThatThrownBy(() -> new DataInputStream(socket.getInputStream()).readByte())
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void aNodeWithACommonNameStaysConnected() throws IOException {
        try (SSLSocket socket = (SSLSocket) connect(AUTHORITY
                .context(AUTHORITY.issue("CN=two", "two.example", "NODES.example"))
                .getSocketFactory())) {
            socket.startHandshake();

            assertThat(socket.getSession().getProtocol()).isEqualTo("TLSv1.3");
            assertStaysOpen(socket, 500);
        }
    }

    @Test
    void silentConnectionsGiveWayAtTheLimitAndNodesStay() throws IOException {
        List<Socket> silent = new ArrayList<>();
        try {
            for (int i = 0; i < CONNECTIONS_MAX; i++) {
                silent.add(connect(SocketFactory.getDefault()));
            }

            // The client finishes its handshake a moment before the port does, so an attempt may be too early.
            Awaitility.await().ignoreExceptions().untilAsserted(() -> {
                try (SSLSocket member =
                        (SSLSocket) connect(AUTHORITY.context(OWN).getSocketFactory())) {
                    member.startHandshake();
                    assertStaysOpen(member, 100);
                    int first = silent.size();
                    for (int i = 0; i <= CONNECTIONS_MAX; i++) {
                        silent.add(connect(SocketFactory.getDefault()));
                    }

                    assertThat(silent.get(first).getInputStream().read()).isEqualTo(-1);
                    assertStaysOpen(member, 100);
                }
            });
            assertThat(METRICS.get("sluice.cluster.port.connections").gauge().value())
                    .isLessThanOrEqualTo(CONNECTIONS_MAX + 1);
            assertThat(closed(METRICS, "limit")).isPositive();
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnfinishedHandshakeIsClosed(boolean tls, @TempDir Path other) throws IOException {
        MeterRegistry metrics = new SimpleMeterRegistry();
        SluiceNode impatient = open(other, tls, 500, metrics);
        try (Socket silent = connect(impatient, SocketFactory.getDefault());
                Socket slow = connect(impatient, SocketFactory.getDefault())) {
            slow.getOutputStream().write(tls ? new byte[] {22, 3, 3, 1, 0, 1, 0} : new byte[] {'A', 'K'});

            assertThat(silent.getInputStream().read()).isEqualTo(-1);
            assertThat(slow.getInputStream().read()).isEqualTo(-1);
            assertThat(closed(metrics, "silent") + closed(metrics, "handshake")).isEqualTo(2);
        } finally {
            impatient.stop().toCompletableFuture().join();
        }
    }

    @Test
    void aMissingKeyStoreStopsTheStartWithOneLine(@TempDir Path other) {
        BrokerSettings settings = BrokerSettings.parse(Map.of(
                "sluice.cluster.tls",
                "true",
                "ssl.keystore.type",
                "PEM",
                "ssl.keystore.location",
                other.resolve("missing.pem").toString()));

        assertThatThrownBy(() -> NodeStart.open(NodeOptions.of(settings, other)))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("missing.pem");
    }

    private static void assertStaysOpen(Socket socket, int ms) throws IOException {
        socket.setSoTimeout(ms);
        assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
    }

    private static double closed(MeterRegistry metrics, String reason) {
        return metrics.get("sluice.cluster.port.closed")
                .tag("reason", reason)
                .functionCounter()
                .count();
    }

    private static Socket connect(SocketFactory sockets) throws IOException {
        return connect(node, sockets);
    }

    private static Socket connect(SluiceNode to, SocketFactory sockets) throws IOException {
        Socket socket = sockets.createSocket(
                InetAddress.getLoopbackAddress(),
                Integer.parseInt(to.akkaAddress().replaceFirst(".*:", "")));
        socket.setSoTimeout(PATIENCE_MS);
        return socket;
    }
}
