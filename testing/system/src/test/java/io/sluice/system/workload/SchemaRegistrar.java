/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Registers one new schema after the other. No id may be given twice, and each must keep its schema. */
final class SchemaRegistrar extends SteppingClient {
    private final Map<Integer, String> schemas = new ConcurrentHashMap<>();
    private long number;

    SchemaRegistrar(Workload.Options options, List<Endpoints> nodes, Recorder recorder) {
        super("schemas", nodes, Duration.ofMillis(250), recorder, options.seed() + 2);
    }

    @Override
    boolean step() throws IOException, InterruptedException {
        String name = "R" + number++;
        String schema = "{\"type\":\"record\",\"name\":\"%s\",\"fields\":[]}".formatted(name);
        String body = JSON.createObjectNode().put("schema", schema).toString();
        JsonNode answer = request("POST", "/subjects/" + name + "/versions", body);
        assertThat(answer.has("id")).as("%s has an id", answer).isTrue();
        assertThat(schemas.put(answer.get("id").asInt(), schema))
                .as("the earlier schema with the id of %s", answer)
                .isNull();
        return true;
    }

    @Override
    void verify(Set<String> values) {
        Map.copyOf(schemas).forEach((id, schema) -> {
            JsonNode found = await().pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> request("GET", "/schemas/ids/" + id, ""), answer -> true);
            assertThat(found.path("schema").asText())
                    .as("schema %d in %s", id, found)
                    .isEqualTo(schema);
        });
    }
}
