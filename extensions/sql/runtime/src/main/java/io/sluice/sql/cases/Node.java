/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Json;
import io.sluice.schemas.client.RegistryClient;
import io.sluice.sql.Settings;
import io.sluice.sql.SqlException;
import io.sluice.sql.broker.Client;
import io.sluice.sql.type.RowException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The node on which cases run, with the user's login. */
record Node(Map<String, Object> kafka, Client client, HttpClient http, URI address, Optional<String> authorization) {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** The command line has another class loader, so it passes only types of the JDK. */
    @SuppressWarnings("unchecked")
    static Node of(Map<String, Object> parts) {
        Map<String, Object> kafka = (Map<String, Object>) parts.get("kafka");
        return new Node(
                kafka, new Client(kafka), (HttpClient) parts.get("http"), (URI) parts.get("address"), (Optional<String>)
                        parts.get("authorization"));
    }

    RegistryClient registry() {
        return new RegistryClient(http, address, authorization);
    }

    /** The result of the last statement. */
    JsonNode run(Broker.Sent sent) {
        JsonNode results = json(post("/v1/sql", sent)).path("results");
        return results.path(results.size() - 1);
    }

    JsonNode run(String script) {
        return run(new Broker.Sent(script, Settings.DEFAULT, Map.of()));
    }

    JsonNode get(String path) {
        return json(send(path, HttpRequest.newBuilder()));
    }

    /** As in memory, queries read from the start and use no cache, unless the case says otherwise. */
    String post(String path, Broker.Sent sent) {
        ObjectNode body = Json.MAPPER.createObjectNode().put("sql", sent.text());
        ObjectNode settings = body.putObject("settings")
                .put(Settings.Setting.OFFSET_RESET.key(), "earliest")
                .put(Settings.Setting.CACHE_BYTES.key(), "0")
                .put(Settings.Setting.COMMIT_INTERVAL_MS.key(), "10")
                .put(Settings.Setting.NAMES.key(), "upper");
        sent.settings().values().forEach((setting, value) -> settings.put(setting.key(), value));
        sent.variables().forEach(body.putObject("variables")::put);
        return send(
                path,
                HttpRequest.newBuilder()
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body.toString())));
    }

    /** @throws SqlException if the node refuses a statement as a mistake */
    private String send(String path, HttpRequest.Builder request) {
        authorization.ifPresent(value -> request.header("Authorization", value));
        CompletableFuture<HttpResponse<String>> pending = http.sendAsync(
                request.uri(URI.create(address + path)).build(), HttpResponse.BodyHandlers.ofString(UTF_8));
        try {
            HttpResponse<String> response = pending.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            if (response.statusCode() == 200) {
                return response.body();
            }
            String detail = json(response.body()).path("detail").asText();
            throw response.statusCode() == 400
                    ? new SqlException(detail)
                    : new CaseFailure("The node answers " + response.statusCode() + ": " + detail);
        } catch (ExecutionException e) {
            throw new CaseFailure("The node at " + address + " does not answer: " + e.getCause());
        } catch (TimeoutException | InterruptedException e) {
            pending.cancel(true);
            throw new CaseFailure(
                    "The node has not ended its answer in time. A live query needs a LIMIT that it reaches");
        }
    }

    static JsonNode json(String text) {
        try {
            return Json.MAPPER.readTree(text);
        } catch (JsonProcessingException e) {
            throw new CaseFailure("The node's answer is no JSON: " + RowException.quote(text));
        }
    }
}
