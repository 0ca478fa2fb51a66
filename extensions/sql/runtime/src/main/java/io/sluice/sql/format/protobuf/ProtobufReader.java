/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.sluice.sql.Limits;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowReader;
import io.sluice.sql.format.schema.Conversions;
import io.sluice.sql.format.schema.Matching;
import io.sluice.sql.format.schema.Steps;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.Numbers;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Reads the records of one message. The message and the columns are translated once into a tree of slots. That tree is
 * no deeper than the columns, so a message may contain itself.
 *
 * <p>Fields arrive in any order, and a message may arrive in parts. A slot therefore collects what belongs to it, and
 * makes the value at the end of its message.
 */
final class ProtobufReader implements RowReader {
    /**
     * One needed field.
     *
     * @param place of its column
     * @param member its place in the struct of a oneof, or -1 if it is the column itself
     * @param value makes the column's value from what was collected, which is null if the field is not set
     */
    private record Slot(FieldDescriptor field, int place, int member, UnaryOperator<Object> value) {}

    private final Limits limits;
    private final Steps steps;
    private final int start;
    private final boolean hasSchema;
    private final Message root;

    ProtobufReader(Descriptor message, int start, Layout layout, BitSet needed, Limits limits) {
        this.limits = limits;
        this.steps = new Steps(limits);
        this.start = start;
        this.hasSchema = layout.encoding().format().hasSchemas();
        this.root = new Message(message, layout.fields(), needed::get);
    }

    @Override
    public boolean read(byte[] data, Object[] row, int offset) {
        steps.reset();
        root.read(UnsafeByteOperations.unsafeWrap(data, start, data.length - start), row, offset);
        return true;
    }

    private final class Message {
        private final Descriptor type;
        private final List<Field> columns;

        /** By the index of the field; null for one that is skipped. */
        private final Slot[] slots;

        Message(Descriptor type, List<Field> columns, IntPredicate needed) {
            this.type = type;
            this.columns = columns;
            this.slots = new Slot[type.getFieldCount()];
            steps.take(1L + slots.length + columns.size());
            int[] places = Matching.columns(FromProtobufSchema.names(type), columns);
            for (int i = 0; i < places.length; i++) {
                if (places[i] < 0 || !needed.test(places[i])) {
                    continue;
                }
                SqlType column = columns.get(places[i]).type();
                if (i < slots.length) {
                    slots[i] = new Slot(type.getField(i), places[i], -1, field(type.getField(i), column));
                } else if (!column.is(Kind.STRUCT)) {
                    refuseMembers(type.getRealOneofs().get(i - slots.length), places[i], column);
                } else {
                    addMembers(type.getRealOneofs().get(i - slots.length), places[i], column.fields());
                }
            }
        }

        private void refuseMembers(OneofDescriptor oneof, int place, SqlType column) {
            for (FieldDescriptor field : oneof.getFields()) {
                slots[field.getIndex()] = new Slot(field, place, 0, found -> {
                    throw Conversions.mismatch("oneof", column);
                });
            }
        }

        private void addMembers(OneofDescriptor oneof, int place, List<Field> struct) {
            int[] members = Matching.columns(FromProtobufSchema.names(oneof), struct);
            for (int i = 0; i < members.length; i++) {
                FieldDescriptor field = oneof.getField(i);
                if (members[i] >= 0) {
                    slots[field.getIndex()] = new Slot(
                            field,
                            place,
                            members[i],
                            field(field, struct.get(members[i]).type()));
                }
            }
        }

        List<Object> struct(Object bytes) {
            Object[] values = new Object[columns.size()];
            read((ByteString) bytes, values, 0);
            return Arrays.asList(values);
        }

        void read(ByteString bytes, Object[] row, int offset) {
            steps.take((long) slots.length + columns.size());
            Object[] found = new Object[slots.length];
            try {
                collect(bytes.newCodedInput(), found);
            } catch (IOException damaged) {
                throw new RowException(
                        "The data is no Protobuf message " + type.getName() + ": it is cut off or damaged");
            }
            for (int i = 0; i < slots.length; i++) {
                Slot slot = slots[i];
                if (slot != null && slot.member() < 0) {
                    row[offset + slot.place()] = slot.value().apply(found[i]);
                } else if (slot != null && found[i] != null) {
                    Object[] oneof =
                            new Object[columns.get(slot.place()).type().fields().size()];
                    oneof[slot.member()] = slot.value().apply(found[i]);
                    row[offset + slot.place()] = Arrays.asList(oneof);
                }
            }
        }

        private void collect(CodedInputStream in, Object[] found) throws IOException {
            in.enableAliasing(true);
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
                if (field != null && field.getRealContainingOneof() != null) {
                    clearOthers(field, found);
                }
                if (field != null && slots[field.getIndex()] != null) {
                    found[field.getIndex()] = add(field, tag, in, found[field.getIndex()]);
                } else if (!in.skipField(tag)) {
                    throw new IOException("a group ends that has not begun");
                }
            }
        }

        private void clearOthers(FieldDescriptor chosen, Object[] found) {
            steps.take(chosen.getContainingOneof().getFieldCount());
            for (FieldDescriptor member : chosen.getContainingOneof().getFields()) {
                if (member.getIndex() != chosen.getIndex()) {
                    found[member.getIndex()] = null;
                }
            }
        }
    }

    /** Collects a list for a repeated field, the bytes of all parts for a message, and else the last value. */
    private Object add(FieldDescriptor field, int tag, CodedInputStream in, Object before) throws IOException {
        int wireType = WireFormat.getTagWireType(tag);
        boolean packed = field.isPackable() && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED;
        if (!packed && wireType != field.getLiteType().getWireType()) {
            throw new RowException("The field " + field.getName() + " is not encoded as " + field.getType());
        }
        steps.take(1);
        if (!field.isRepeated()) {
            Object value = scalar(field, in);
            return before instanceof ByteString parts ? parts.concat((ByteString) value) : value;
        }
        List<Object> elements = before == null ? new ArrayList<>() : Values.list(before);
        if (packed) {
            int outer = in.pushLimit(in.readRawVarint32());
            while (!in.isAtEnd()) {
                steps.take(1);
                elements.add(scalar(field, in));
            }
            in.popLimit(outer);
        } else {
            elements.add(scalar(field, in));
        }
        return elements;
    }

    /** Without the writer's schema, a number may be wider than its column. Protobuf would cut it off. */
    private Object scalar(FieldDescriptor field, CodedInputStream in) throws IOException {
        if (!hasSchema && field.getType() == FieldDescriptor.Type.INT32) {
            return Numbers.toInt(in.readInt64());
        } else if (!hasSchema && field.getType() == FieldDescriptor.Type.BOOL) {
            long number = in.readInt64();
            if (number != 0 && number != 1) {
                throw new RowException(number + " is no BOOLEAN");
            }
            return number == 1;
        }
        return Scalars.read(field, in);
    }

    private UnaryOperator<Object> field(FieldDescriptor field, SqlType column) {
        if (field.isRepeated()) {
            UnaryOperator<Object> all = repeated(field, column);
            return found -> all.apply(found == null ? new ArrayList<>() : found);
        }
        UnaryOperator<Object> value = value(field, column);
        boolean canBeNull = field.hasPresence() && (!field.hasDefaultValue() || field.getContainingOneof() != null);
        Object unset = canBeNull ? null : Scalars.standard(field);
        return found -> found != null ? value.apply(found) : unset == null ? null : value.apply(unset);
    }

    private UnaryOperator<Object> repeated(FieldDescriptor field, SqlType column) {
        if (column.is(Kind.ARRAY)) {
            UnaryOperator<Object> element = value(field, column.element());
            return found -> {
                Values.list(found).replaceAll(element);
                return found;
            };
        } else if (column.is(Kind.MAP) && FromProtobufSchema.hasEntries(field)) {
            Message entry = new Message(
                    field.getMessageType(),
                    List.of(Field.of("key", column.key()), Field.of("value", column.value())),
                    place -> true);
            return found -> {
                Map<Object, Object> map = new HashMap<>();
                for (Object bytes : Values.list(found)) {
                    List<Object> pair = entry.struct(bytes);
                    map.put(pair.get(0), pair.get(1));
                }
                return map;
            };
        }
        return throughOwnType(column, () -> FromProtobufSchema.of(field, limits), own -> repeated(field, own));
    }

    private UnaryOperator<Object> value(FieldDescriptor field, SqlType column) {
        if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            return Scalars.conversion(field, column);
        }
        Descriptor type = field.getMessageType();
        WellKnown known = WellKnown.of(type);
        if (column.is(Kind.STRUCT)) {
            return new Message(type, column.fields(), place -> true)::struct;
        } else if (column.is(Kind.STRING) && JsonMessage.is(type)) {
            JsonMessage json = new JsonMessage(type);
            return found -> json.read((ByteString) found);
        } else if (known == WellKnown.NONE) {
            return throughOwnType(column, () -> FromProtobufSchema.of(type, limits), own -> value(field, own));
        } else if (known == WellKnown.WRAPPER) {
            Message wrapper = new Message(type, List.of(Field.of("value", column)), place -> true);
            return found -> wrapper.struct(found).get(0);
        }
        Message parts = new Message(type, FromProtobufSchema.of(type, limits).fields(), place -> true);
        // each decimal has its own scale, whatever the field says
        UnaryOperator<Object> conversion = Conversions.reading(
                known == WellKnown.DECIMAL ? SqlType.decimal(1, 0) : FromProtobufSchema.ofValue(field, limits), column);
        return found -> conversion.apply(known.toValue(parts.struct(found), limits));
    }

    /** Only a string can hold a nested value of another kind. */
    private UnaryOperator<Object> throughOwnType(
            SqlType column, Supplier<SqlType> ownType, Function<SqlType, UnaryOperator<Object>> reader) {
        try {
            SqlType own = ownType.get();
            UnaryOperator<Object> read = reader.apply(own);
            UnaryOperator<Object> conversion = Conversions.reading(own, column);
            return found -> conversion.apply(read.apply(found));
        } catch (SqlException recursiveOrTooLarge) {
            return found -> {
                throw Conversions.mismatch("message", column);
            };
        }
    }
}
