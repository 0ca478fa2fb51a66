/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Codec;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.json.JsonSchema;
import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.ByteBuilder;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowWriter;
import io.sluice.sql.format.schema.Conversions;
import io.sluice.sql.format.schema.Describable;
import io.sluice.sql.format.schema.Matching;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.JsonTrees;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Writes rows in a JSON Schema that somebody else has written, and checks each against it. */
final class ValidatingWriter implements RowWriter {
    private final FromJsonSchema types;
    private final Codec codec;
    private final byte[] prefix;
    private final ByteBuilder out;
    private final Layout layout;
    private final Function<Object, JsonNode> root;

    /** @throws SqlException if the schema cannot hold the columns */
    ValidatingWriter(JsonSchema schema, byte[] prefix, Layout layout, Limits limits) {
        this.types = new FromJsonSchema(schema, limits);
        this.codec = schema.codec(List.of());
        this.prefix = prefix;
        this.out = new ByteBuilder(limits);
        this.layout = layout;
        this.root = encoder(Describable.typeOf(layout), schema.tree());
    }

    @Override
    public byte[] write(Object[] row, int offset) {
        Object value = layout.encoding().bare()
                ? row[offset]
                : Arrays.asList(row).subList(offset, offset + layout.fields().size());
        if (value == null) {
            return null;
        }
        try {
            out.clear();
            out.add(prefix);
            out.add(codec.encode(root.apply(value)));
            return out.toArray();
        } catch (SchemaException invalid) {
            throw new RowException("The " + layout.side() + " does not fit its schema. " + invalid.getMessage());
        }
    }

    private Function<Object, JsonNode> encoder(SqlType type, JsonNode written) {
        JsonNode schema = types.plain(written);
        String kind = FromJsonSchema.kind(schema);
        Function<Object, JsonNode> present;
        if (kind.isEmpty()) {
            present = value -> JsonTrees.inTopic(value, type);
        } else if (type.is(Kind.STRUCT) && schema.has("properties")) {
            present = struct(type.fields(), schema);
        } else if (type.is(Kind.ARRAY) && kind.equals("array")) {
            Function<Object, JsonNode> element = encoder(type.element(), schema.path("items"));
            present = value -> Json.MAPPER
                    .createArrayNode()
                    .addAll(Values.list(value).stream().map(element).toList());
        } else if (type.is(Kind.MAP) && (kind.equals("object") || kind.equals("array"))) {
            present = kind.equals("object") ? map(type, schema) : entries(type, schema);
        } else {
            SqlType field = types.type(schema);
            UnaryOperator<Object> conversion = Conversions.writing(type, field);
            // JSON has one kind of number, so a decimal keeps its digits
            present = value -> field.is(Kind.DOUBLE)
                    ? JsonTrees.inTopic(value, type)
                    : JsonTrees.inTopic(conversion.apply(value), field);
        }
        return value -> value == null ? NullNode.instance : present.apply(value);
    }

    private Function<Object, JsonNode> map(SqlType type, JsonNode schema) {
        Function<Object, JsonNode> values = encoder(type.value(), schema.path("additionalProperties"));
        return map -> {
            ObjectNode object = Json.MAPPER.createObjectNode();
            Values.map(map).forEach((key, value) -> object.set(String.valueOf(key), values.apply(value)));
            return object;
        };
    }

    private Function<Object, JsonNode> entries(SqlType type, JsonNode schema) {
        Function<Object, JsonNode> entries = encoder(SqlType.array(ToJsonSchema.entry(type)), schema);
        return map -> entries.apply(ToJsonSchema.entries(map));
    }

    /** A null is left out unless the property is required, because many schemas do not allow it as a value. */
    private Function<Object, JsonNode> struct(List<Field> columns, JsonNode schema) {
        List<Map.Entry<String, JsonNode>> properties = FromJsonSchema.properties(schema);
        Set<String> required =
                schema.path("required").valueStream().map(JsonNode::asText).collect(Collectors.toSet());
        int[] places =
                Matching.allColumns(properties.stream().map(Map.Entry::getKey).toList(), columns);
        List<BiConsumer<List<Object>, ObjectNode>> members = new ArrayList<>();
        for (int i = 0; i < places.length; i++) {
            String name = properties.get(i).getKey();
            int place = places[i];
            if (place >= 0) {
                Function<Object, JsonNode> encoder = property(columns.get(place).type(), properties.get(i));
                members.add((values, object) -> {
                    if (values.get(place) != null || required.contains(name)) {
                        object.set(name, encoder.apply(values.get(place)));
                    }
                });
            } else if (required.contains(name)) {
                throw new SqlException("Its field " + Name.quoted(name).sql() + " is required, so it needs a column");
            }
        }
        return value -> {
            ObjectNode object = Json.MAPPER.createObjectNode();
            members.forEach(member -> member.accept(Values.list(value), object));
            return object;
        };
    }

    private Function<Object, JsonNode> property(SqlType type, Map.Entry<String, JsonNode> property) {
        try {
            return encoder(type, property.getValue());
        } catch (SqlException misfit) {
            throw Conversions.in(property.getKey(), misfit);
        }
    }
}
