/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.squareup.wire.schema.internal.parser.OptionElement;
import io.sluice.schemas.SchemaException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes options and values in Protobuf's text format, the same way whether Wire parsed them or a descriptor has them. */
final class OptionText {
    private static final Pattern NAME_PART = Pattern.compile("\\(([^)]*)\\)|[^.]+");

    private OptionText() {}

    /** Adds the options as uninterpreted ones. The aggregate value of each has its text, also for a scalar. */
    static void read(List<OptionElement> options, Message.Builder declaration) {
        for (OptionElement option : options) {
            UninterpretedOption.Builder out = UninterpretedOption.newBuilder();
            OptionElement last = option;
            addName(last, out);
            while (last.getValue() instanceof OptionElement inner) {
                last = inner;
                addName(last, out);
            }
            if (out.getNameCount() == 0) {
                throw new SchemaException("An option has no name");
            }
            out.setAggregateValue(parsed(last.getKind(), last.getValue()));
            OptionInterpreter.addUninterpreted(declaration, out.build());
        }
    }

    private static void addName(OptionElement option, UninterpretedOption.Builder out) {
        Matcher part = NAME_PART.matcher(option.isParenthesized() ? "(" + option.getName() + ")" : option.getName());
        while (part.find()) {
            boolean extension = part.group(1) != null;
            out.addNameBuilder().setNamePart(part.group(extension ? 1 : 0)).setIsExtension(extension);
        }
    }

    private static String parsed(OptionElement.Kind kind, Object value) {
        Function<Object, String> inner = item -> parsed(OptionElement.Kind.STRING, item);
        if (value instanceof OptionElement.OptionPrimitive primitive) {
            return parsed(primitive.getKind(), primitive.getValue());
        } else if (value instanceof Map<?, ?> members) {
            return braces(
                    members.entrySet().stream().map(member -> member.getKey() + ": " + inner.apply(member.getValue())));
        } else if (value instanceof List<?> items) {
            return brackets(items.stream().map(inner));
        } else if (value instanceof String text) {
            return kind == OptionElement.Kind.STRING ? quote(ProtoText.bytes(text)) : text;
        }
        throw new SchemaException("A name in the value of an option has dots; use braces");
    }

    /** Each option as {@code name = value}. The values of a repeated option keep their order. */
    static List<String> print(Message options, boolean sorted) {
        List<Map.Entry<String, String>> all = new ArrayList<>();
        options.getAllFields().forEach((field, values) -> {
            String name = field.isExtension() ? "(" + field.getFullName() + ")" : field.getName();
            for (Object value : values instanceof List<?> list ? list : List.of(values)) {
                all.add(
                        value instanceof UninterpretedOption option
                                ? Map.entry(name(option), option.getAggregateValue())
                                : Map.entry(name, value(field, value)));
            }
        });
        if (sorted) {
            all.sort(Map.Entry.comparingByKey());
        }
        return all.stream()
                .map(option -> option.getKey() + " = " + option.getValue())
                .toList();
    }

    private static String name(UninterpretedOption option) {
        return option.getNameList().stream()
                .map(part -> part.getIsExtension() ? "(" + part.getNamePart() + ")" : part.getNamePart())
                .collect(Collectors.joining("."));
    }

    static String value(FieldDescriptor field, Object value) {
        if (value instanceof List<?> items) {
            Stream<String> texts = items.stream().map(item -> value(field, item));
            return brackets(field.isMapField() ? texts.sorted() : texts);
        }
        return switch (field.getType()) {
            case MESSAGE, GROUP ->
                braces(((Message) value)
                        .getAllFields().entrySet().stream()
                                .map(member ->
                                        key(member.getKey()) + ": " + value(member.getKey(), member.getValue())));
            case STRING -> quote((String) value);
            case BYTES -> quote((ByteString) value);
            case ENUM -> constant((EnumValueDescriptor) value);
            case UINT32, FIXED32 -> Integer.toUnsignedString((Integer) value);
            case UINT64, FIXED64 -> Long.toUnsignedString((Long) value);
            default -> value.toString().replace("Infinity", "inf").replace("NaN", "nan");
        };
    }

    private static String constant(EnumValueDescriptor value) {
        return value.getIndex() < 0 ? Integer.toString(value.getNumber()) : value.getName();
    }

    private static String key(FieldDescriptor field) {
        if (field.isExtension()) {
            return "[" + field.getFullName() + "]";
        }
        return field.getType() == FieldDescriptor.Type.GROUP
                ? field.getMessageType().getName()
                : field.getName();
    }

    private static String braces(Stream<String> members) {
        return members.collect(Collectors.joining(", ", "{", "}"));
    }

    private static String brackets(Stream<String> items) {
        return items.collect(Collectors.joining(", ", "[", "]"));
    }

    private static String quote(ByteString bytes) {
        return bytes.isValidUtf8() ? quote(bytes.toStringUtf8()) : '"' + TextFormat.escapeBytes(bytes) + '"';
    }

    static String quote(String text) {
        StringBuilder out = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next < ' ' || next == '"' || next == '\\') {
                out.append(TextFormat.escapeBytes(new byte[] {(byte) next}));
            } else {
                out.append(next);
            }
        }
        return out.append('"').toString();
    }
}
