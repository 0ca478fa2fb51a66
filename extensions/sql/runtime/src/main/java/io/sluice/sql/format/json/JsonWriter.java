/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.sluice.sql.Limits;
import io.sluice.sql.format.ByteBuilder;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowWriter;
import io.sluice.sql.format.TopicText;
import io.sluice.sql.format.schema.Describable;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Writes rows as JSON. The columns are translated once into a tree of encoders, with their names as bytes. */
final class JsonWriter implements RowWriter {
    private static final byte[] NULL = "null".getBytes(UTF_8);

    private final byte[] prefix;
    private final ByteBuilder out;
    private final boolean bare;
    private final boolean hasSchema;
    private final int columns;
    private final Consumer<Object> root;

    JsonWriter(byte[] prefix, Layout layout, Limits limits) {
        this.prefix = prefix;
        this.out = new ByteBuilder(limits);
        this.bare = layout.encoding().bare();
        this.hasSchema = layout.encoding().format().hasSchemas();
        this.columns = layout.fields().size();
        this.root = encoder(Describable.typeOf(layout));
    }

    @Override
    public byte[] write(Object[] row, int offset) {
        Object value = bare ? row[offset] : Arrays.asList(row).subList(offset, offset + columns);
        if (value == null) {
            return null;
        }
        out.clear();
        out.add(prefix);
        root.accept(value);
        return out.toArray();
    }

    private Consumer<Object> encoder(SqlType type) {
        Consumer<Object> present = switch (type.kind()) {
            case INTEGER, BIGINT -> value -> out.addDigits(((Number) value).longValue());
            case DOUBLE -> value -> out.add(Double.isFinite((double) value) ? value.toString() : "\"" + value + "\"");
            case STRING, BYTES -> value -> string(Values.text(value, type));
            case ARRAY -> array(encoder(type.element()));
            case MAP -> hasSchema ? entries(type) : map(encoder(type.value()));
            case STRUCT -> struct(type.fields());
            default -> value -> out.add(TopicText.format(value, type));
        };
        return value -> {
            if (value == null) {
                out.add(NULL);
            } else {
                present.accept(value);
            }
        };
    }

    private void string(String text) {
        out.add('"');
        out.add(escaped(text));
        out.add('"');
    }

    private static String escaped(String text) {
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next < ' ' || next == '"' || next == '\\') {
                return new String(JsonStringEncoder.getInstance().quoteAsString(text));
            }
        }
        return text;
    }

    private Consumer<Object> array(Consumer<Object> element) {
        return value -> enclosed('[', Values.list(value), element, ']');
    }

    private Consumer<Object> entries(SqlType map) {
        Consumer<Object> entries = array(encoder(ToJsonSchema.entry(map)));
        return value -> entries.accept(ToJsonSchema.entries(value));
    }

    private Consumer<Object> map(Consumer<Object> values) {
        Consumer<Map.Entry<Object, Object>> member = entry -> {
            string(String.valueOf(entry.getKey()));
            out.add(':');
            values.accept(entry.getValue());
        };
        return value -> enclosed('{', Values.map(value).entrySet(), member, '}');
    }

    private <T> void enclosed(char open, Collection<T> items, Consumer<T> write, char close) {
        out.add(open);
        boolean first = true;
        for (T item : items) {
            if (!first) {
                out.add(',');
            }
            first = false;
            write.accept(item);
        }
        out.add(close);
    }

    private Consumer<Object> struct(List<Field> fields) {
        List<Consumer<Object>> encoders =
                fields.stream().map(field -> encoder(field.type())).toList();
        byte[][] names = new byte[fields.size()][];
        Arrays.setAll(
                names,
                i -> ((i == 0 ? "\"" : ",\"") + escaped(fields.get(i).name().text()) + "\":").getBytes(UTF_8));
        return value -> {
            List<Object> values = Values.list(value);
            out.add('{');
            for (int i = 0; i < names.length; i++) {
                out.add(names[i]);
                encoders.get(i).accept(values.get(i));
            }
            out.add('}');
        };
    }
}
