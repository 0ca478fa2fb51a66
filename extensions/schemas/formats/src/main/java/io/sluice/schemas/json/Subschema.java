/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Json;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** A schema at any level of a document, in the keywords of 2020-12 and without those that have no effect. */
final class Subschema {
    final JsonNode source;
    final ObjectNode keywords = Json.MAPPER.createObjectNode();

    /** Null for {@code true} and {@code false}. */
    final Documents.Resource resource;

    /** By keyword. */
    final Map<String, Subschema> references = new LinkedHashMap<>();

    private final IdentityHashMap<JsonNode, Subschema> graph;

    Subschema(JsonNode source, Documents.Resource resource, IdentityHashMap<JsonNode, Subschema> graph) {
        this.source = source;
        this.resource = resource;
        this.graph = graph;
    }

    JsonNode get(String keyword) {
        return keywords.path(keyword);
    }

    boolean has(String keyword) {
        return keywords.has(keyword);
    }

    /** The first of these keywords that it has, or the first one. */
    String either(String keyword, String fallback) {
        return has(keyword) || !has(fallback) ? keyword : fallback;
    }

    /** A missing schema is {@code true}. */
    Subschema child(JsonNode node) {
        return graph.get(node.isMissingNode() ? BooleanNode.TRUE : node);
    }

    Subschema child(String keyword) {
        return child(get(keyword));
    }

    /** All that the root leads to. */
    Collection<Subschema> all() {
        return graph.values();
    }
}
