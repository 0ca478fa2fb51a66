/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.system.cluster.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Follows a live query from the earliest offsets, and applies its changes. */
final class LiveResult implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String DATA = "data:";

    private final Stream<String> lines;
    private final Map<Object, JsonNode> rows = new HashMap<>();
    private String problem;

    private LiveResult(Stream<String> lines) {
        this.lines = lines;
    }

    static LiveResult follow(TestNode node, ScenarioScript script) throws IOException, InterruptedException {
        String body = JSON.writeValueAsString(Map.of("sql", script.read(), "settings", script.settings()));
        HttpRequest request = HttpRequest.newBuilder(URI.create(node.http() + "/v1/sql/events"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<Stream<String>> response = HTTP.send(request, HttpResponse.BodyHandlers.ofLines());
        assertThat(response.statusCode())
                .withFailMessage(
                        () -> "The live query is refused: " + response.body().toList())
                .isEqualTo(200);
        LiveResult result = new LiveResult(response.body());
        Thread reader = new Thread(result::read, "live-result");
        reader.setDaemon(true);
        reader.start();
        return result;
    }

    private void read() {
        try {
            for (var rest = lines.iterator(); rest.hasNext(); ) {
                String line = rest.next();
                if (line.startsWith(DATA)) {
                    apply(JSON.readTree(line.substring(DATA.length())));
                }
            }
            end("the response has ended");
        } catch (IOException | UncheckedIOException failure) {
            end(failure.toString());
        }
    }

    private synchronized void apply(JsonNode event) {
        if (event.has("detail")) {
            end(event.toString());
        }
        for (JsonNode row : event.path("rows")) {
            Object key = row.has("key") ? row.get("key") : rows.size();
            if (row.path("deleted").asBoolean()) {
                rows.remove(key);
            } else {
                rows.put(key, row.get("values"));
            }
        }
    }

    private synchronized void end(String reason) {
        problem = Objects.requireNonNullElse(problem, reason);
    }

    synchronized List<JsonNode> rows() {
        assertThat(problem).as("the problem of the live query").isNull();
        return List.copyOf(rows.values());
    }

    @Override
    public void close() {
        lines.close();
    }
}
