/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.SluiceProcess;
import io.sluice.testing.TestCertificate;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** TLS adds at most 40 KiB of live heap to an idle WebSocket. */
@Tag("soak")
@Timeout(1200)
class IdleSecureSocketsIT {
    private static final int SOCKETS = Integer.getInteger("sluice.sockets", 10_000);
    private static final int WARM_UP = 50;
    private static final String UPGRADE =
            "GET /v1/subscribe HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n";

    private final TestCertificate certificate =
            TestCertificate.authority("CN=ca").localhost();

    @TempDir
    Path data;

    @Test
    void anIdleSocketHoldsNoTlsBuffers() throws Exception {
        long plain = bytesEach("ws", "", SocketFactory.getDefault());

        long secure = bytesEach("wss", "https://", certificate.context().getSocketFactory());

        System.out.printf("live heap for each of %d idle sockets: ws %d bytes, wss %d bytes%n", SOCKETS, plain, secure);
        assertThat(secure - plain).isBetween(1L, 40L << 10);
    }

    private long bytesEach(String name, String scheme, SocketFactory factory) throws Exception {
        List<Socket> sockets = new ArrayList<>();
        try (SluiceProcess node = start(name, scheme)) {
            int port = Integer.parseInt(node.http().replaceFirst(".*:", ""));
            long before = 0;
            for (int i = 0; i < WARM_UP + SOCKETS; i++) {
                if (i == WARM_UP) {
                    before = liveHeap(node);
                }
                Socket socket = factory.createSocket("127.0.0.1", port);
                sockets.add(socket);
                socket.setTcpNoDelay(true);
                socket.getOutputStream().write(UPGRADE.getBytes(StandardCharsets.US_ASCII));
                assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 101");
            }
            return (liveHeap(node) - before) / SOCKETS;
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    /** These clients answer no pings, so the node must not close them for that. */
    private SluiceProcess start(String name, String scheme) throws IOException {
        return SluiceProcess.in(data.resolve(name))
                .config(Files.writeString(
                        data.resolve(name + ".properties"),
                        "listeners=PLAINTEXT://127.0.0.1:0\nsluice.http.listen=" + scheme + "127.0.0.1:0"))
                .set("ssl.keystore.type", "PEM")
                .set(
                        "ssl.keystore.location",
                        Files.writeString(
                                data.resolve("node.pem"), certificate.keyPem() + certificate.certificatePem()))
                .set("sluice.websocket.connections.max", 2 * SOCKETS)
                .set("sluice.websocket.connections.max.per.address", 2 * SOCKETS)
                .set("sluice.http.idle.timeout.ms", 3_600_000)
                .set("sluice.websocket.keepalive.ms", 1_200_000)
                .start();
    }

    private static long liveHeap(SluiceProcess node) {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        return Command.of(jcmd, Long.toString(node.pid()), "GC.class_histogram").tryRun("").lines().stream()
                .filter(line -> line.startsWith("Total"))
                .mapToLong(line -> Long.parseLong(line.replaceFirst(".* ", "")))
                .findFirst()
                .orElseThrow();
    }
}
