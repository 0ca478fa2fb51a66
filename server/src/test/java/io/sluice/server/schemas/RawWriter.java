/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.schemas.Json;
import io.sluice.testing.Patience;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Creates topics and schemas, and writes bytes as they are, without a serializer that would check them. */
record RawWriter(SluiceBroker broker) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** @param body is sent as JSON; may be null */
    HttpResponse<String> send(String method, String path, Object body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(broker.http().orElseThrow().resolve(path))
                .timeout(Patience.WITHIN)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body == null ? "" : Json.MAPPER.writeValueAsString(body)))
                .build();
        return HTTP.send(request, BodyHandlers.ofString());
    }

    JsonNode require(String method, String path, Object body) throws Exception {
        HttpResponse<String> response = send(method, path, body);
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
        return Json.MAPPER.readTree(response.body());
    }

    JsonNode register(String subject, String type, String schema) throws Exception {
        return require("POST", "/subjects/" + subject + "/versions", Map.of("schemaType", type, "schema", schema));
    }

    HttpResponse<String> post(String topic, byte[] key, byte[] value) throws Exception {
        return send(
                "POST",
                "/v1/topics/" + topic + "/records?key=base64&value=base64",
                Json.MAPPER.createObjectNode().put("key", key).put("value", value));
    }

    KafkaProducer<byte[], byte[]> producer(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", broker.bootstrap());
        return new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
    }
}
