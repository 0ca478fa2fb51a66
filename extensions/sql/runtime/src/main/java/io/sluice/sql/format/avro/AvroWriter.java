/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.avro;

import io.sluice.schemas.avro.AvroSchema;
import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.ByteBuilder;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowWriter;
import io.sluice.sql.format.schema.Conversions;
import io.sluice.sql.format.schema.Describable;
import io.sluice.sql.format.schema.Matching;
import io.sluice.sql.format.schema.Steps;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.avro.Schema;

/** Writes rows in one schema. The columns and the schema are translated once into a tree of encoders. */
final class AvroWriter implements RowWriter {
    /** Only the encoder of a nullable schema accepts null. */
    @FunctionalInterface
    private interface Encoder {
        void write(Object value);
    }

    private final AvroSchema whole;
    private final byte[] prefix;
    private final Limits limits;
    private final Steps steps;
    private final ByteBuilder out;
    private final boolean bare;
    private final int columns;
    private final Encoder root;

    /** @throws SqlException if the schema cannot hold the columns */
    AvroWriter(AvroSchema whole, byte[] prefix, Layout layout, Limits limits) {
        this.whole = whole;
        this.prefix = prefix;
        this.limits = limits;
        this.steps = new Steps(limits);
        this.out = new ByteBuilder(limits);
        this.bare = layout.encoding().bare();
        this.columns = layout.fields().size();
        SqlType type = Describable.typeOf(layout);
        // serializers write a payload of the type bytes without its length
        this.root = whole.avro().getType() == Schema.Type.BYTES
                ? binary(type, whole.avro(), out::add)
                : encoder(type, whole.avro());
    }

    @Override
    public byte[] write(Object[] row, int offset) {
        Object value = bare ? row[offset] : Arrays.asList(row).subList(offset, offset + columns);
        if (value == null) {
            return null;
        }
        out.clear();
        out.add(prefix);
        root.write(value);
        return out.toArray();
    }

    /** @param standard the bytes that stand in for a null which the schema does not allow; may be null */
    private Encoder nullable(SqlType type, Schema schema, String place, byte[] standard) {
        Encoder encoder = encoder(type, schema);
        Integer branch = schema.isUnion() ? schema.getIndexNamed("null") : null;
        return value -> {
            if (value != null) {
                encoder.write(value);
            } else if (branch != null) {
                number(branch);
            } else if (standard != null) {
                out.add(standard);
            } else if (schema.getType() != Schema.Type.NULL) {
                throw new RowException("The schema does not allow null in " + place);
            }
        };
    }

    private Encoder encoder(SqlType type, Schema schema) {
        steps.take(1);
        return switch (schema.getType()) {
            case NULL ->
                value -> {
                    throw new RowException("The schema allows only null in place of " + RowException.quote(value));
                };
            case BOOLEAN -> convert(type, SqlType.BOOLEAN, value -> out.add((Boolean) value ? 1 : 0));
            case INT, LONG -> whole(type, schema);
            case FLOAT ->
                convert(
                        type,
                        SqlType.DOUBLE,
                        value -> out.addLittleEndian(Float.floatToIntBits(Conversions.toFloat((Double) value)), 4));
            case DOUBLE ->
                convert(type, SqlType.DOUBLE, value -> out.addLittleEndian(Double.doubleToLongBits((Double) value), 8));
            case STRING -> convert(type, SqlType.STRING, this::text);
            case ENUM -> convert(type, SqlType.STRING, value -> symbol(schema, (String) value));
            case BYTES -> binary(type, schema, this::sized);
            case FIXED -> binary(type, schema, bytes -> fixed(bytes, schema.getFixedSize(), !type.is(Kind.BYTES)));
            case ARRAY -> array(type, schema);
            case MAP -> map(type, Schema.create(Schema.Type.STRING), schema.getValueType());
            case RECORD -> struct(type, schema);
            case UNION -> union(type, schema);
        };
    }

    private Encoder whole(SqlType type, Schema schema) {
        SqlType field = FromAvroSchema.of(schema, limits);
        AvroTime time = type.kind().isTime() ? AvroTime.of(schema, type) : new AvroTime(type, 1);
        if (!time.type().equals(type)) {
            throw Conversions.misfit(type, time.type());
        }
        long factor = time.factor();
        boolean isInt = schema.getType() == Schema.Type.INT;
        long greatest = (isInt ? Integer.MAX_VALUE : Long.MAX_VALUE) / factor;
        long least = (isInt ? Integer.MIN_VALUE : Long.MIN_VALUE) / factor;
        return convert(type, field, value -> {
            long number = Conversions.number(value);
            if (number > greatest || number < least) {
                throw new RowException(RowException.quote(value) + " does not fit into " + schema);
            }
            number(number * factor);
        });
    }

    private Encoder binary(SqlType type, Schema schema, Consumer<byte[]> sink) {
        SqlType field = type.is(Kind.BYTES) ? type : FromAvroSchema.of(schema, limits);
        return convert(
                type,
                field,
                field.is(Kind.BYTES)
                        ? value -> sink.accept(Values.bytes(value))
                        : value ->
                                sink.accept(((BigDecimal) value).unscaledValue().toByteArray()));
    }

    private static Encoder convert(SqlType from, SqlType to, Encoder encoder) {
        if (from.equals(to) && !to.is(Kind.DECIMAL)) {
            return encoder;
        }
        UnaryOperator<Object> conversion = Conversions.writing(from, to);
        return value -> encoder.write(conversion.apply(value));
    }

    private Encoder array(SqlType type, Schema schema) {
        Schema item = schema.getElementType();
        if (type.is(Kind.MAP) && FromAvroSchema.isEntry(item)) {
            return map(
                    type, item.getField("key").schema(), item.getField("value").schema());
        } else if (!type.is(Kind.ARRAY)) {
            throw Conversions.misfit(type, "an array");
        }
        Encoder element = nullable(type.element(), item, "an array", null);
        return value -> block(Values.list(value), element::write);
    }

    private Encoder map(SqlType type, Schema keySchema, Schema valueSchema) {
        if (!type.is(Kind.MAP)) {
            throw Conversions.misfit(type, "a map");
        }
        Encoder keys = nullable(type.key(), keySchema, "the keys of a map", null);
        Encoder values = nullable(type.value(), valueSchema, "a map", null);
        return value -> block(Values.map(value).entrySet(), entry -> {
            keys.write(entry.getKey());
            values.write(entry.getValue());
        });
    }

    private <T> void block(Collection<T> items, Consumer<T> item) {
        if (!items.isEmpty()) {
            number(items.size());
            items.forEach(item);
        }
        out.add(0);
    }

    private Encoder struct(SqlType type, Schema schema) {
        if (!type.is(Kind.STRUCT)) {
            throw Conversions.misfit(type, "the record " + schema.getName());
        }
        steps.take(schema.getFields().size());
        int[] places = Matching.allColumns(FromAvroSchema.fieldNames(schema), type.fields());
        Encoder[] fields = new Encoder[places.length];
        Arrays.setAll(
                fields,
                i -> field(
                        places[i] < 0 ? null : type.fields().get(places[i]),
                        schema.getFields().get(i)));
        return value -> {
            List<Object> values = Values.list(value);
            for (int i = 0; i < fields.length; i++) {
                fields[i].write(places[i] < 0 ? null : values.get(places[i]));
            }
        };
    }

    /** @param column null if the field has none */
    private Encoder field(Field column, Schema.Field field) {
        Schema schema = field.schema();
        boolean usesDefault = field.hasDefaultValue() && (column == null || !schema.isNullable());
        byte[] standard = usesDefault ? whole.encodeDefault(field) : null;
        if (column != null) {
            try {
                return nullable(column.type(), schema, field.name(), standard);
            } catch (SqlException misfit) {
                throw Conversions.in(field.name(), misfit);
            }
        } else if (usesDefault) {
            return none -> out.add(standard);
        } else if (schema.isNullable()) {
            return schema.isUnion() ? none -> number(schema.getIndexNamed("null")) : none -> {};
        }
        throw new SqlException(
                "Its field " + Name.quoted(field.name()).sql() + " has no default, so it needs a column");
    }

    /** A struct whose fields name the branches is a real choice. Any other value takes the first branch that fits. */
    private Encoder union(SqlType type, Schema schema) {
        List<Schema> branches = FromAvroSchema.branches(schema);
        steps.take(branches.size());
        int[] places = Matching.columns(branches.stream().map(Schema::getName).toList(), type.fields());
        if (branches.size() > 1 && Arrays.stream(places).anyMatch(place -> place >= 0)) {
            return choice(type, schema, branches);
        }
        SqlException misfit = Conversions.misfit(type, "null");
        for (Schema branch : branches) {
            try {
                return branch(type, schema, branch);
            } catch (SqlException another) {
                misfit = another;
            }
        }
        throw misfit;
    }

    private Encoder branch(SqlType type, Schema union, Schema branch) {
        Encoder encoder = encoder(type, branch);
        int index = union.getIndexNamed(branch.getFullName());
        return value -> {
            number(index);
            encoder.write(value);
        };
    }

    private Encoder choice(SqlType type, Schema union, List<Schema> branches) {
        int[] places =
                Matching.allColumns(branches.stream().map(Schema::getName).toList(), type.fields());
        Encoder[] encoders = new Encoder[type.fields().size()];
        for (int i = 0; i < places.length; i++) {
            if (places[i] >= 0) {
                encoders[places[i]] = branch(type.fields().get(places[i]).type(), union, branches.get(i));
            }
        }
        return value -> {
            List<Object> values = Values.list(value);
            int[] set = IntStream.range(0, encoders.length)
                    .filter(i -> values.get(i) != null)
                    .toArray();
            if (set.length == 1) {
                encoders[set[0]].write(values.get(set[0]));
            } else if (set.length == 0 && union.isNullable()) {
                number(union.getIndexNamed("null"));
            } else {
                throw new RowException("A union needs a value in one field, not in " + set.length);
            }
        };
    }

    private void symbol(Schema schema, String symbol) {
        if (!schema.hasEnumSymbol(symbol)) {
            throw new RowException(RowException.quote(symbol) + " is no symbol of " + schema.getName());
        }
        number(schema.getEnumOrdinal(symbol));
    }

    private void fixed(byte[] bytes, int size, boolean isNumber) {
        if (isNumber ? bytes.length > size : bytes.length != size) {
            throw new RowException("The schema needs " + size + " bytes, not " + bytes.length);
        }
        for (int i = bytes.length; i < size; i++) {
            out.add(bytes[0] < 0 ? -1 : 0);
        }
        out.add(bytes);
    }

    private void text(Object value) {
        sized(((String) value).getBytes(StandardCharsets.UTF_8));
    }

    private void sized(byte[] bytes) {
        number(bytes.length);
        out.add(bytes);
    }

    private void number(long value) {
        out.addVarint((value << 1) ^ (value >> 63));
    }
}
