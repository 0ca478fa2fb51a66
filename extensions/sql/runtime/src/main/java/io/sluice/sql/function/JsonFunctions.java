/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import static io.sluice.sql.function.Implementation.nullable;
import static io.sluice.sql.function.Implementation.strict;
import static io.sluice.sql.function.Implementation.unary;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Json;
import io.sluice.sql.evaluation.Cost;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.Decimals;
import io.sluice.sql.type.JsonTrees;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Functions on strings that contain JSON. */
final class JsonFunctions {
    /** Numbers keep their digits. */
    private static final ObjectReader READER = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build()
            .reader();

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private JsonFunctions() {}

    static Group group() {
        Group group = new Group("JSON");
        group.define(
                        "EXTRACTJSONFIELD",
                        "Returns the value at a path such as `$.items[0].name` or `$[\"a.b\"]`, or null if there is"
                                + " none. Arrays start at 0, and there are no wildcards. A string loses its quotes."
                                + " JSON's null gives null, and other values are JSON.")
                .overload(
                        "(json STRING, path STRING) -> STRING",
                        call -> call.parse(1, JsonPath::parse)
                                .strict((e, v) -> text(((JsonPath) v[1]).find(read((String) v[0])))));
        group.define("IS_JSON_STRING", "Tells whether the text is one JSON value.")
                .overload(
                        "(text STRING) -> BOOLEAN",
                        strict((e, v) -> !readOrMissing(v[0]).isMissingNode()));
        group.define(
                        "TO_JSON_STRING",
                        "Writes any value as JSON, with its members sorted by name. Null becomes the text `null`, times become ISO text, and bytes"
                                + " become base64.")
                .overload("(value T) -> STRING", call -> {
                    SqlType type = call.type(0);
                    return call.nullable((evaluation, v) -> {
                        Cost.conversion(evaluation, v[0], type, SqlType.STRING);
                        return write(evaluation, Json.sorted(JsonTrees.forPeople(v[0], type)));
                    });
                });
        group.define(
                        "JSON_CONCAT",
                        "Merges objects, where the last of equal keys wins. If any value is no object, it joins"
                                + " arrays instead, and takes other values as single elements.")
                .overload("(json STRING...) -> STRING", strict(JsonFunctions::concat));
        parts(group);
        return group;
    }

    private static void parts(Group group) {
        group.define(
                        "JSON_ARRAY_CONTAINS",
                        "Tells whether a JSON array has the value, which may be null. Integers match only numbers"
                                + " without a point or exponent, and decimals and doubles only the others. Anything"
                                + " else that is no array gives false.")
                .overload(
                        "(json STRING, value PRIMITIVE) -> BOOLEAN",
                        nullable((e, v) -> v[0] == null
                                ? null
                                : readOrMissing(v[0]) instanceof ArrayNode array
                                        && array.valueStream().anyMatch(element -> matches(element, v[1]))));
        group.define("JSON_ARRAY_LENGTH", "Returns the number of elements, or null if the value is no array.")
                .overload("(json STRING) -> INTEGER", of(ArrayNode.class, ArrayNode::size));
        group.define("JSON_ITEMS", "Returns each element as JSON, or null if the value is no array.")
                .overload(
                        "(json STRING) -> ARRAY<STRING>",
                        of(
                                ArrayNode.class,
                                array -> array.valueStream()
                                        .map(JsonNode::toString)
                                        .toList()));
        group.define("JSON_KEYS", "Returns the keys in their order, or null if the value is no object.")
                .overload(
                        "(json STRING) -> ARRAY<STRING>",
                        of(
                                ObjectNode.class,
                                object -> object.propertyStream()
                                        .map(Map.Entry::getKey)
                                        .toList()));
        group.define(
                        "JSON_RECORDS",
                        "Returns the members, or null if the value is no object. Their values are written as"
                                + " `EXTRACTJSONFIELD` writes them.")
                .overload("(json STRING) -> MAP<STRING, STRING>", of(ObjectNode.class, object -> {
                    Map<String, String> members = new HashMap<>();
                    object.forEachEntry((name, value) -> members.put(name, text(value)));
                    return members;
                }));
    }

    private static <T extends JsonNode> Implementation of(Class<T> type, Function<T, Object> function) {
        return unary(String.class, json -> {
            JsonNode node = read(json);
            return type.isInstance(node) ? function.apply(type.cast(node)) : null;
        });
    }

    private static JsonNode read(String json) {
        JsonNode node = readOrMissing(json);
        if (node.isMissingNode()) {
            throw new RowException(RowException.quote(json) + " is no JSON, or is nested too deeply");
        }
        return node;
    }

    private static JsonNode readOrMissing(Object json) {
        try {
            return READER.readTree((String) json);
        } catch (JsonProcessingException | NumberFormatException malformed) {
            return NODES.missingNode();
        }
    }

    private static String text(JsonNode node) {
        if (node.isMissingNode() || node.isNull()) {
            return null;
        }
        return node.isValueNode() ? node.asText() : node.toString();
    }

    private static String write(Evaluation evaluation, JsonNode node) {
        try {
            String json = Json.MAPPER
                    .writer()
                    .with(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
                    .writeValueAsString(node);
            evaluation.requireSize(json.length());
            return json;
        } catch (JsonProcessingException unwritable) {
            throw new RowException("A number has too many digits");
        }
    }

    private static boolean matches(JsonNode element, Object value) {
        if (value instanceof Double number) {
            return element.isFloatingPointNumber() && element.doubleValue() == number;
        }
        if (value instanceof Number number) {
            return (number instanceof BigDecimal ? element.isFloatingPointNumber() : element.isIntegralNumber())
                    && element.decimalValue().compareTo(Decimals.of(number)) == 0;
        }
        if (value instanceof Boolean truth) {
            return element.isBoolean() && element.booleanValue() == truth;
        }
        return value == null ? element.isNull() : value.equals(element.textValue());
    }

    private static String concat(Evaluation evaluation, Object[] texts) {
        Cost.addSize(evaluation, 0, Arrays.asList(texts));
        List<JsonNode> values =
                Arrays.stream(texts).map(json -> read((String) json)).toList();
        if (values.stream().allMatch(JsonNode::isObject)) {
            ObjectNode merged = NODES.objectNode();
            values.forEach(value -> merged.setAll((ObjectNode) value));
            return write(evaluation, merged);
        }
        ArrayNode joined = NODES.arrayNode();
        values.stream()
                .flatMap(value -> value.isArray() ? value.valueStream() : Stream.of(value))
                .forEach(joined::add);
        return write(evaluation, joined);
    }
}
