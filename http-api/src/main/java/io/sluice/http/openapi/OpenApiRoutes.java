/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.openapi;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpMethods;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Json;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpApi;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code /v1/openapi.json}: a file beside this class, and a part from each service. All are written by hand; a test holds them against the table of routes. */
public final class OpenApiRoutes implements Routes {
    private final List<HttpApi> apis;
    private byte[] file;

    public OpenApiRoutes(List<HttpApi> apis) {
        this.apis = apis;
    }

    /** Put together on demand: most nodes are never asked. */
    public synchronized byte[] file() {
        if (file == null) {
            ObjectNode whole = read(OpenApiRoutes.class);
            for (HttpApi api : apis) {
                ObjectNode part = read(api.getClass());
                add(whole, part, "/paths");
                add(whole, part, "/components/schemas");
            }
            file = (whole.toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8);
        }
        return file;
    }

    private static void add(ObjectNode whole, ObjectNode part, String section) {
        part.at(section).properties().forEach(entry -> {
            if (whole.withObject(section).putIfAbsent(entry.getKey(), entry.getValue()) != null) {
                throw new IllegalStateException("two parts of openapi.json describe " + entry.getKey());
            }
        });
    }

    private static ObjectNode read(Class<?> beside) {
        try (InputStream in = beside.getResourceAsStream("openapi.json")) {
            if (in == null) {
                throw new IllegalStateException("openapi.json is missing beside " + beside.getName());
            }
            return (ObjectNode) Json.MAPPER.readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(Endpoint.of(
                HttpMethods.GET,
                "/v1/openapi.json",
                Right.OPEN,
                exchange ->
                        CompletableFuture.completedFuture(Answers.bytes(200, ContentTypes.APPLICATION_JSON, file()))));
    }
}
