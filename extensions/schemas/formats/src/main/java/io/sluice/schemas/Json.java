/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.Map;
import java.util.TreeMap;

/** Reads and writes JSON without changing a digit of a number. */
public final class Json {
    public static final ObjectMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .build();

    private Json() {}

    /** Reads the text of a schema, which may have comments. Each object or array counts as a level of nesting. */
    public static JsonNode readSchema(String text, SchemaLimits limits) {
        try {
            JsonNode tree =
                    MAPPER.reader().with(JsonReadFeature.ALLOW_JAVA_COMMENTS).readTree(text);
            if (tree.isMissingNode()) {
                throw new SchemaException("It is empty");
            }
            limits.requireDepth(depth(tree));
            return tree;
        } catch (JsonProcessingException e) {
            throw invalid(e);
        }
    }

    public static SchemaException invalid(JsonProcessingException cause) {
        JsonLocation at = cause.getLocation();
        return new SchemaException("It is not valid JSON"
                + (at == null ? "" : " (line " + at.getLineNr() + ", column " + at.getColumnNr() + ")") + ": "
                // The rest is advice for programmers.
                + cause.getOriginalMessage()
                        .replaceFirst("(?s)(: enable `| \\(start marker| \\(bound as| \\(for \\w+ starting).*", ""));
    }

    public static int depth(JsonNode node) {
        int below = 0;
        for (JsonNode child : node) {
            below = Math.max(below, depth(child));
        }
        return node.isContainerNode() ? below + 1 : 0;
    }

    /** A copy in which the members of each object are sorted by name. */
    public static JsonNode sorted(JsonNode node) {
        if (node.isObject()) {
            Map<String, JsonNode> members = new TreeMap<>();
            node.forEachEntry((name, value) -> members.put(name, sorted(value)));
            return MAPPER.createObjectNode().setAll(members);
        }
        return node.isArray()
                ? MAPPER.createArrayNode()
                        .addAll(node.valueStream().map(Json::sorted).toList())
                : node;
    }
}
