/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.avro;

import io.sluice.schemas.SchemaLimits;
import io.sluice.schemas.avro.AvroInput;
import io.sluice.sql.Limits;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowReader;
import io.sluice.sql.format.TopicText;
import io.sluice.sql.format.schema.Conversions;
import io.sluice.sql.format.schema.Matching;
import io.sluice.sql.format.schema.Steps;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/**
 * Reads the records of one schema. The schema and the columns are translated once into a tree of decoders. That tree
 * is no deeper than the columns, so a schema may contain itself.
 */
final class AvroReader implements RowReader {
    @FunctionalInterface
    private interface Decoder {
        Object read(AvroInput in);
    }

    /** Puts the fields of a record into their places. Returns false for null. */
    @FunctionalInterface
    private interface Fields {
        boolean read(AvroInput in, Object[] row, int offset);
    }

    private final Limits limits;
    private final Steps steps;
    private final int start;
    private final Fields root;

    AvroReader(Schema schema, int start, Layout layout, BitSet needed, Limits limits) {
        this.limits = limits;
        this.steps = new Steps(limits);
        this.start = start;
        this.root = layout.encoding().bare()
                ? bare(schema, layout.fields().get(0).type())
                : fields(schema, layout.fields(), needed::get);
    }

    @Override
    public boolean read(byte[] data, Object[] row, int offset) {
        steps.reset();
        return root.read(new AvroInput(data, start, SchemaLimits.DEFAULTS), row, offset);
    }

    /** Serializers write a payload of the type {@code bytes} without its length. */
    private Fields bare(Schema schema, SqlType type) {
        Decoder value = schema.getType() == Schema.Type.BYTES
                ? binary(schema, type, in -> in.readBytes(in.remaining()))
                : decoder(schema, type);
        return (in, row, offset) -> {
            row[offset] = value.read(in);
            return row[offset] != null;
        };
    }

    private Fields fields(Schema schema, List<Field> columns, IntPredicate needed) {
        if (schema.isUnion()) {
            return union(schema, columns, needed);
        } else if (schema.getType() == Schema.Type.NULL) {
            return (in, row, offset) -> false;
        } else if (schema.getType() != Schema.Type.RECORD) {
            return (in, row, offset) -> {
                throw new RowException("A value of the type " + schema.getName() + " has no fields");
            };
        }
        int[] places = Matching.columns(FromAvroSchema.fieldNames(schema), columns);
        steps.take(places.length + columns.size());
        Schema[] schemas = schema.getFields().stream().map(Schema.Field::schema).toArray(Schema[]::new);
        Decoder[] decoders = new Decoder[places.length];
        for (int i = 0; i < places.length; i++) {
            if (places[i] >= 0 && needed.test(places[i])) {
                decoders[i] = decoder(schemas[i], columns.get(places[i]).type());
            }
        }
        return (in, row, offset) -> {
            steps.take(places.length);
            for (int i = 0; i < places.length; i++) {
                if (decoders[i] == null) {
                    skip(schemas[i], in);
                } else {
                    row[offset + places[i]] = decoders[i].read(in);
                }
            }
            return true;
        };
    }

    /** The columns name the branches of a real choice. If they name none, they are the fields of each branch. */
    private Fields union(Schema schema, List<Field> columns, IntPredicate needed) {
        List<Schema> types = schema.getTypes();
        steps.take(types.size() + columns.size());
        int[] places = Matching.columns(types.stream().map(Schema::getName).toList(), columns);
        boolean byBranch = FromAvroSchema.branches(schema).size() > 1
                && Arrays.stream(places).anyMatch(place -> place >= 0);
        Fields[] branches = new Fields[types.size()];
        for (int i = 0; i < branches.length; i++) {
            branches[i] = byBranch && types.get(i).getType() != Schema.Type.NULL
                    ? branch(types.get(i), columns, places[i])
                    : fields(types.get(i), columns, needed);
        }
        return (in, row, offset) -> branches[in.readIndex(branches.length)].read(in, row, offset);
    }

    private Fields branch(Schema schema, List<Field> columns, int place) {
        Decoder value = place < 0 ? null : decoder(schema, columns.get(place).type());
        return (in, row, offset) -> {
            if (value == null) {
                skip(schema, in);
            } else {
                row[offset + place] = value.read(in);
            }
            return true;
        };
    }

    private Decoder decoder(Schema schema, SqlType type) {
        steps.take(1);
        if (type.is(Kind.STRUCT)) {
            return struct(
                    fields(schema, type.fields(), place -> true), type.fields().size());
        }
        return switch (schema.getType()) {
            case NULL -> in -> null;
            case BOOLEAN -> convert(AvroInput::readBoolean, SqlType.BOOLEAN, type);
            case INT -> type.kind().isTime() ? time(schema, type) : convert(AvroInput::readInt, SqlType.INTEGER, type);
            case LONG -> type.kind().isTime() ? time(schema, type) : convert(AvroInput::readLong, SqlType.BIGINT, type);
            case FLOAT -> singlePrecision(type);
            case DOUBLE -> doublePrecision(type);
            case STRING -> convert(AvroInput::readString, SqlType.STRING, type);
            case ENUM -> {
                List<String> symbols = schema.getEnumSymbols();
                yield convert(in -> symbols.get(in.readIndex(symbols.size())), SqlType.STRING, type);
            }
            case BYTES -> binary(schema, type, in -> in.readBytes(in.readInt()));
            case FIXED -> binary(schema, type, in -> in.readBytes(schema.getFixedSize()));
            case UNION -> {
                Decoder[] branches = new Decoder[schema.getTypes().size()];
                Arrays.setAll(branches, i -> decoder(schema.getTypes().get(i), type));
                yield in -> branches[in.readIndex(branches.length)].read(in);
            }
            case ARRAY, MAP, RECORD -> nested(schema, type);
        };
    }

    private Decoder struct(Fields fields, int size) {
        return in -> {
            steps.take(size);
            Object[] values = new Object[size];
            return fields.read(in, values, 0) ? Arrays.asList(values) : null;
        };
    }

    private static Decoder time(Schema schema, SqlType type) {
        AvroTime time = AvroTime.of(schema, type);
        return convert(
                in -> TopicText.time(Math.floorDiv(in.readLong(), time.factor()), time.type()), time.type(), type);
    }

    private Decoder doublePrecision(SqlType type) {
        UnaryOperator<Object> conversion = Conversions.reading(SqlType.DOUBLE, type);
        return in -> conversion.apply(Double.longBitsToDouble(in.readLittleEndian(8)));
    }

    private Decoder singlePrecision(SqlType type) {
        UnaryOperator<Object> conversion = Conversions.readingFloat(type);
        return in -> conversion.apply((double) Float.intBitsToFloat((int) in.readLittleEndian(4)));
    }

    private Decoder binary(Schema schema, SqlType type, Function<AvroInput, byte[]> bytes) {
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal && !type.is(Kind.BYTES)) {
            return convert(
                    in -> Conversions.decimal(bytes.apply(in), decimal.getScale(), limits),
                    SqlType.decimal(decimal.getPrecision(), decimal.getScale()),
                    type);
        }
        return convert(in -> ByteBuffer.wrap(bytes.apply(in)), SqlType.BYTES, type);
    }

    private static Decoder convert(Decoder decoder, SqlType from, SqlType to) {
        if (from.equals(to) && !to.is(Kind.DECIMAL)) {
            return decoder;
        }
        UnaryOperator<Object> conversion = Conversions.reading(from, to);
        return in -> conversion.apply(decoder.read(in));
    }

    private Decoder nested(Schema schema, SqlType type) {
        boolean isArray = schema.getType() == Schema.Type.ARRAY;
        if (isArray && type.is(Kind.ARRAY)) {
            return array(decoder(schema.getElementType(), type.element()));
        } else if (isArray && type.is(Kind.MAP) && FromAvroSchema.isEntry(schema.getElementType())) {
            List<Schema.Field> entry = schema.getElementType().getFields();
            return map(
                    decoder(entry.get(0).schema(), type.key()),
                    decoder(entry.get(1).schema(), type.value()));
        } else if (schema.getType() == Schema.Type.MAP && type.is(Kind.MAP)) {
            return map(AvroInput::readString, decoder(schema.getValueType(), type.value()));
        }
        Optional<SqlType> own = type.is(Kind.STRING) ? ownType(schema) : Optional.empty();
        return own.map(found -> convert(decoder(schema, found), found, type)).orElse(in -> {
            throw Conversions.mismatch(schema.getName(), type);
        });
    }

    private Optional<SqlType> ownType(Schema schema) {
        try {
            return Optional.of(FromAvroSchema.of(schema, limits));
        } catch (SqlException recursiveOrTooLarge) {
            steps.take(limits.get(Limits.Limit.COLUMNS));
            return Optional.empty();
        }
    }

    private Decoder array(Decoder element) {
        return in -> {
            List<Object> elements = new ArrayList<>();
            for (long left = block(in); left > 0; left = left == 1 ? block(in) : left - 1) {
                elements.add(element.read(in));
            }
            return elements;
        };
    }

    private Decoder map(Decoder key, Decoder value) {
        return in -> {
            Map<Object, Object> entries = new HashMap<>();
            for (long left = block(in); left > 0; left = left == 1 ? block(in) : left - 1) {
                entries.put(key.read(in), value.read(in));
            }
            return entries;
        };
    }

    private long block(AvroInput in) {
        long items = in.readBlock(0);
        steps.take(items);
        return items;
    }

    private void skip(Schema schema, AvroInput in) {
        switch (schema.getType()) {
            case NULL -> {}
            case BOOLEAN -> in.skip(1);
            case INT, LONG, ENUM -> in.readLong();
            case FLOAT -> in.skip(Float.BYTES);
            case DOUBLE -> in.skip(Double.BYTES);
            case STRING, BYTES -> in.skip(in.readInt());
            case FIXED -> in.skip(schema.getFixedSize());
            case UNION ->
                skip(schema.getTypes().get(in.readIndex(schema.getTypes().size())), in);
            case ARRAY, MAP, RECORD -> skipNested(schema, in);
        }
    }

    private void skipNested(Schema schema, AvroInput in) {
        in.enter();
        if (schema.getType() == Schema.Type.RECORD) {
            steps.take(schema.getFields().size());
            for (Schema.Field field : schema.getFields()) {
                skip(field.schema(), in);
            }
        } else {
            boolean isMap = schema.getType() == Schema.Type.MAP;
            for (long left = block(in); left > 0; left = left == 1 ? block(in) : left - 1) {
                in.skip(isMap ? in.readInt() : 0);
                skip(isMap ? schema.getValueType() : schema.getElementType(), in);
            }
        }
        in.leave();
    }
}
