/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.sluice.schemas.Json;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.WireFormat;
import io.sluice.sql.format.Encoding;
import io.sluice.sql.format.Format;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.Registry;
import io.sluice.sql.format.TopicText;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.format.schema.Describable;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.JsonTrees;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts between the JSON in which a case gives a key or value, and the bytes in the topic. */
record Payloads(Formats formats, Registry registry) {
    /** @param type tells decimals from doubles; null if it is unknown */
    record Typed(JsonNode json, SqlType type) {}

    byte[] encode(JsonNode json, Layout layout) {
        Format format = layout.encoding().format();
        if (json.isNull()) {
            return null;
        } else if (format == Format.JSON && !layout.fields().isEmpty()) {
            return json.toString().getBytes(UTF_8);
        } else if (isText(layout)) {
            return text(json).getBytes(UTF_8);
        }
        Layout exact = format.hasSchemas() ? withSchema(layout, newest(layout)) : layout;
        Object value = value(json, Describable.typeOf(exact));
        return formats.of(format)
                .inserter(exact, false)
                .write(
                        exact.encoding().bare()
                                ? new Object[] {value}
                                : Values.list(value).toArray(),
                        0);
    }

    Typed decode(byte[] data, Layout layout) {
        Format format = layout.encoding().format();
        if (data == null) {
            return new Typed(NullNode.instance, null);
        } else if (isText(layout)) {
            return new Typed(TextNode.valueOf(new String(data, UTF_8)), null);
        } else if (format == Format.JSON) {
            try {
                return new Typed(Json.MAPPER.readTree(data), Describable.typeOf(layout));
            } catch (IOException malformed) {
                throw new CaseFailure("A " + layout.side() + " in the topic " + layout.topic() + " is no JSON");
            }
        }
        Layout exact = format.hasSchemas()
                ? withSchema(layout, ((SchemaId.Numeric) WireFormat.id(ByteBuffer.wrap(data), null)).id())
                : layout;
        Object[] row = new Object[exact.fields().size()];
        BitSet all = new BitSet();
        all.set(0, row.length);
        boolean present = formats.of(format).reader(exact, all).read(data, row, 0);
        SqlType type = Describable.typeOf(exact);
        return new Typed(
                JsonTrees.inTopic(present && !exact.encoding().bare() ? Arrays.asList(row) : row[0], type), type);
    }

    private static boolean isText(Layout layout) {
        Format format = layout.encoding().format();
        return layout.fields().isEmpty()
                || format == Format.DELIMITED
                || (format == Format.KAFKA
                        && !layout.fields().get(0).type().kind().isNumber());
    }

    private int newest(Layout layout) {
        return layout.encoding()
                .option(Encoding.SCHEMA_ID)
                .map(Integer::valueOf)
                .or(() -> registry.latest(layout.subject()).map(RegisteredSchema::id))
                .orElseThrow(() -> new CaseFailure("The subject " + layout.subject() + " has no schema"));
    }

    /** All that a schema describes, whichever of it the stream has columns for. */
    private Layout withSchema(Layout layout, int id) {
        Format format = layout.encoding().format();
        Map<String, String> options = new HashMap<>(layout.encoding().options());
        options.put(Encoding.SCHEMA_ID, Integer.toString(id));
        Encoding encoding = new Encoding(format, format.canUnwrap(), options);
        List<Field> fields = formats.of(format)
                .infer(new Layout(layout.owner(), layout.topic(), layout.isKey(), encoding, List.of()))
                .orElseThrow();
        return new Layout(layout.owner(), layout.topic(), layout.isKey(), encoding, fields);
    }

    private static String text(JsonNode json) {
        return json.isValueNode() ? json.asText() : json.toString();
    }

    private static Object value(JsonNode json, SqlType type) {
        if (json.isNull()) {
            return null;
        } else if (type.kind().isNested() && !(type.is(Kind.ARRAY) ? json.isArray() : json.isObject())) {
            throw new RowException(RowException.quote(json) + " is no " + type);
        }
        return switch (type.kind()) {
            case ARRAY ->
                json.valueStream()
                        .map(element -> value(element, type.element()))
                        .toList();
            case MAP -> {
                Map<Object, Object> map = new LinkedHashMap<>();
                json.forEachEntry((key, value) -> map.put(key, value(value, type.value())));
                yield map;
            }
            case STRUCT ->
                type.fields().stream()
                        .map(field -> value(member(json, field.name().text()), field.type()))
                        .toList();
            default -> TopicText.parse(text(json), type);
        };
    }

    private static JsonNode member(JsonNode object, String name) {
        return object.has(name)
                ? object.get(name)
                : object.propertyStream()
                        .filter(member -> member.getKey().equalsIgnoreCase(name))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse(NullNode.instance);
    }
}
