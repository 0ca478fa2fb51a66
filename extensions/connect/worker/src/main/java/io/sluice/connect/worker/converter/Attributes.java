/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Json;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;

/** What a schema of Connect has beyond the types of Avro and JSON Schema, under the names that are customary. */
final class Attributes {
    static final String NAME = "connect.name";
    static final String TYPE = "connect.type";
    static final String PARAMETERS = "connect.parameters";
    static final String INDEX = "connect.index";
    static final String PRECISION = "connect.decimal.precision";

    /** Has the value {@link #MAP_ENTRY} in the items of an array that stands for a map. */
    static final String INTERNAL_TYPE = "connect.internal.type";

    static final String MAP_ENTRY = "MapEntry";

    private static final String VERSION = "connect.version";
    private static final String DOC = "connect.doc";

    private Attributes() {}

    static ObjectNode write(Schema schema, ObjectNode json) {
        Optional.ofNullable(schema.name()).ifPresent(name -> json.put(NAME, name));
        Optional.ofNullable(schema.version()).ifPresent(version -> json.put(VERSION, version));
        Optional.ofNullable(schema.doc()).ifPresent(doc -> json.put(DOC, doc));
        if (schema.parameters() != null) {
            // Another order would be another version in the registry.
            json.set(PARAMETERS, Json.sorted(Json.MAPPER.valueToTree(schema.parameters())));
        }
        return json;
    }

    /** @param name applies if the attributes have none; may be null */
    static SchemaBuilder read(JsonNode json, String name, SchemaBuilder schema) {
        schema.name(json.path(NAME).asText(name)).doc(json.path(DOC).textValue());
        if (json.path(VERSION).isInt()) {
            schema.version(json.get(VERSION).intValue());
        } else if (!json.has(NAME) && name(schema).startsWith("org.apache.kafka.connect.data.")) {
            schema.version(1);
        }
        json.path(PARAMETERS).forEachEntry((key, value) -> schema.parameter(key, value.asText()));
        return schema;
    }

    static String name(Schema schema) {
        return Objects.requireNonNullElse(schema.name(), "");
    }

    static int scale(Schema decimal) {
        return Integer.parseInt(decimal.parameters().get(Decimal.SCALE_FIELD));
    }

    /** Other maps are arrays of entries. */
    static boolean hasPlainKeys(Schema map) {
        return map.keySchema().schema().equals(Schema.STRING_SCHEMA);
    }

    /** Connect's own validation refuses the default of a struct, and a short list of records can stand for a huge one. */
    static boolean keepsDefault(Schema schema, JsonNode value) {
        return switch (schema.type()) {
            case STRUCT -> false;
            case ARRAY, MAP ->
                value.isEmpty()
                        || (schema.valueSchema().type().isPrimitive()
                                && schema.valueSchema().type() != Schema.Type.BYTES);
            default -> true;
        };
    }
}
