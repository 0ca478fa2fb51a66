/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.schemas.json.JsonSchema;
import io.sluice.sql.Limits;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.schema.Inference;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the SQL type of a JSON Schema. What has no single type is a {@code STRING}, as which any JSON can be read. */
final class FromJsonSchema {
    private final Function<JsonNode, Optional<JsonNode>> references;
    private final Inference inference;
    private final Limits limits;

    FromJsonSchema(JsonSchema schema, Limits limits) {
        this.references = schema.references();
        this.inference = new Inference(limits);
        this.limits = limits;
    }

    /** @throws SqlException if the schema is recursive or too large */
    SqlType type(JsonNode written) {
        JsonNode schema = plain(written);
        String connectType = schema.path("connect.type").asText();
        String title = schema.path("title").asText();
        return switch (title.startsWith(ToJsonSchema.CONNECT_TYPES)
                ? title.substring(ToJsonSchema.CONNECT_TYPES.length())
                : kind(schema)) {
            case "Date" -> SqlType.DATE;
            case "Time" -> SqlType.TIME;
            case "Timestamp" -> SqlType.TIMESTAMP;
            case "Decimal" -> {
                JsonNode parameters = schema.path("connect.parameters");
                yield inference.decimal(
                        parameters.path("connect.decimal.precision").asText(null),
                        parameters.path("scale").asText(null));
            }
            case "boolean" -> SqlType.BOOLEAN;
            case "integer" -> connectType.matches("int(8|16|32)") ? SqlType.INTEGER : SqlType.BIGINT;
            case "number" -> SqlType.DOUBLE;
            case "string" -> connectType.equals("bytes") ? SqlType.BYTES : SqlType.STRING;
            case "array", "object" ->
                inference.inside(schema, title.isEmpty() ? kind(schema) : title, () -> nested(schema));
            default -> SqlType.STRING;
        };
    }

    private SqlType nested(JsonNode schema) {
        if (kind(schema).equals("array")) {
            JsonNode items = schema.path("items");
            return schema.path("connect.type").asText().equals("map")
                    ? SqlType.map(
                            SqlType.STRING, type(plain(items).path("properties").path("value")))
                    : SqlType.array(type(items));
        } else if (!schema.has("properties")) {
            return SqlType.map(SqlType.STRING, type(schema.path("additionalProperties")));
        }
        return SqlType.struct(properties(schema).stream()
                .map(property -> inference.field(property.getKey(), type(property.getValue())))
                .toList());
    }

    /** In the order of {@code connect.index}, or else as they are written. */
    static List<Map.Entry<String, JsonNode>> properties(JsonNode schema) {
        return schema.path("properties")
                .propertyStream()
                .sorted(Comparator.comparingInt(
                        property -> property.getValue().path("connect.index").asInt(Integer.MAX_VALUE)))
                .toList();
    }

    /** Follows references, and a choice between null and one other schema. */
    JsonNode plain(JsonNode written) {
        JsonNode schema = written;
        for (int steps = 1; ; steps++) {
            limits.require(Limits.Limit.NESTING, steps, "The length of a chain of references");
            List<JsonNode> branches = Stream.of(schema.path("oneOf"), schema.path("anyOf"), schema.path("allOf"))
                    .flatMap(JsonNode::valueStream)
                    .filter(branch -> !branch.path("type").asText().equals("null"))
                    .toList();
            if (schema.has("$ref")) {
                String name = schema.get("$ref").asText();
                schema = references
                        .apply(schema)
                        .orElseThrow(() -> new SqlException(
                                "It refers to " + RowException.quote(name) + ", which it does not have"));
            } else if (branches.size() == 1 && kind(schema).isEmpty()) {
                schema = branches.get(0);
            } else {
                return schema;
            }
        }
    }

    /** The one JSON type beside null, or nothing. */
    static String kind(JsonNode schema) {
        JsonNode type = schema.path("type");
        if (!type.isArray()) {
            return type.asText(schema.has("properties") ? "object" : "");
        }
        List<String> names = type.valueStream()
                .map(JsonNode::asText)
                .filter(name -> !name.equals("null"))
                .toList();
        return names.size() == 1 ? names.get(0) : "";
    }
}
