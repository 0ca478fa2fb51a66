/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.settings.BrokerSettings;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The port of {@code sluice.sql.listen} is as secure as the HTTP port. */
@Tag("slow")
class SqlPortIT {
    @Test
    void itHasTheSameTlsAndLogins(@TempDir Path data) throws Exception {
        TestCertificate authority = TestCertificate.authority("CN=ca");
        String address = "127.0.0.1:" + ReservedPorts.next();
        Map<String, String> settings = new HashMap<>(authority.localhost().settings());
        settings.putAll(Map.of(
                "log.dirs", data.toString(),
                "listeners", "SASL_PLAINTEXT://127.0.0.1:0",
                "sasl.enabled.mechanisms", "PLAIN",
                "sasl.jaas.config", "org.apache.kafka.common.security.plain.PlainLoginModule required user_ann=\"pw\";",
                "sluice.http.listen", "https://127.0.0.1:0",
                "sluice.sql.listen", address));
        HttpClient client =
                HttpClient.newBuilder().sslContext(authority.context()).build();
        HttpRequest.Builder info = HttpRequest.newBuilder(URI.create("https://" + address + "/info"));

        try (Broker broker = Broker.start(BrokerSettings.parse(NodeSettings.of(settings)))) {
            HttpResponse<String> anonymous = client.send(info.build(), BodyHandlers.ofString());
            info.header("Authorization", "Basic " + Base64.getEncoder().encodeToString("ann:pw".getBytes(UTF_8)));
            HttpResponse<String> known = client.send(info.build(), BodyHandlers.ofString());
            info.version(HttpClient.Version.HTTP_1_1);
            HttpResponse<String> older = client.send(info.build(), BodyHandlers.ofString());

            assertThat(anonymous.statusCode()).as(anonymous.body()).isEqualTo(401);
            assertThat(anonymous.headers().firstValue("WWW-Authenticate")).isPresent();
            assertThat(known.version()).isEqualTo(HttpClient.Version.HTTP_2);
            assertThat(known.body()).contains(broker.node().metadata().clusterId());
            assertThat(older.body()).isEqualTo(known.body());
        }
    }

    @Test
    void anAddressHasAMostNumberOfConnections(@TempDir Path data) throws Exception {
        int port = ReservedPorts.next();
        Map<String, String> settings = Map.of(
                "log.dirs", data.toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0",
                "sluice.http.listen", "127.0.0.1:0",
                "sluice.http.connections.per.address.max", "1",
                "sluice.sql.listen", "127.0.0.1:" + port);

        try (Broker broker = Broker.start(BrokerSettings.parse(NodeSettings.of(settings)))) {
            await().until(broker.node()::isReady);
            try (Socket first = new Socket(InetAddress.getLoopbackAddress(), port)) {
                assertThat(isAnswered(first)).isTrue();
                try (Socket second = new Socket(InetAddress.getLoopbackAddress(), port)) {
                    assertThat(isAnswered(second)).isFalse();
                }
            }

            await().until(() -> {
                try (Socket later = new Socket(InetAddress.getLoopbackAddress(), port)) {
                    return isAnswered(later);
                }
            });
        }
    }

    private static boolean isAnswered(Socket socket) throws IOException {
        try {
            socket.getOutputStream().write("GET /info HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".getBytes(UTF_8));
            return socket.getInputStream().read() >= 0;
        } catch (SocketException reset) {
            return false;
        }
    }

    @Test
    void aSecuredNodeDoesNotOpenItToAnybody(@TempDir Path data) {
        Map<String, String> settings = Map.of(
                "log.dirs", data.toString(),
                "listeners", "SASL_PLAINTEXT://127.0.0.1:0",
                "sasl.enabled.mechanisms", "SCRAM-SHA-256",
                "sluice.http.listen", "127.0.0.1:0",
                "sluice.http.authentication", "none",
                "sluice.sql.listen", "0.0.0.0:0");

        assertThatThrownBy(() -> Broker.start(BrokerSettings.parse(NodeSettings.of(settings)))
                        .close())
                .hasMessageContaining("http=0.0.0.0:0 is open to anybody");
    }
}
