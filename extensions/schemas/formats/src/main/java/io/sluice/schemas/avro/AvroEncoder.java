/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.avro;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.internal.Accessor;

/** Turns one JSON value into Avro. A union has no wrapper, so its branches are tried until one fits. */
final class AvroEncoder {
    private static final int RANKS = 4;

    /** Collects its path on the way up, so that values which fit need none. */
    private static final class Mismatch extends RuntimeException {
        private String path = "";

        Mismatch(String problem) {
            super(problem, null, false, false);
        }

        Mismatch at(Object step) {
            path = (step instanceof Integer ? "[" + step + "]" : "." + step) + path;
            return this;
        }
    }

    private static final class Output extends ByteArrayOutputStream {
        void truncate(int size) {
            count = size;
        }
    }

    private final SchemaLimits limits;
    private final Output bytes = new Output();
    private final Encoder out = EncoderFactory.get().directBinaryEncoder(bytes, null);
    private long steps;
    private int depth;

    /** A default has Avro's own JSON form: its bytes are Latin-1 text, and it belongs to the first branch that fits. */
    private boolean inDefault;

    private AvroEncoder(SchemaLimits limits) {
        this.limits = limits;
    }

    static byte[] encode(Schema type, JsonNode value, SchemaLimits limits) {
        AvroEncoder encoder = new AvroEncoder(limits);
        try {
            encoder.write(type, value);
            // Serializers write a payload of the type bytes without its length.
            return type.getType() == Schema.Type.BYTES ? encoder.binary(type, value) : encoder.bytes.toByteArray();
        } catch (Mismatch mismatch) {
            throw new SchemaException("$" + mismatch.path + " " + mismatch.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static byte[] encodeDefault(Schema.Field field, SchemaLimits limits) {
        AvroEncoder encoder = new AvroEncoder(limits);
        try {
            encoder.nested(field.name(), field.schema(), Accessor.defaultValue(field), true);
            return encoder.bytes.toByteArray();
        } catch (Mismatch mismatch) {
            throw new SchemaException("The default of $" + mismatch.path + " " + mismatch.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(Schema type, JsonNode value) throws IOException {
        steps += value.isTextual() ? 1 + value.textValue().length() / 1024 : 1;
        limits.requireSteps(steps);
        try {
            switch (type.getType()) {
                case NULL -> require(value.isNull(), type, value);
                case BOOLEAN ->
                    out.writeBoolean(require(value.isBoolean(), type, value).booleanValue());
                case INT -> out.writeInt(Math.toIntExact(integer(type, value)));
                case LONG -> out.writeLong(integer(type, value));
                case FLOAT -> out.writeFloat((float) floating(type, value));
                case DOUBLE -> out.writeDouble(floating(type, value));
                case STRING ->
                    out.writeString(require(value.isTextual(), type, value).textValue());
                case BYTES -> out.writeBytes(binary(type, value));
                case FIXED -> out.writeFixed(binary(type, value));
                case ENUM ->
                    out.writeEnum(type.getEnumOrdinal(
                            require(value.isTextual() && type.hasEnumSymbol(value.textValue()), type, value)
                                    .textValue()));
                case UNION -> union(type, value);
                case ARRAY -> array(type, require(value.isArray(), type, value));
                case MAP -> map(type, require(value.isObject(), type, value));
                case RECORD -> record(type, require(value.isObject(), type, value));
            }
        } catch (ArithmeticException | IllegalArgumentException | DateTimeException unfit) {
            throw mismatch(type);
        }
        limits.requireDecodedBytes(bytes.size());
    }

    private void nested(Object step, Schema type, JsonNode value, boolean isDefault) throws IOException {
        boolean wasInDefault = inDefault;
        try {
            inDefault |= isDefault;
            limits.requireDepth(++depth + (value.isContainerNode() ? 1 : 0));
            write(type, value);
        } catch (Mismatch mismatch) {
            throw mismatch.at(step);
        } finally {
            depth--;
            inDefault = wasInDefault;
        }
    }

    private void record(Schema type, JsonNode value) throws IOException {
        steps += value.size();
        value.fieldNames().forEachRemaining(name -> {
            if (type.getField(name) == null && !inDefault) {
                throw new Mismatch("is not a field of " + type.getName()).at(name);
            }
        });
        for (Schema.Field field : type.getFields()) {
            if (value.has(field.name())) {
                nested(field.name(), field.schema(), value.get(field.name()), false);
            } else if (field.hasDefaultValue()) {
                nested(field.name(), field.schema(), Accessor.defaultValue(field), true);
            } else if (field.schema().isNullable()) {
                write(field.schema(), NullNode.instance);
            } else {
                throw new Mismatch("is missing, and has no default").at(field.name());
            }
        }
    }

    private void array(Schema type, JsonNode value) throws IOException {
        out.setItemCount(value.size());
        for (int i = 0; i < value.size(); i++) {
            nested(i, type.getElementType(), value.get(i), false);
        }
        out.writeArrayEnd();
    }

    private void map(Schema type, JsonNode value) throws IOException {
        out.setItemCount(value.size());
        for (Map.Entry<String, JsonNode> entry : value.properties()) {
            out.writeString(entry.getKey());
            nested(entry.getKey(), type.getValueType(), entry.getValue(), false);
        }
        out.writeMapEnd();
    }

    private void union(Schema type, JsonNode value) throws IOException {
        int start = bytes.size();
        Mismatch deepest = null;
        List<Schema> branches = type.getTypes();
        steps += branches.size() / RANKS;
        for (int rank = 0; rank < RANKS; rank++) {
            for (int i = 0; i < branches.size(); i++) {
                if (rank(branches.get(i), value) == rank) {
                    try {
                        out.writeIndex(i);
                        write(branches.get(i), value);
                        return;
                    } catch (Mismatch mismatch) {
                        bytes.truncate(start);
                        deepest =
                                deepest == null || mismatch.path.length() > deepest.path.length() ? mismatch : deepest;
                    }
                }
            }
        }
        throw deepest == null || deepest.path.isEmpty() ? mismatch(type) : deepest;
    }

    /** Branches that keep the value as it is come first. */
    private int rank(Schema branch, JsonNode value) {
        if (value.isNull() != (branch.getType() == Schema.Type.NULL)) {
            return RANKS;
        } else if (inDefault) {
            return value.isContainerNode() || branch.isValidDefault(value) ? 0 : RANKS;
        }
        return switch (branch.getType()) {
            case INT, LONG -> value.isTextual() == (TimeType.of(branch) != null) ? 1 : 3;
            case RECORD -> value.size() == branch.getFields().size() ? 0 : 2;
            case MAP -> 1;
            case BYTES, FIXED -> value.isNumber() ? 1 : 2;
            case DOUBLE -> 2;
            case FLOAT -> 3;
            default -> 0;
        };
    }

    private static long integer(Schema type, JsonNode value) {
        TimeType time = TimeType.of(type);
        return time != null && value.isTextual()
                ? time.parse(value.textValue())
                : number(type, value).longValueExact();
    }

    /** JavaScript can send all digits only in a string. */
    private static BigDecimal number(Schema type, JsonNode value) {
        return value.isTextual()
                        && type.getType() != Schema.Type.INT
                        && value.textValue().length() <= Decimals.DIGITS_MAX
                ? new BigDecimal(value.textValue())
                : require(value.isNumber(), type, value).decimalValue();
    }

    private static double floating(Schema type, JsonNode value) {
        if (value.isDouble()
                || value.isFloat()
                || (value.isTextual() && value.textValue().matches("NaN|-?Infinity"))) {
            return value.isTextual() ? Double.parseDouble(value.textValue()) : value.doubleValue();
        }
        double number = type.getType() == Schema.Type.FLOAT ? value.floatValue() : value.doubleValue();
        require(value.isNumber() && Double.isFinite(number), type, value);
        return number;
    }

    private byte[] binary(Schema type, JsonNode value) throws IOException {
        boolean isFixed = type.getType() == Schema.Type.FIXED;
        byte[] binary;
        if (!inDefault && type.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            binary = Decimals.write(number(type, value), decimal, isFixed ? type.getFixedSize() : 0);
        } else if (value.isTextual()) {
            binary = inDefault
                    ? value.textValue().getBytes(ISO_8859_1)
                    : Base64.getDecoder().decode(value.textValue());
        } else {
            binary = require(value.isBinary(), type, value).binaryValue();
        }
        require(!isFixed || binary.length == type.getFixedSize(), type, value);
        return binary;
    }

    private static JsonNode require(boolean fits, Schema type, JsonNode value) {
        if (!fits) {
            throw mismatch(type);
        }
        return value;
    }

    private static Mismatch mismatch(Schema type) {
        return new Mismatch("must be " + describe(type));
    }

    private static String describe(Schema type) {
        TimeType time = TimeType.of(type);
        if (time != null) {
            return "a " + type.getLogicalType().getName() + " such as " + time.format(0);
        } else if (type.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            return "a number of at most " + decimal.getPrecision() + " digits, " + decimal.getScale()
                    + " of them after the point";
        }
        return switch (type.getType()) {
            case UNION ->
                type.getTypes().stream().map(AvroEncoder::describe).distinct().collect(Collectors.joining(" or "));
            case ENUM -> "a symbol of the enum " + type.getName();
            case BYTES -> "base64";
            case FIXED -> type.getFixedSize() + " bytes in base64";
            case RECORD, MAP -> "an object";
            case INT, ARRAY -> "an " + type.getName();
            case NULL -> "null";
            default -> "a " + type.getName();
        };
    }
}
