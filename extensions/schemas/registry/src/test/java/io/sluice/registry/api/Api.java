/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.sluice.http.server.HttpProtocol;
import io.sluice.http.service.HttpApi;
import io.sluice.kafka.testing.Cluster;
import io.sluice.queues.api.QueueApi;
import io.sluice.queues.share.ShareGroups;
import io.sluice.registry.Registry;
import io.sluice.registry.route.RegistryApi;
import io.sluice.testing.Patience;
import io.sluice.testing.node.TestNodes;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The registry's API as a dialogue: each line has a request, an arrow, and an error code or a part of the response. */
record Api(Cluster.Member broker, String user) {
    static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .build();

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Nodes that serve Kafka's protocol, HTTP and the registry. */
    static Cluster start(Path data, int size, Map<String, String> settings) throws IOException {
        String patience = Long.toString(Patience.WITHIN.toMillis());
        Map<String, String> all = new HashMap<>(Map.of(
                "sluice.http.listen",
                "127.0.0.1:0",
                "sluice.schemas.timeout.ms",
                patience,
                "sluice.validation.timeout.ms",
                patience));
        all.putAll(settings);
        List<HttpApi> apis = List.of(new QueueApi(), new RegistryApi());
        return new Cluster(data, size, id -> all)
                .withNodes(options -> options.withServices(List.of(ShareGroups.SERVICE, Registry.SERVICE)))
                .with(nodes -> nodes.withMeters(() -> new PrometheusMeterRegistry(PrometheusConfig.DEFAULT))
                        .serving((node, meters) -> TestNodes.Servers.of(
                                node,
                                List.of(new HttpProtocol(
                                        apis, (PrometheusMeterRegistry) meters, InstantSource.system())))))
                .start();
    }

    static URI base(Cluster.Member broker) {
        return URI.create(
                "http://127.0.0.1:" + broker.address(HttpProtocol.NAME).getPort());
    }

    void expect(String dialogue) throws Exception {
        for (String line : dialogue.lines().toList()) {
            String[] request = line.substring(0, line.indexOf(" => ")).split(" ", 3);
            JsonNode expected = JSON.readTree(line.substring(line.indexOf(" => ") + 4));
            JsonNode actual = send(request[0], request[1], request.length > 2 ? request[2] : null);
            if (expected.isObject()) {
                assertThat(actual.has("error_code")).as("%s: %s", line, actual).isFalse();
                expected.forEachEntry((name, value) ->
                        assertThat(actual.get(name)).as("%s: %s", line, actual).isEqualTo(value));
            } else {
                assertThat(actual.has("error_code") ? actual.get("error_code") : actual)
                        .as("%s: %s", line, actual)
                        .isEqualTo(expected);
            }
        }
    }

    /** @param body may have its schema as JSON instead of as text */
    JsonNode send(String method, String path, String body) throws Exception {
        HttpRequest.Builder request = request(path).method(method, HttpRequest.BodyPublishers.noBody());
        if (body != null) {
            JsonNode json = JSON.readTree(body);
            if (json instanceof ObjectNode object && object.path("schema").isContainerNode()) {
                object.put("schema", object.get("schema").toString());
            }
            request.method(method, HttpRequest.BodyPublishers.ofString(json.toString()))
                    .header(
                            "Content-Type",
                            path.startsWith("/v1") ? "application/json" : "application/vnd.schemaregistry.v1+json");
        }
        HttpResponse<String> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
        JsonNode json = JSON.readTree(response.body());
        assertThat(response.statusCode() == 201 ? 200 : response.statusCode())
                .as(response.body())
                .isEqualTo(json.path("status").asInt(json.path("error_code").asInt(20000) / 100));
        return json;
    }

    String text(String path) throws Exception {
        return HTTP.send(request(path).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(base(broker).resolve(path)).timeout(Patience.WITHIN);
        return user == null
                ? request
                : request.header(
                        "Authorization", "Basic " + Base64.getEncoder().encodeToString((user + ":pw").getBytes(UTF_8)));
    }
}
