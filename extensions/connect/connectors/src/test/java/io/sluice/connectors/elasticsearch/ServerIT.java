/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.elasticsearch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The OpenSearch of the system tests has no logins, so this server stands in for one that has. */
class ServerIT {
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            boolean known =
                    "Basic bWU6cmlnaHQ=".equals(exchange.getRequestHeaders().getFirst("Authorization"));
            boolean root = exchange.getRequestURI().getPath().equals("/");
            exchange.sendResponseHeaders(known ? 200 : 401, 0);
            exchange.getResponseBody().write((root ? "{\"cluster_name\":\"c\"}" : "<html>").getBytes(UTF_8));
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void theRightPasswordIsAccepted() {
        assertThat(problems("/", "right")).isEmpty();
    }

    @Test
    void aWrongPasswordIsNamed() {
        assertThat(problems("", "wrong"))
                .containsExactly("connection.password: Elasticsearch refuses the password of the user me");
    }

    @Test
    void anotherKindOfServerIsNamed() {
        assertThat(problems("/kibana", "right")).singleElement().asString().startsWith("connection.url: ");
    }

    private List<String> problems(String path, String password) {
        String url = "http://127.0.0.1:" + server.getAddress().getPort() + path;
        var settings = Map.of("connection.url", url, "connection.user", "me", "connection.password", password);
        return new ElasticsearchSinkConnector()
                .validate(settings).configValues().stream()
                        .flatMap(value -> value.errorMessages().stream().map(line -> value.name() + ": " + line))
                        .toList();
    }
}
