/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.schemas.lookup.SchemaType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegistryClientTest {
    private static final SchemaId SEVEN = new SchemaId.Numeric(7);
    private static final String INT = "200 {\"id\": 7, \"schema\": \"\\\"int\\\"\"}";

    /** The status, a space and the body. */
    private final List<String> answers = new CopyOnWriteArrayList<>();

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private RegistryClient client;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            String answer = answers.remove(0);
            exchange.sendResponseHeaders(Integer.parseInt(answer.substring(0, 3)), 0);
            exchange.getResponseBody().write(answer.substring(4).getBytes(UTF_8));
            exchange.close();
        });
        server.start();
        URI base = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/prefix/");
        client = new RegistryClient(HttpClient.newHttpClient(), base, Optional.empty());
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aSchemaIsCachedAndAMissIsNot() {
        answers.addAll(List.of("404 {\"error_code\": 40403}", INT));

        assertThat(client.find(SEVEN)).isEmpty();
        RegisteredSchema found = client.find(SEVEN).orElseThrow();
        assertThat(client.find(SEVEN)).containsSame(found);
    }

    @Test
    void aRegistryMayAnswerARegistrationWithOnlyTheId() {
        answers.addAll(List.of("200 {\"id\": 7}", INT));

        RegisteredSchema schema = client.register("a/b c", new SchemaSource(SchemaType.AVRO, "\"int\"", List.of()));

        assertThat(schema.id()).isEqualTo(7);
        assertThat(requests).containsExactly("POST /prefix/subjects/a%2Fb%20c/versions", "GET /prefix/schemas/ids/7");
    }

    @ParameterizedTest
    @CsvSource({
        "500 {\"error_code\": 50003}, 50003, true",
        "429 {}, 429, true",
        "403 {\"error_code\": 40301}, 40301, false",
        "404 <html>, 404, false",
        "200 <html>, 200, false"
    })
    void aFailureIsNoMiss(String answer, int code, boolean retriable) {
        answers.add(answer);

        assertThatThrownBy(() -> client.find(SEVEN)).isInstanceOfSatisfying(RegistryClientException.class, failure -> {
            assertThat(failure.code()).isEqualTo(code);
            assertThat(failure.isRetriable()).isEqualTo(retriable);
        });
    }

    @Test
    void aConnectionThatBreaksIsRetriable() {
        server.createContext("/prefix/schemas", HttpExchange::close);

        assertThatThrownBy(() -> client.find(SEVEN)).isInstanceOfSatisfying(RegistryClientException.class, failure -> {
            assertThat(failure.code()).isZero();
            assertThat(failure.isRetriable()).isTrue();
        });
    }

    @Test
    void aSubjectIsDeletedSoftly() {
        answers.addAll(List.of(INT, "200 [1]"));

        client.delete("s");

        assertThat(requests).endsWith("DELETE /prefix/subjects/s");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, SchemaCache.CHARS_MAX / 2})
    void aFullCacheDropsWhatWasUsedLongestAgo(long chars) {
        SchemaCache cache = new SchemaCache();
        RegisteredSchema any = new RegisteredSchema(0, SchemaType.AVRO, null);
        for (int id = 0; id < Math.min(SchemaCache.SCHEMAS_MAX, SchemaCache.CHARS_MAX / chars); id++) {
            cache.put(new SchemaId.Numeric(id), any, chars);
        }
        assertThat(cache.get(new SchemaId.Numeric(0))).isPresent();

        cache.put(new SchemaId.Numeric(Integer.MAX_VALUE), any, 1);

        assertThat(cache.get(new SchemaId.Numeric(0))).isPresent();
        assertThat(cache.get(new SchemaId.Numeric(1))).isEmpty();
    }
}
