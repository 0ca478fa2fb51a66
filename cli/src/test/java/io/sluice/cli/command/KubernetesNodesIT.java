/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.sluice.testing.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubernetesNodesIT {
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final TestCertificate AUTHORITY = TestCertificate.authority("CN=kubernetes");
    private static final String OTHER_AUTHORITY =
            TestCertificate.authority("CN=other").certificatePem();

    @TempDir
    private Path credentials;

    private HttpsServer api;
    private KubernetesNodes nodes;

    @BeforeEach
    void start() throws IOException {
        Files.writeString(credentials.resolve("ca.crt"), OTHER_AUTHORITY + AUTHORITY.certificatePem());
        Files.writeString(credentials.resolve("token"), "reader\n");
        api = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        api.setHttpsConfigurator(new HttpsConfigurator(AUTHORITY.context(AUTHORITY.localhost())));
        api.createContext("/api/v1/nodes/worker", exchange -> {
            boolean allowed =
                    "Bearer reader".equals(exchange.getRequestHeaders().getFirst("Authorization"));
            byte[] body = ("{\"metadata\": {\"labels\": {\"" + ZONE + "\": \"west-1a\"}}}").getBytes(UTF_8);
            exchange.sendResponseHeaders(allowed ? 200 : 403, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        api.start();
        String port = String.valueOf(api.getAddress().getPort());
        nodes = new KubernetesNodes(
                Map.of("KUBERNETES_SERVICE_HOST", "127.0.0.1", "KUBERNETES_SERVICE_PORT", port), credentials);
    }

    @AfterEach
    void stop() {
        api.stop(0);
    }

    @Test
    void aLabelIsReadAndAMissingOneIsEmpty() {
        assertThat(nodes.label("worker", ZONE)).isEqualTo("west-1a");
        assertThat(nodes.label("worker", "rack")).isEmpty();
    }

    @Test
    void aRefusalNamesTheRight() throws IOException {
        Files.writeString(credentials.resolve("token"), "stranger");

        assertThatThrownBy(() -> nodes.label("worker", ZONE)).hasMessageEndingWith("ClusterRole that may get nodes");
    }

    @Test
    void aServerOfAnotherAuthorityIsNotTrusted() throws IOException {
        Files.writeString(credentials.resolve("ca.crt"), OTHER_AUTHORITY);

        assertThatThrownBy(() -> nodes.label("worker", ZONE)).hasCauseInstanceOf(SSLException.class);
    }
}
