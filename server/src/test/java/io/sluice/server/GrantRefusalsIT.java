/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Json;
import io.sluice.security.engine.DerivedLogins;
import io.sluice.security.engine.EngineResources;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.Checkout;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.Patience;
import io.sluice.testing.TokenIssuer;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A whole broker refuses a grant wherever it is not meant to work, although its issuer may do everything. The routes come
 * from the OpenAPI file and from the services, so a new one is tested without a change here.
 */
class GrantRefusalsIT {
    /** Add a route only if its handler enforces the grant, and a test shows that. */
    private static final Set<String> ACCEPTING = Set.of(
            "GET /v1/subscribe",
            "GET /v1/produce",
            "GET /v1/topics/{topic}/stream",
            "GET /v1/topics/{topic}/partitions/{partition}/records",
            "POST /v1/topics/{topic}/records",
            "GET /v1/topics/{topic}/producer",
            "GET /v1/sql/events",
            "POST /v1/sql/events",
            "POST /v1/sql");

    /** Every variable of a path is 1 in this test, so the grant names the topic of each request. */
    private static final String REQUEST = """
            {"subject": "ann", "read": [{"topic": "1", "all": true}], "write": [{"topic": "1", "key": "ann"}]}""";

    private static final TokenIssuer ISSUER = new TokenIssuer();
    private static final String TOKEN = ISSUER.token("root", Duration.ofHours(1));
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final List<Endpoint> OF_SERVICES = new CopyOnWriteArrayList<>();

    private static Broker broker;
    private static String grant;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Map<String, String> settings = new HashMap<>(ISSUER.settings(folder));
        settings.put("log.dirs", folder.resolve("data").toString());
        settings.put("listeners", "SASL_PLAINTEXT://127.0.0.1:0");
        settings.put("sasl.enabled.mechanisms", "PLAIN,OAUTHBEARER");
        settings.put(
                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required user_root=\"secret\";");
        settings.put("sluice.http.listen", "127.0.0.1:0");
        ExampleService example = new ExampleService();
        List<Wiring.Part> parts = new ArrayList<>(Wiring.STANDARD.parts());
        parts.add(new Wiring.Part(example, http -> {
            Wiring.STANDARD
                    .parts()
                    .forEach(part -> OF_SERVICES.addAll(part.api().routes(http).endpoints()));
            return example.routes(http);
        }));
        broker = Broker.start(BrokerSettings.parse(NodeSettings.of(settings)), new Wiring(parts), () -> {});
        HttpResponse<String> issued = await().until(
                        () -> send("POST /v1/grants", "Bearer " + TOKEN, REQUEST),
                        answer -> answer.statusCode() == 201);
        grant = Json.MAPPER.readTree(issued.body()).get("grant").asText();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    /** @param authorization null for none */
    private static HttpResponse<String> send(String route, String authorization, String body) throws Exception {
        String[] parts = route.replaceAll("\\{[^}]*}", "1").split(" ", 2);
        int port = broker.node().httpAddress().orElseThrow().getPort();
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + parts[1]))
                .timeout(Patience.WITHIN)
                .header("Content-Type", "application/json")
                .method(parts[0], BodyPublishers.ofString(body));
        if (authorization != null) {
            request.header("Authorization", authorization);
        }
        return CLIENT.send(request.build(), BodyHandlers.ofString());
    }

    private static Map<String, JsonNode> operations() throws Exception {
        JsonNode file =
                Json.MAPPER.readTree(send("GET /v1/openapi.json", null, "").body());
        Map<String, JsonNode> operations = new HashMap<>();
        for (var path : file.get("paths").properties()) {
            for (var method : path.getValue().properties()) {
                operations.put(method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(), method.getValue());
            }
        }
        return operations;
    }

    @Test
    void everyOtherRouteRefusesAGrantOrIsOpenToAll() throws Exception {
        Set<String> routes = new TreeSet<>(operations().keySet());
        OF_SERVICES.forEach(endpoint -> routes.add(endpoint.name()));
        assertThat(routes).containsAll(ACCEPTING).contains("GET /metrics", "POST /ksql", "GET /subjects");

        for (String route : routes) {
            int anonymous = send(route, null, "").statusCode();
            HttpResponse<String> granted = send(route, "Bearer " + grant, "");

            String refusal = "A grant does not allow " + route.substring(0, route.indexOf('/'));
            if (ACCEPTING.contains(route)) {
                assertThat(granted.body()).as(route).doesNotContain(refusal);
            } else if (anonymous == 401) {
                assertThat(granted.statusCode() + " " + granted.body())
                        .as(route)
                        .startsWith("403")
                        .contains(refusal);
            } else {
                assertThat(granted.statusCode()).as(route).isEqualTo(anonymous);
                assertThat(route).matches("GET /(|console/.*|health.*|sluice\\..*|v1/openapi.json)|POST /v1/session");
            }
        }
    }

    @Test
    void theOpenApiFileAndTheManualNameTheRoutesThatAcceptAGrant() throws Exception {
        assertThat(operations().entrySet())
                .filteredOn(operation ->
                        operation.getValue().path("x-accepts-grant").asBoolean())
                .extracting(Map.Entry::getKey)
                .containsExactlyInAnyOrderElementsOf(ACCEPTING);
        assertThat(Files.readString(Checkout.file("docs/reference/grants.md"))).contains(ACCEPTING);
    }

    @Test
    void anEngineIssuesNoGrant() throws Exception {
        DerivedLogins logins = broker.node().security().derivedLogins();

        var refused = send("POST /v1/grants", logins.authorization(logins.ofEngine(EngineResources.CONNECT)), REQUEST);

        assertThat(refused.body()).contains("can't issue grants");
    }

    @Test
    void kafkasPortTakesAGrantNeitherAsATokenNorAsAPassword() throws Exception {
        assertThat(logIn("OAUTHBEARER", "n,,\1auth=Bearer " + TOKEN + "\1\1")).isEqualTo(Errors.NONE);
        assertThat(logIn("PLAIN", "\0root\0secret")).isEqualTo(Errors.NONE);

        assertThat(List.of(
                        logIn("OAUTHBEARER", "n,,\1auth=Bearer " + grant + "\1\1"),
                        logIn("PLAIN", "\0root\0" + grant),
                        logIn("PLAIN", "\0ann\0" + grant)))
                .containsOnly(Errors.SASL_AUTHENTICATION_FAILED);
    }

    private static Errors logIn(String mechanism, String message) throws IOException {
        URI address = URI.create("//" + broker.bootstrap());
        try (Socket socket = new Socket(address.getHost(), address.getPort())) {
            call(socket, new SaslHandshakeRequest(new SaslHandshakeRequestData().setMechanism(mechanism), (short) 1));
            SaslAuthenticateResponse answer = authenticate(socket, message);
            // OAUTHBEARER refuses with a challenge, which the client acknowledges (RFC 7628).
            return (answer.saslAuthBytes().length == 0 ? answer : authenticate(socket, "\1")).error();
        }
    }

    private static SaslAuthenticateResponse authenticate(Socket socket, String message) throws IOException {
        var data = new SaslAuthenticateRequestData().setAuthBytes(message.getBytes(UTF_8));
        return (SaslAuthenticateResponse) call(socket, new SaslAuthenticateRequest(data, (short) 1));
    }

    private static AbstractResponse call(Socket socket, AbstractRequest request) throws IOException {
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "test", 1);
        byte[] bytes = Utils.toArray(request.serializeWithHeader(header));
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(bytes.length);
        out.write(bytes);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
    }
}
