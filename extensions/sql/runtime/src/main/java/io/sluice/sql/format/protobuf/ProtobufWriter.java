/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.WireFormat;
import io.sluice.schemas.protobuf.FieldMeta;
import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.ByteBuilder;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowWriter;
import io.sluice.sql.format.schema.Conversions;
import io.sluice.sql.format.schema.Matching;
import io.sluice.sql.type.Casts;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Writes rows as one message. The bytes are those of Protobuf's own libraries, because equal keys must be equal bytes:
 * fields are in the order of their numbers, and a zero is left out unless the field can be unset.
 */
final class ProtobufWriter implements RowWriter {
    /** The value is not null. */
    @FunctionalInterface
    private interface Encoder {
        void write(Object value, ByteBuilder out);
    }

    /** @param member the place of the value in the struct of a oneof, or -1 if it is the column itself */
    private record Slot(FieldDescriptor field, int place, int member, Encoder encoder) {
        Object valueIn(List<Object> values) {
            Object value = values.get(place);
            return member < 0 || value == null ? value : Values.list(value).get(member);
        }
    }

    private final byte[] prefix;
    private final Limits limits;
    private final ByteBuilder record;
    private final int columns;

    private final boolean refusesNull;

    private final Encoder root;

    /**
     * @param refusesNull whether a null is an error in a field that would read as 0
     * @throws SqlException if the message cannot hold the columns
     */
    ProtobufWriter(Descriptor message, byte[] prefix, Layout layout, boolean refusesNull, Limits limits) {
        this.prefix = prefix;
        this.limits = limits;
        this.record = new ByteBuilder(limits);
        this.columns = layout.fields().size();
        this.refusesNull = refusesNull;
        this.root = message(layout.fields(), message);
    }

    @Override
    public byte[] write(Object[] row, int offset) {
        record.clear();
        record.add(prefix);
        root.write(Arrays.asList(row).subList(offset, offset + columns), record);
        return record.toArray();
    }

    private Encoder message(List<Field> struct, Descriptor type) {
        Slot[] slots = slots(struct, type).stream()
                .sorted(Comparator.comparingInt(slot -> slot.field().getNumber()))
                .toArray(Slot[]::new);
        int oneofs = type.getRealOneofs().size();
        return (value, out) -> {
            BitSet chosen = oneofs == 0 ? null : new BitSet();
            for (Slot slot : slots) {
                Object field = slot.valueIn(Values.list(value));
                if (field != null) {
                    choose(slot.field().getRealContainingOneof(), chosen);
                    slot.encoder().write(field, out);
                } else if (slot.field().isRequired() || (refusesNull && readsAsZero(slot.field()))) {
                    throw new RowException(
                            "The schema does not allow null in " + slot.field().getName());
                }
            }
        };
    }

    private static boolean readsAsZero(FieldDescriptor field) {
        return !field.hasPresence() && !field.isRepeated();
    }

    private static void choose(OneofDescriptor oneof, BitSet chosen) {
        if (oneof != null) {
            if (chosen.get(oneof.getIndex())) {
                throw new RowException("Only one field of " + oneof.getName() + " may have a value");
            }
            chosen.set(oneof.getIndex());
        }
    }

    private List<Slot> slots(List<Field> struct, Descriptor type) {
        int[] places = Matching.allColumns(FromProtobufSchema.names(type), struct);
        List<Slot> slots = new ArrayList<>();
        for (FieldDescriptor field : type.getFields()) {
            int place = places[field.getIndex()];
            if (place >= 0) {
                slots.add(new Slot(field, place, -1, field(struct.get(place).type(), field)));
            } else if (field.isRequired()) {
                throw new SqlException(
                        "Its field " + Name.quoted(field.getName()).sql() + " is required, so it needs a column");
            }
        }
        for (OneofDescriptor oneof : type.getRealOneofs()) {
            int place = places[type.getFieldCount() + oneof.getIndex()];
            if (place < 0) {
                continue;
            }
            SqlType column = struct.get(place).type();
            if (!column.is(Kind.STRUCT)) {
                throw Conversions.misfit(column, "the oneof " + oneof.getName());
            }
            int[] members = Matching.allColumns(FromProtobufSchema.names(oneof), column.fields());
            for (int i = 0; i < members.length; i++) {
                if (members[i] >= 0) {
                    SqlType member = column.fields().get(members[i]).type();
                    slots.add(new Slot(oneof.getField(i), place, members[i], field(member, oneof.getField(i))));
                }
            }
        }
        return slots;
    }

    private Encoder field(SqlType column, FieldDescriptor field) {
        try {
            return field.isRepeated() ? repeated(column, field) : single(column, field);
        } catch (SqlException misfit) {
            throw Conversions.in(field.getName(), misfit);
        }
    }

    private Encoder single(SqlType column, FieldDescriptor field) {
        Encoder encoder = tagged(field.getLiteType().getWireType(), field, value(column, field));
        if (field.hasPresence() || field.getContainingType().getOptions().getMapEntry()) {
            return encoder;
        }
        UnaryOperator<Object> conversion = Conversions.writing(column, FromProtobufSchema.scalar(field));
        Object zero = Scalars.standard(field);
        return (value, out) -> {
            if (!zero.equals(conversion.apply(value))) {
                encoder.write(value, out);
            }
        };
    }

    private Encoder repeated(SqlType column, FieldDescriptor field) {
        int wireType = field.getLiteType().getWireType();
        if (column.is(Kind.MAP) && FromProtobufSchema.hasEntries(field)) {
            return map(column, field);
        } else if (!column.is(Kind.ARRAY)) {
            throw Conversions.misfit(column, "a repeated field");
        }
        Encoder present = value(column.element(), field);
        Encoder element = (value, out) -> {
            if (value == null) {
                throw new RowException("The repeated field " + field.getName() + " cannot hold null");
            }
            present.write(value, out);
        };
        if (!field.isPacked()) {
            return each(tagged(wireType, field, element));
        }
        Encoder packed = tagged(WireFormat.WIRETYPE_LENGTH_DELIMITED, field, sized(each(element)));
        return (value, out) -> {
            if (!Values.list(value).isEmpty()) {
                packed.write(value, out);
            }
        };
    }

    /** The keys of SQL's maps are text, also where the schema has numbers. */
    private Encoder map(SqlType column, FieldDescriptor field) {
        Descriptor type = field.getMessageType();
        SqlType key = FromProtobufSchema.ofValue(type.getField(0), limits);
        UnaryOperator<Object> keys = Casts.between(column.key(), key);
        Encoder entry = tagged(
                WireFormat.WIRETYPE_LENGTH_DELIMITED,
                field,
                sized(message(List.of(Field.of("key", key), Field.of("value", column.value())), type)));
        return (value, out) -> Values.map(value).forEach((k, v) -> entry.write(Arrays.asList(keys.apply(k), v), out));
    }

    private Encoder value(SqlType column, FieldDescriptor field) {
        if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            UnaryOperator<Object> conversion = Conversions.writing(column, FromProtobufSchema.scalar(field));
            return (value, out) -> Scalars.write(field, conversion.apply(value), out);
        }
        Descriptor type = field.getMessageType();
        WellKnown known = WellKnown.of(type);
        if (field.getType() == FieldDescriptor.Type.GROUP) {
            throw Conversions.misfit(column, "a group");
        } else if (column.is(Kind.STRUCT)) {
            return sized(message(column.fields(), type));
        } else if (column.is(Kind.STRING) && JsonMessage.is(type)) {
            JsonMessage json = new JsonMessage(type);
            return (value, out) -> Scalars.sized(json.write((String) value), out);
        } else if (known == WellKnown.NONE) {
            throw Conversions.misfit(column, "the message " + type.getName());
        }
        boolean anyScale = known == WellKnown.DECIMAL
                && column.is(Kind.DECIMAL)
                && !FieldMeta.parameters(field).containsKey("scale");
        UnaryOperator<Object> conversion =
                Conversions.writing(column, anyScale ? column : FromProtobufSchema.ofValue(field, limits));
        Encoder parts = sized(message(FromProtobufSchema.of(type, limits).fields(), type));
        return (value, out) -> parts.write(known.toFields(conversion.apply(value)), out);
    }

    private static Encoder each(Encoder element) {
        return (value, out) -> {
            for (Object item : Values.list(value)) {
                element.write(item, out);
            }
        };
    }

    private static Encoder tagged(int wireType, FieldDescriptor field, Encoder encoder) {
        long tag = (long) field.getNumber() << 3 | wireType;
        return (value, out) -> {
            out.addVarint(tag);
            encoder.write(value, out);
        };
    }

    private static Encoder sized(Encoder encoder) {
        return (value, out) -> {
            int start = out.size();
            encoder.write(value, out);
            out.insertLength(start);
        };
    }
}
