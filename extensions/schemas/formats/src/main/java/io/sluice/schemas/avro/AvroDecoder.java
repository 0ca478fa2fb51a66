/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.avro;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/** Turns Avro into JSON. The schema is translated once into a tree of steps, so a record needs no lookups. Thread-safe. */
final class AvroDecoder {
    /** What a value and its comma are assumed to take, apart from text: as much as {@code null,}. */
    private static final int VALUE_BYTES = 5;

    @FunctionalInterface
    private interface Step {
        void copy(AvroInput in, JsonGenerator out) throws IOException;
    }

    private record Member(SerializedString name, Step value) {}

    private final Map<String, Step> named = new ConcurrentHashMap<>();
    private final Step root;

    /** Serializers write a payload of the type {@code bytes} without its length. */
    AvroDecoder(Schema schema) {
        this.root = schema.getType() == Schema.Type.BYTES ? binary(schema, AvroInput::remaining) : step(schema);
    }

    void decode(AvroInput in, JsonGenerator out) throws IOException {
        root.copy(in, out);
        if (in.remaining() > 0) {
            throw in.damaged("more bytes follow the value");
        }
    }

    private Step step(Schema type) {
        TimeType time = TimeType.of(type);
        return switch (type.getType()) {
            case NULL -> (in, out) -> out.writeNull();
            case BOOLEAN -> (in, out) -> out.writeBoolean(in.readBoolean());
            case INT -> time == null ? (in, out) -> out.writeNumber(in.readInt()) : time(time, AvroInput::readInt);
            case LONG -> time == null ? (in, out) -> out.writeNumber(in.readLong()) : time(time, AvroInput::readLong);
            case FLOAT -> (in, out) -> out.writeNumber(Float.intBitsToFloat((int) in.readLittleEndian(Float.BYTES)));
            case DOUBLE -> (in, out) -> out.writeNumber(Double.longBitsToDouble(in.readLittleEndian(Double.BYTES)));
            case STRING -> AvroInput::copyString;
            case BYTES -> binary(type, AvroInput::readInt);
            case FIXED -> binary(type, in -> type.getFixedSize());
            case ENUM -> named.computeIfAbsent(type.getFullName(), name -> symbol(type));
            case UNION -> union(type.getTypes().stream().map(this::step).toArray(Step[]::new));
            case ARRAY -> array(step(type.getElementType()));
            case MAP -> map(step(type.getValueType()));
            case RECORD -> named.computeIfAbsent(type.getFullName(), name -> new RecordStep(type));
        };
    }

    private static Step symbol(Schema type) {
        SerializedString[] symbols =
                type.getEnumSymbols().stream().map(SerializedString::new).toArray(SerializedString[]::new);
        return (in, out) -> {
            SerializedString symbol = symbols[in.readIndex(symbols.length)];
            in.count(symbol.charLength());
            out.writeString(symbol);
        };
    }

    private static Step time(TimeType time, ToLongFunction<AvroInput> reader) {
        return (in, out) -> {
            long number = reader.applyAsLong(in);
            if (time.canFormat(number)) {
                String text = time.format(number);
                in.count(text.length());
                out.writeString(text);
            } else {
                out.writeNumber(number);
            }
        };
    }

    private static Step binary(Schema type, ToIntFunction<AvroInput> length) {
        if (type.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            return (in, out) -> out.writeNumber(Decimals.read(in.readBytes(length.applyAsInt(in)), decimal));
        }
        return (in, out) -> out.writeBinary(in.readBytes(length.applyAsInt(in)));
    }

    private static Step union(Step[] branches) {
        return (in, out) -> branches[in.readIndex(branches.length)].copy(in, out);
    }

    private static Step array(Step item) {
        return (in, out) -> {
            out.writeStartArray();
            blocks(item, in, out);
            out.writeEndArray();
        };
    }

    private static Step map(Step value) {
        Step entry = (in, out) -> {
            out.writeFieldName(in.readString());
            value.copy(in, out);
        };
        return (in, out) -> {
            out.writeStartObject();
            blocks(entry, in, out);
            out.writeEndObject();
        };
    }

    private static void blocks(Step item, AvroInput in, JsonGenerator out) throws IOException {
        in.enter();
        for (long items = in.readBlock(VALUE_BYTES); items > 0; items = in.readBlock(VALUE_BYTES)) {
            for (long i = 0; i < items; i++) {
                item.copy(in, out);
            }
        }
        in.leave();
    }

    /** Translates its fields on first use, because a record may contain itself. */
    private final class RecordStep implements Step {
        private final Schema type;
        private final long size;
        private volatile Member[] members;

        RecordStep(Schema type) {
            this.type = type;
            this.size = type.getFields().stream()
                    .mapToLong(field -> field.name().length() + 3L + VALUE_BYTES)
                    .sum();
        }

        @Override
        public void copy(AvroInput in, JsonGenerator out) throws IOException {
            if (members == null) {
                members = type.getFields().stream()
                        .map(field -> new Member(new SerializedString(field.name()), step(field.schema())))
                        .toArray(Member[]::new);
            }
            in.enter();
            in.count(size);
            out.writeStartObject();
            for (Member member : members) {
                out.writeFieldName(member.name());
                member.value().copy(in, out);
            }
            out.writeEndObject();
            in.leave();
        }
    }
}
