/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.client.SluiceClient;
import io.sluice.kafka.testing.Cluster;
import io.sluice.node.Node;
import io.sluice.schemas.Json;
import io.sluice.testing.Patience;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

/** A broker that enforces ACLs and has none, so that everybody may do everything. JSON is written with single quotes. */
final class EncodingNode implements AutoCloseable {
    final Cluster broker;
    final URI base;
    final SluiceClient client;
    final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    EncodingNode(Path data) throws IOException {
        broker = Api.start(
                data,
                1,
                Map.of(
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found", "true",
                        "sluice.schemas.decoded.max.bytes", "1000000"));
        base = Api.base(broker.member(1));
        client = SluiceClient.connect(base.toString());
    }

    static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }

    String send(String method, String path, String type, String body, int status) throws Exception {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(base.resolve(path))
                        .timeout(Patience.WITHIN)
                        .header("Content-Type", "application/" + type)
                        .method(method, HttpRequest.BodyPublishers.ofString(json(body)))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(status);
        return response.body();
    }

    String get(String path) throws Exception {
        return send("GET", path, "json", "", 200);
    }

    JsonNode post(String path, String body, int status) throws Exception {
        return Json.MAPPER.readTree(send("POST", path, "json", body, status));
    }

    /** Returns when the partitions have their leader. */
    void createTopic(String name, int partitions, String configs) throws Exception {
        post("/v1/topics", "{'name':'%s','partitions':%d,'configs':{%s}}".formatted(name, partitions, configs), 201);
        Node node = broker.member(1).node();
        UUID id = node.metadata().topic(name).orElseThrow().id();
        await().until(() -> IntStream.range(0, partitions).allMatch(partition -> node.leader(id, partition) != null));
    }

    int register(String subject, String type, String schema) throws Exception {
        String body = Json.MAPPER.writeValueAsString(Map.of("schemaType", type, "schema", json(schema)));
        return post("/subjects/" + subject + "/versions", body, 200).get("id").asInt();
    }

    long metric(String name) throws Exception {
        return get("/metrics")
                .lines()
                .filter(line -> line.startsWith("sluice_" + name + "{"))
                .map(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        client.close();
        broker.close();
    }
}
