/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.sluice.schemas.Json;
import io.sluice.sql.Limits;
import io.sluice.sql.Settings;
import io.sluice.sql.topology.LiveRow;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.JsonTrees;
import io.sluice.sql.type.RowException;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * How columns and rows look in an answer.
 *
 * @param asWritten whether names are spelled as in their definitions
 * @param forJavaScript whether numbers that a double can't hold are strings
 */
public record Dialect(boolean asWritten, boolean forJavaScript, Limits limits) {
    private static final long EXACT_MAX = 1L << 53;

    /** A row may have this many times its bytes as text, with names, escapes and base64. */
    private static final int TEXT_GROWTH = 4;

    private static final ObjectWriter WRITER = Json.MAPPER.writer().with(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN);

    static Dialect of(boolean isKsqlDb, Settings settings, Limits limits) {
        return new Dialect(
                settings.get(Settings.Setting.NAMES).map("as_written"::equals).orElse(!isKsqlDb), !isKsqlDb, limits);
    }

    List<Field> spelled(List<Field> columns) {
        List<Field> written = columns.stream().map(Field::asWritten).toList();
        // a and `a` are two columns
        return asWritten && written.stream().map(Field::name).distinct().count() == columns.size() ? written : columns;
    }

    /** @param columns {@linkplain #spelled spelled} */
    static ArrayNode columns(List<Field> columns, IntPredicate isKey) {
        ArrayNode json = Json.MAPPER.createArrayNode();
        for (int i = 0; i < columns.size(); i++) {
            json.addObject()
                    .put("name", columns.get(i).name().text())
                    .put("type", columns.get(i).type().toString())
                    .put("key", isKey.test(i));
        }
        return json;
    }

    /** @param columns {@linkplain #spelled spelled} */
    ArrayNode values(Object[] row, List<Field> columns) {
        ArrayNode values = Json.MAPPER.createArrayNode();
        for (int i = 0; i < row.length; i++) {
            JsonNode value = JsonTrees.forPeople(row[i], columns.get(i).type());
            values.add(forJavaScript ? exact(value) : value);
        }
        return values;
    }

    /** As the node puts it into a frame. */
    byte[] row(LiveRow row, List<Field> columns) {
        ObjectNode json = Json.MAPPER.createObjectNode();
        json.set("values", values(row.values(), columns));
        if (row.key() != null) {
            json.put("key", row.key());
        }
        return rowBytes(row.deleted() ? json.put("deleted", true) : json);
    }

    /**
     * JSON repeats the names of fields in each element, so a small row can have any size.
     *
     * @throws RowException as soon as it is too large
     */
    byte[] rowBytes(JsonNode row) {
        long greatest = TEXT_GROWTH * limits.getLong(Limits.Limit.ROW_BYTES);
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        try {
            WRITER.writeValue(
                    new FilterOutputStream(written) {
                        @Override
                        public void write(byte[] part, int from, int length) throws IOException {
                            if (length > greatest - written.size()) {
                                throw new IOException("too large");
                            }
                            written.write(part, from, length);
                        }
                    },
                    row);
        } catch (IOException tooLarge) {
            throw new RowException("The row has more than " + greatest + " bytes as JSON, and "
                    + limits.describe(Limits.Limit.ROW_BYTES));
        }
        return written.toByteArray();
    }

    public static byte[] bytes(JsonNode json) {
        try {
            return WRITER.writeValueAsBytes(json);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode exact(JsonNode value) {
        if (value.isBigDecimal()) {
            return TextNode.valueOf(value.decimalValue().toPlainString());
        } else if (value.isLong() && (value.longValue() > EXACT_MAX || value.longValue() < -EXACT_MAX)) {
            return TextNode.valueOf(value.asText());
        } else if (value instanceof ObjectNode object) {
            object.properties().forEach(member -> member.setValue(exact(member.getValue())));
        } else if (value instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, exact(array.get(i)));
            }
        }
        return value;
    }
}
