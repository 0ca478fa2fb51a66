/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpServer;
import io.sluice.schemas.client.RegistryClient;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.sql.broker.RequestException.Reason;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A query skips a record whose schema is missing, so a failure of the registry must not look like that. */
class NodeRegistryTest {
    private static final SchemaId ID = new SchemaId.Numeric(1);

    private HttpServer server;

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aSchemaThatTheUserMayNotReadCountsAsMissing() throws IOException {
        assertThat(answering(403, 40301).find(ID)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"500, 50001, UNAVAILABLE", "401, 401, FORBIDDEN", "401, 40101, FORBIDDEN", "404, 404, INVALID"})
    void otherFailuresKeepTheirReason(int status, int code, Reason expected) throws IOException {
        NodeRegistry registry = answering(status, code);

        Throwable failure = catchThrowable(() -> registry.find(ID));

        assertThat(RequestException.of(failure).reason()).isEqualTo(expected);
    }

    private NodeRegistry answering(int status, int code) throws IOException {
        byte[] body = ("{\"error_code\": " + code + "}").getBytes(UTF_8);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        return new NodeRegistry(() -> new RegistryClient(HttpClient.newHttpClient(), address, Optional.empty()));
    }
}
