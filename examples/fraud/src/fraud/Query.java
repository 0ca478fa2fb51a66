/* SPDX-License-Identifier: Apache-2.0 */
package fraud;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The query that writes the alerts, through the HTTP port of a node. */
record Query(String http) {
    private static final Duration PATIENCE = Duration.ofMinutes(30);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    void create(String script) throws IOException, InterruptedException {
        send(request("/v1/sql")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(JSON.writeValueAsString(Map.of("sql", script)))));
    }

    /** Returns when the query runs, and has committed all records of its sources. */
    void awaitCaughtUp() throws IOException, InterruptedException {
        Instant end = Instant.now().plus(PATIENCE);
        while (true) {
            JsonNode query = describe();
            String state = query.path("state").asText();
            if (state.equals("running") && query.path("lag").asLong(1) == 0) {
                return;
            }
            if (state.equals("paused")
                    || state.equals("stopped")
                    || Instant.now().isAfter(end)) {
                throw new IllegalStateException("The query does not catch up: " + query);
            }
            // Each question costs the SQL process CPU.
            TimeUnit.MILLISECONDS.sleep(query.path("lag").asLong() > 100_000 ? 1_000 : 250);
        }
    }

    private JsonNode describe() throws IOException, InterruptedException {
        return send(request("/v1/sql/queries"))
                .path("queries")
                .valueStream()
                .filter(query -> query.path("sink").asText().equals("ALERTS"))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No query writes ALERTS"));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(http + path)).timeout(PATIENCE);
    }

    private static JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = CLIENT.send(request.build(), BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(response.body());
        }
        return JSON.readTree(response.body());
    }
}
