/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.type;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Iterator;

/** Values as Jackson's trees. Decimals keep their digits, and bytes are base64. */
public final class JsonTrees {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private JsonTrees() {}

    /** Times are days or milliseconds. */
    public static JsonNode inTopic(Object value, SqlType type) {
        return node(value, type, false);
    }

    /** Times are ISO text. */
    public static JsonNode forPeople(Object value, SqlType type) {
        return node(value, type, true);
    }

    private static JsonNode node(Object value, SqlType type, boolean isoTimes) {
        if (value == null) {
            return NODES.nullNode();
        } else if (isoTimes && type.kind().isTime()) {
            return NODES.textNode(Values.text(value, type));
        }
        return switch (type.kind()) {
            case BOOLEAN -> NODES.booleanNode((boolean) value);
            case INTEGER, BIGINT -> NODES.numberNode(((Number) value).longValue());
            case DOUBLE -> NODES.numberNode((double) value);
            case DECIMAL -> NODES.numberNode((BigDecimal) value);
            case DATE -> NODES.numberNode(((LocalDate) value).toEpochDay());
            case TIME -> NODES.numberNode((long) Times.toMillis((LocalTime) value));
            case TIMESTAMP -> NODES.numberNode(((Instant) value).toEpochMilli());
            case ARRAY -> {
                ArrayNode array = NODES.arrayNode();
                Values.list(value).forEach(element -> array.add(node(element, type.element(), isoTimes)));
                yield array;
            }
            case MAP -> {
                ObjectNode object = NODES.objectNode();
                Values.map(value)
                        .forEach((k, v) -> object.set(Values.text(k, type.key()), node(v, type.value(), isoTimes)));
                yield object;
            }
            case STRUCT -> {
                ObjectNode object = NODES.objectNode();
                Iterator<Object> values = Values.list(value).iterator();
                type.fields()
                        .forEach(field -> object.set(field.name().text(), node(values.next(), field.type(), isoTimes)));
                yield object;
            }
            default -> NODES.textNode(Values.text(value, type));
        };
    }
}
