/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.sluice.schemas.Json;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.schema.Describable;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Describes columns in Avro, with the names and attributes that the consumers of ksqlDB's topics expect. */
final class ToAvroSchema {
    private static final String NAMESPACE = "io.confluent.ksql.avro_schemas.";
    private static final String CONNECT_TYPES = "org.apache.kafka.connect.data.";

    private final Layout layout;
    private final Set<String> names = new HashSet<>();

    private ToAvroSchema(Layout layout) {
        this.layout = layout;
    }

    /** Never a union, because null is a record without a key or value. */
    static String of(Layout layout) {
        Describable.requireTextKeys(layout);
        String name = Describable.fullName(layout)
                .orElseGet(() -> NAMESPACE + (layout.isKey() ? keyName(layout.owner()) : "KsqlDataSourceSchema"));
        return new ToAvroSchema(layout).type(Describable.typeOf(layout), name).toString();
    }

    /** The key of {@code PAGE_VIEWS} is {@code PageViewsKey}. */
    private static String keyName(String owner) {
        String name = Pattern.compile("[^A-Za-z0-9]+")
                .splitAsStream(owner)
                .filter(word -> !word.isEmpty())
                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT)
                        + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining("", "", "Key"));
        return Character.isDigit(name.charAt(0)) ? "_" + name : name;
    }

    /** @param name for a record in this place */
    private JsonNode type(SqlType type, String name) {
        return switch (type.kind()) {
            case BOOLEAN, DOUBLE, STRING, BYTES, NULL ->
                TextNode.valueOf(type.kind().name().toLowerCase(Locale.ROOT));
            case INTEGER -> TextNode.valueOf("int");
            case BIGINT -> TextNode.valueOf("long");
            case DATE -> logical(object("int"), "Date", "date");
            case TIME -> logical(object("int"), "Time", "time-millis");
            case TIMESTAMP -> logical(object("long"), "Timestamp", "timestamp-millis");
            case DECIMAL -> decimal(type);
            case ARRAY -> object("array").set("items", nullable(type.element(), name));
            case MAP -> map(type, unused(name));
            case STRUCT -> struct(type, unused(name));
        };
    }

    private static JsonNode decimal(SqlType type) {
        ObjectNode json = object("bytes").put("scale", type.scale()).put("precision", type.precision());
        json.put("connect.version", 1)
                .putObject("connect.parameters")
                .put("scale", Integer.toString(type.scale()))
                .put("connect.decimal.precision", Integer.toString(type.precision()));
        return logical(json, "Decimal", "decimal");
    }

    private static JsonNode logical(ObjectNode json, String connectName, String logicalType) {
        return json.put("connect.version", 1)
                .put("connect.name", CONNECT_TYPES + connectName)
                .put("logicalType", logicalType);
    }

    /** Avro's own maps cannot have a null key. */
    private JsonNode map(SqlType type, String name) {
        ObjectNode entry = object("record").put("name", name);
        ArrayNode fields = entry.putArray("fields");
        fields.add(field("key", type.key(), name + "_MapKey")).add(field("value", type.value(), name + "_MapValue"));
        entry.put(FromAvroSchema.INTERNAL_TYPE, FromAvroSchema.MAP_ENTRY);
        return object("array").<ObjectNode>set("items", entry).put("connect.name", name);
    }

    private JsonNode struct(SqlType type, String name) {
        ObjectNode json = object("record").put("name", name);
        ArrayNode fields = json.putArray("fields");
        for (Field field : type.fields()) {
            String fieldName = Describable.identifier(field.name(), layout);
            fields.add(field(fieldName, field.type(), name + "_" + fieldName));
        }
        return json.put("connect.name", name);
    }

    private JsonNode field(String name, SqlType type, String place) {
        return Json.MAPPER
                .createObjectNode()
                .put("name", name)
                .<ObjectNode>set("type", nullable(type, place))
                .putNull("default");
    }

    private JsonNode nullable(SqlType type, String name) {
        return Json.MAPPER.createArrayNode().add("null").add(type(type, name));
    }

    /** The column {@code A_B} and the field {@code B} of the column {@code A} would have the same name. */
    private String unused(String wanted) {
        String name = wanted;
        for (int number = 2; !names.add(name); number++) {
            name = wanted + "_" + number;
        }
        return name;
    }

    private static ObjectNode object(String type) {
        return Json.MAPPER.createObjectNode().put("type", type);
    }
}
