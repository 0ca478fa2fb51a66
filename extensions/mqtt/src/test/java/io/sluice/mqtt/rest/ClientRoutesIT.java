/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Json;
import io.sluice.http.server.HttpOptions;
import io.sluice.http.server.HttpServer;
import io.sluice.mqtt.session.ClientSummary;
import io.sluice.mqtt.session.Clients;
import io.sluice.node.Service;
import io.sluice.node.SluiceNode;
import io.sluice.queues.share.ShareGroups;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.settings.value.Principal;
import io.sluice.testing.Checkout;
import io.sluice.testing.LogLines;
import io.sluice.testing.Patience;
import io.sluice.testing.TokenIssuer;
import io.sluice.testing.node.Nodes;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes of a node whose sessions are a map. */
class ClientRoutesIT {
    private static final String PATH = "/v1/mqtt/clients";
    private static final TokenIssuer ISSUER = new TokenIssuer();
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Sessions SESSIONS = new Sessions();

    private static SluiceNode node;
    private static HttpServer server;

    /** The coordinator of the id {@code unreachable} does not answer. */
    private static final class Sessions implements Clients, Service.Instance {
        final NavigableMap<String, ClientSummary> byId = new ConcurrentSkipListMap<>();

        void add(String id) {
            byId.put(id, new ClientSummary(id, "User:ann", 1, "127.0.0.1:1", "mqtt", 5, 7, 0, -1, false, true));
        }

        @Override
        public CompletionStage<Page> list(String prefix, String search, String after, int limit) {
            List<ClientSummary> found = byId.tailMap(after, false).values().stream()
                    .filter(client -> client.clientId().startsWith(prefix))
                    .toList();
            long connected =
                    byId.values().stream().filter(client -> client.node() >= 0).count();
            return answer(
                    prefix,
                    new Page(found.stream().limit(limit).toList(), byId.size(), connected, found.size() > limit));
        }

        @Override
        public CompletionStage<Optional<Filters>> filters(String clientId) {
            return answer(clientId, Optional.ofNullable(byId.get(clientId)).map(_ -> new Filters(List.of("a/#"), 1)));
        }

        @Override
        public CompletionStage<Boolean> remove(String clientId) {
            return answer(clientId, byId.remove(clientId) != null);
        }

        private static <T> CompletionStage<T> answer(String id, T value) {
            return id.equals("unreachable")
                    ? CompletableFuture.failedFuture(new TimeoutException())
                    : CompletableFuture.completedFuture(value);
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Map<String, String> settings = new HashMap<>(ISSUER.settings(folder));
        settings.put("sluice.http.authentication", "bearer");
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        node = Nodes.start(Nodes.options(folder.resolve("data"), settings)
                .withServices(List.of(ShareGroups.SERVICE, (opened, context) -> SESSIONS)));
        server = HttpServer.start(
                node, HttpOptions.of(node.settings(), "127.0.0.1", 0, meters).withApis(List.of(new MqttApi())));
        Patience.resultOf(node.controller()
                .createAcls(List.of(
                        Acl.allow(Principal.user("viewer"), Operation.DESCRIBE, Resource.CLUSTER),
                        Acl.allow(Principal.user("admin"), Operation.ALTER, Resource.CLUSTER))));
    }

    @BeforeEach
    void forgetSessions() {
        SESSIONS.byId.clear();
    }

    @AfterAll
    static void stop() {
        server.close();
        Nodes.stop(List.of(node));
    }

    private static HttpResponse<String> send(String user, String method, String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.address().getPort() + path))
                .header("Authorization", "Bearer " + ISSUER.token(user, Duration.ofHours(1)))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        return CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private static JsonNode get(String path) throws Exception {
        HttpResponse<String> response = send("viewer", "GET", path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Json.MAPPER.readTree(response.body());
    }

    private static String escaped(String id) {
        return URLEncoder.encode(id, UTF_8).replace("+", "%20");
    }

    @Test
    void aClientHasTheFieldsOfTheOpenApiFile() throws Exception {
        SESSIONS.add("a");
        SESSIONS.byId.put("b", new ClientSummary("b", "User:bob", -1, "[::1]:2", "mqtts", 4, 8, 60, 3, true, false));

        JsonNode page = get(PATH);

        assertThat(page.path("clients")).isEqualTo(Json.MAPPER.readTree("""
            [{"clientId": "a", "user": "User:ann", "connected": true, "since": 7, "node": 1,
              "address": "127.0.0.1:1", "listener": "mqtt", "version": "5", "expirySeconds": 0,
              "subscriptions": null, "waiting": false, "will": true},
             {"clientId": "b", "user": "User:bob", "connected": false, "since": 8, "node": null,
              "address": "[::1]:2", "listener": "mqtts", "version": "3.1.1", "expirySeconds": 60,
              "subscriptions": 3, "waiting": true, "will": false}]\
            """));
        assertThat(page.path("total").asInt()).isEqualTo(2);
        assertThat(page.path("connected").asInt()).isEqualTo(1);
        assertThat(get("/v1/openapi.json")
                        .at("/components/schemas/MqttClient/properties")
                        .fieldNames())
                .toIterable()
                .containsExactlyElementsOf(page.at("/clients/0")::fieldNames);
    }

    @Test
    void pagesFollowEachOtherWithinAPrefix() throws Exception {
        List.of("a", "t/1", "t/2 &+", "t/3", "u").forEach(SESSIONS::add);
        JsonNode first = get(PATH + "?prefix=t/&limit=2");

        JsonNode second = get(
                PATH + "?prefix=t/&limit=2&after=" + escaped(first.path("next").asText()));

        assertThat(first.findValuesAsText("clientId")).containsExactly("t/1", "t/2 &+");
        assertThat(second.findValuesAsText("clientId")).containsExactly("t/3");
        assertThat(second.has("next")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "fleet/17", "/", "a/../b", "50% +?#&=", "żółw 🐢", "two\nlines"})
    void aSessionEndsWhateverItsIdAndTheAuditLogHasOneLine(String id) throws Exception {
        SESSIONS.add(id);
        try (LogLines audit = new LogLines("sluice.audit")) {
            HttpResponse<String> response = send("admin", "DELETE", PATH + "/" + escaped(id));

            assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
            assertThat(SESSIONS.byId).isEmpty();
            assertThat(audit.containing("ended the session of MQTT client"))
                    .singleElement()
                    .asString()
                    .contains("User:admin")
                    .doesNotContain("\n");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        nobody | GET    | ''                  | 403 | forbidden      | true
        viewer | DELETE | /a                  | 403 | forbidden      | true
        viewer | DELETE | ?id=..              | 403 | forbidden      | true
        admin  | DELETE | ?id=..              | 204 | ''             | false
        admin  | DELETE | ''                  | 400 | bad-parameter  | true
        admin  | DELETE | /missing            | 404 | unknown-client | true
        admin  | DELETE | /unreachable        | 504 | timed-out      | true
        viewer | GET    | ?prefix=unreachable | 503 | no-leader      | true
        viewer | GET    | ?limit=1001         | 400 | bad-parameter  | true
        """)
    void eachOutcomeHasItsStatus(String user, String method, String rest, int status, String type, boolean stays)
            throws Exception {
        SESSIONS.add("..");

        HttpResponse<String> response = send(user, method, PATH + rest);

        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.body()).contains(type);
        assertThat(SESSIONS.byId.containsKey("..")).isEqualTo(stays);
    }

    @Test
    void theOpenApiFileAndTheManualHaveEveryRoute() throws Exception {
        JsonNode paths = get("/v1/openapi.json").path("paths");
        String manual = Files.readString(Checkout.file("docs/reference/http.md"));

        for (Endpoint endpoint : new ClientRoutes(node, InstantSource.system()).endpoints()) {
            JsonNode operation = paths.path(endpoint.path().toString())
                    .path(endpoint.method().value().toLowerCase(Locale.ROOT));
            assertThat(operation.path("parameters").findValuesAsText("name"))
                    .containsExactlyElementsOf(
                            Stream.concat(endpoint.path().variables().stream(), endpoint.query().stream())
                                    .toList());
            assertThat(manual).contains("`" + endpoint.name() + "`");
        }
    }
}
