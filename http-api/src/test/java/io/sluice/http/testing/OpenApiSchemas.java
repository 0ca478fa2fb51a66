/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.sluice.http.openapi.OpenApiRoutes;
import io.sluice.http.route.Json;
import io.sluice.http.route.PathTemplate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Compares response bodies with the OpenAPI file. A member that the file does not name is an error too. */
final class OpenApiSchemas {
    private static final SchemaRegistry FACTORY = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
    private static final JsonNode FILE = file();
    private static final JsonNode PROBLEM = Json.MAPPER.createObjectNode().put("$ref", "#/components/schemas/Problem");
    private static final Map<JsonNode, Schema> COMPILED = new ConcurrentHashMap<>();

    private OpenApiSchemas() {}

    static void assertDescribes(HttpResponse<?> response, JsonNode body) {
        String method = response.request().method();
        String path = response.uri().getRawPath();
        String type = response.headers().firstValue("Content-Type").orElse("").replaceFirst(";.*", "");
        assertDescribes(method, path, response.statusCode(), type, body);
    }

    static void assertDescribes(String method, String path, int status, String type, JsonNode body) {
        String request = method + " " + path + ", status " + status;
        JsonNode described = operation(method, path).path("responses").path(Integer.toString(status));
        JsonNode schema = type.equals("application/problem+json") && status >= 400
                ? PROBLEM
                : described.path("content").path(type).path("schema");
        if (body.isMissingNode()) {
            assertThat(described.isObject() && !described.has("content"))
                    .as("openapi.json describes an empty response to %s", request)
                    .isTrue();
            return;
        }
        assertThat(schema.isObject())
                .as("openapi.json describes %s for %s", type, request)
                .isTrue();
        assertThat(COMPILED.computeIfAbsent(schema, OpenApiSchemas::compile).validate(body))
                .as(() -> "differences between openapi.json and the response to " + request + ": " + body)
                .isEmpty();
    }

    private static JsonNode operation(String method, String path) {
        List<String> segments = List.of(path.substring(1).split("/", -1));
        return FILE.path("paths").properties().stream()
                .filter(entry -> PathTemplate.of(entry.getKey()).match(segments).isPresent())
                .map(entry -> entry.getValue().path(method.toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElse(Json.MAPPER.missingNode());
    }

    private static Schema compile(JsonNode schema) {
        ObjectNode root = schema.deepCopy();
        root.putObject("components").set("schemas", FILE.at("/components/schemas"));
        return FACTORY.getSchema(root);
    }

    private static JsonNode file() {
        try {
            JsonNode file = Json.MAPPER.readTree(new OpenApiRoutes(Web.APIS).file());
            file.findParents("allOf").forEach(schema -> merge((ObjectNode) schema, file));
            forbidOtherMembers(file);
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Joins the parts of an {@code allOf}, because each would forbid the members of the others. */
    private static void merge(ObjectNode schema, JsonNode file) {
        for (JsonNode part : schema.remove("allOf")) {
            JsonNode resolved =
                    part.has("$ref") ? file.at(part.get("$ref").asText().substring(1)) : part;
            schema.withObjectProperty("properties").setAll((ObjectNode) resolved.get("properties"));
            resolved.path("required").forEach(schema.withArrayProperty("required")::add);
        }
        schema.put("type", "object");
    }

    /** The published file allows them, so that clients accept what later versions add. */
    private static void forbidOtherMembers(JsonNode node) {
        node.forEach(OpenApiSchemas::forbidOtherMembers);
        if (node instanceof ObjectNode schema && schema.has("properties") && !schema.has("additionalProperties")) {
            schema.put("additionalProperties", false);
        }
    }
}
