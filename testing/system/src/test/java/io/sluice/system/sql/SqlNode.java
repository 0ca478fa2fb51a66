/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.system.broker.Backoff;
import io.sluice.system.cluster.TestNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Sends statements to one node. */
record SqlNode(TestNode node) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** The answer, or the problem. */
    JsonNode send(String sql, Map<String, ?> parameters) throws IOException, InterruptedException {
        return node.post("/v1/sql", JSON.writeValueAsString(Map.of("sql", sql, "parameters", parameters)));
    }

    /** The result of the last statement. */
    JsonNode run(String sql) throws IOException, InterruptedException {
        JsonNode answer = send(sql, Map.of());
        assertThat(answer.has("detail")).as("%s is refused: %s", sql, answer).isFalse();
        return answer.get("results").get(answer.get("results").size() - 1);
    }

    /** Each as JSON, with ' for ". */
    List<String> rows(String sql) throws IOException, InterruptedException {
        return run(sql).get("rows")
                .valueStream()
                .map(row -> row.toString().replace('"', '\''))
                .toList();
    }

    void awaitRows(String sql, String... expected) {
        await().pollInterval(Backoff.INTERVAL)
                .untilAsserted(() -> assertThat(rows(sql)).as(sql).containsExactlyInAnyOrder(expected));
    }

    String refusal(String sql) throws IOException, InterruptedException {
        return send(sql, Map.of()).path("detail").asText("accepted");
    }

    /** The query that writes a stream or table. */
    JsonNode query(String sink) throws IOException, InterruptedException {
        JsonNode all = node.get("/v1/sql/queries");
        return all.path("queries")
                .valueStream()
                .filter(query -> query.get("sink").asText().equals(sink))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No query writes " + sink + ": " + all));
    }

    /** The lines of a live query's events, or of its refusal. Close them. */
    Stream<String> follow(String sql, String lastEventId) throws IOException, InterruptedException {
        URI events = URI.create(node.http() + "/v1/sql/events?sql=" + URLEncoder.encode(sql, UTF_8));
        HttpRequest request = HttpRequest.newBuilder(events)
                .header("Last-Event-ID", lastEventId)
                .build();
        return HTTP.send(request, BodyHandlers.ofLines()).body();
    }

    Optional<ProcessHandle> process() {
        return node.children().findFirst();
    }

    void killProcess() {
        ProcessHandle process =
                await().until(this::process, Optional::isPresent).orElseThrow();
        process.destroyForcibly();
        process.onExit().join();
    }
}
