/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.DynamicMessage;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaLimits;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns one JSON value into a message. */
final class ProtobufEncoder {
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");
    private static final String TYPE = "@type";
    private static final Pattern MASK_PATH = Pattern.compile("[^,\\s]+");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][+-]?\\d+)?");
    private static final Pattern CAPITAL = Pattern.compile("[A-Z]");

    private final FileDescriptor file;
    private final SchemaLimits limits;
    private final ValuePath path;
    private final Map<Descriptor, Map<String, FieldDescriptor>> members = new HashMap<>();
    private MessageTypes types;
    private long steps;

    ProtobufEncoder(FileDescriptor file, SchemaLimits limits) {
        this.file = file;
        this.limits = limits;
        this.path = new ValuePath(limits);
    }

    DynamicMessage message(Descriptor type, JsonNode json) {
        path.count(type.getFieldCount());
        DynamicMessage.Builder out = DynamicMessage.newBuilder(type);
        WellKnownType known = WellKnownType.of(type);
        if (known == WellKnownType.WRAPPER) {
            field(type.getField(0), json, out);
        } else if (known == WellKnownType.VALUE) {
            field(type.findFieldByName(kind(json)), json, out);
        } else if (known == WellKnownType.ANY && json.has(TYPE)) {
            any(type, json, out);
        } else if (known == WellKnownType.FIELD_MASK && json.isTextual()) {
            mask(type.getField(0), json.textValue(), out);
        } else if (json.isObject()) {
            object(type, json, out);
        } else {
            List<Object> fields = known.toFields(json.asText());
            require(!fields.isEmpty(), known.form());
            for (int i = 0; i < fields.size(); i++) {
                out.setField(type.getField(i), fields.get(i));
            }
        }
        return out.buildPartial();
    }

    private void any(Descriptor type, JsonNode json, DynamicMessage.Builder out) {
        String url = json.get(TYPE).asText();
        types = types == null ? new MessageTypes(file) : types;
        path.enter();
        path.at(TYPE);
        require(url.contains("/"), "a URL like type.googleapis.com/shop.Order");
        Descriptor packed = types.find(url)
                .orElseThrow(() -> path.problem(
                        "must name a message of the schema or its imports. Give any other as type_url and value"));
        path.leave();
        ObjectNode content = Json.MAPPER.createObjectNode().setAll((ObjectNode) json);
        content.remove(TYPE);
        out.setField(type.getField(0), url);
        out.setField(type.getField(1), packed(packed, content).toByteString());
    }

    /** A type with a standard form of its own stands in the member "value". */
    private DynamicMessage packed(Descriptor type, JsonNode content) {
        if (WellKnownType.of(type) == WellKnownType.NONE
                || !type.getFile().getPackage().equals("google.protobuf")) {
            return message(type, content);
        }
        require(content.size() == 1 && content.has("value"), "an object of @type and value");
        path.enter();
        path.at("value");
        DynamicMessage message = message(type, content.get("value"));
        path.leave();
        return message;
    }

    /** The paths are in camel case in JSON, and in snake case in a message. */
    private void mask(FieldDescriptor paths, String text, DynamicMessage.Builder out) {
        for (Matcher each = MASK_PATH.matcher(text); each.find(); ) {
            limits.requireSteps(++steps);
            out.addRepeatedField(
                    paths, CAPITAL.matcher(each.group()).replaceAll("_$0").toLowerCase(Locale.ROOT));
        }
    }

    private static String kind(JsonNode json) {
        return switch (json.getNodeType()) {
            case NULL -> "null_value";
            case NUMBER -> "number_value";
            case BOOLEAN -> "bool_value";
            case OBJECT -> "struct_value";
            case ARRAY -> "list_value";
            default -> "string_value";
        };
    }

    private void object(Descriptor type, JsonNode json, DynamicMessage.Builder out) {
        path.enter();
        Map<String, FieldDescriptor> fields = members.computeIfAbsent(type, ProtobufEncoder::byName);
        Map<GenericDescriptor, String> given = new HashMap<>();
        json.forEachEntry((name, value) -> {
            path.at(name);
            FieldDescriptor field = fields.get(name);
            if (field == null) {
                throw path.problem("is not a field of " + type.getFullName());
            } else if (!value.isNull() || holdsNull(field)) {
                String other = given.put(field.getContainingOneof() == null ? field : field.getContainingOneof(), name);
                if (other != null) {
                    throw path.problem("cannot be set together with " + other);
                }
                field(field, value, out);
            }
        });
        for (FieldDescriptor field : type.getFields()) {
            if (field.isRequired() && !out.hasField(field)) {
                path.at(field.getName());
                throw path.problem("is required");
            }
        }
        path.leave();
    }

    private static Map<String, FieldDescriptor> byName(Descriptor type) {
        Map<String, FieldDescriptor> fields = new HashMap<>();
        for (FieldDescriptor field : type.getFields()) {
            fields.put(field.getName(), field);
            fields.putIfAbsent(field.getJsonName(), field);
        }
        return fields;
    }

    private static boolean holdsNull(FieldDescriptor field) {
        return !field.isRepeated()
                && (field.getJavaType() == JavaType.MESSAGE
                        ? WellKnownType.of(field.getMessageType()) == WellKnownType.VALUE
                        : WellKnownType.isNull(field));
    }

    private void field(FieldDescriptor field, JsonNode json, DynamicMessage.Builder out) {
        if (field.isMapField()) {
            require(json.isObject(), "an object");
            path.enter();
            json.forEachEntry((key, value) -> out.addRepeatedField(field, entry(field.getMessageType(), key, value)));
            path.leave();
        } else if (field.isRepeated()) {
            require(json.isArray(), "an array");
            path.enter();
            for (int i = 0; i < json.size(); i++) {
                path.at(i);
                out.addRepeatedField(field, value(field, json.get(i)));
            }
            path.leave();
        } else {
            out.setField(field, value(field, json));
        }
    }

    private DynamicMessage entry(Descriptor type, String key, JsonNode value) {
        path.at(key);
        DynamicMessage.Builder entry = DynamicMessage.newBuilder(type);
        boolean flag =
                type.getField(0).getJavaType() == JavaType.BOOLEAN && (key.equals("true") || key.equals("false"));
        field(type.getField(0), flag ? BooleanNode.valueOf(key.equals("true")) : TextNode.valueOf(key), entry);
        field(type.getField(1), value, entry);
        return entry.buildPartial();
    }

    private Object value(FieldDescriptor field, JsonNode json) {
        limits.requireSteps(++steps);
        return switch (field.getType()) {
            case INT32, SINT32, SFIXED32 -> integer(json, Integer.SIZE, true).intValue();
            case UINT32, FIXED32 -> integer(json, Integer.SIZE, false).intValue();
            case INT64, SINT64, SFIXED64 -> integer(json, Long.SIZE, true).longValue();
            case UINT64, FIXED64 -> integer(json, Long.SIZE, false).longValue();
            case FLOAT -> Float.valueOf(floating(json, number -> Float.isFinite(number.floatValue())));
            case DOUBLE -> Double.valueOf(floating(json, number -> Double.isFinite(number.doubleValue())));
            case BOOL -> {
                require(json.isBoolean(), "true or false");
                yield json.booleanValue();
            }
            case STRING -> {
                require(json.isTextual(), "a string");
                yield json.textValue();
            }
            case BYTES -> bytes(json);
            case ENUM ->
                json.isNull() && WellKnownType.isNull(field)
                        ? field.getEnumType().getValue(0)
                        : constant(field.getEnumType(), json);
            case MESSAGE, GROUP -> message(field.getMessageType(), json);
        };
    }

    private BigInteger integer(JsonNode json, int bits, boolean signed) {
        BigInteger number;
        try {
            number = json.isIntegralNumber()
                    ? json.bigIntegerValue()
                    : WellKnownType.decimal(json.asText()).toBigIntegerExact();
        } catch (NumberFormatException | ArithmeticException e) {
            throw path.problem("must be an integer");
        }
        if (signed ? number.bitLength() >= bits : (number.signum() < 0 || number.bitLength() > bits)) {
            throw path.problem("must be " + (signed ? "a signed" : "an unsigned") + " integer of " + bits + " bits");
        }
        return number;
    }

    private String floating(JsonNode json, Predicate<Number> inRange) {
        boolean isNumber = json.isNumber() || NUMBER.matcher(json.asText()).matches();
        boolean fits = (isNumber && inRange.test(json.asDouble())) || NOT_FINITE.contains(json.asText());
        require(fits, "a number in the range of its type");
        return json.asText();
    }

    private ByteString bytes(JsonNode json) {
        require(json.isTextual() || json.isBinary(), "bytes in base64");
        try {
            return ByteString.copyFrom(
                    json.isBinary()
                            ? json.binaryValue()
                            : Base64.getDecoder()
                                    .decode(json.textValue().replace('-', '+').replace('_', '/')));
        } catch (IOException | IllegalArgumentException e) {
            throw path.problem("must be bytes in base64");
        }
    }

    private EnumValueDescriptor constant(EnumDescriptor type, JsonNode json) {
        EnumValueDescriptor constant = json.isNumber()
                ? type.findValueByNumberCreatingIfUnknown(
                        integer(json, Integer.SIZE, true).intValue())
                : type.findValueByName(json.asText());
        if (constant == null) {
            throw path.problem("must be one of " + type.getValues());
        }
        return constant;
    }

    private void require(boolean fits, String form) {
        if (!fits) {
            throw path.problem("must be " + form);
        }
    }
}
