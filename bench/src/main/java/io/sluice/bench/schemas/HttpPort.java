/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.schemas;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.bench.measure.Options;
import io.sluice.schemas.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** The HTTP port of the measured node. An error fails the run. */
public record HttpPort(HttpClient client, String address) {
    public static HttpPort of(Options options) {
        return new HttpPort(
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build(), options.text("address"));
    }

    /** Returns the id. */
    public int register(String subject, String schema) {
        String answer = post(
                "/subjects/" + subject + "/versions",
                Json.MAPPER.createObjectNode().put("schema", schema));
        try {
            return Json.MAPPER.readTree(answer).required("id").asInt();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String get(String path) {
        return send(path, HttpRequest.newBuilder());
    }

    public String post(String path, JsonNode body) {
        return send(
                path,
                HttpRequest.newBuilder()
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body.toString())));
    }

    /** The sum over all labels. */
    public double metric(String name) {
        return get("/metrics")
                .lines()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .reduce(Double::sum)
                .orElseThrow(() -> new IllegalStateException("no metric " + name));
    }

    private String send(String path, HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = client.send(
                    request.uri(URI.create("http://" + address + path)).build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() >= 300) {
                throw new IllegalStateException(path + ": " + response.body());
            }
            return response.body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted", e);
        }
    }
}
