/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.DescriptorProtos.UninterpretedOption.NamePart;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.sluice.schemas.SchemaException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Gives options their typed values, so that all ways to write one agree. An option that no import declares, or whose
 * value does not fit, stays as it was written: records do not depend on it.
 */
final class OptionInterpreter {
    private static final int UNINTERPRETED = 999;
    /** Fields of the options that a proto2 or proto3 file cannot set. */
    private static final Set<String> INTERNAL = Set.of("features", "uninterpreted_option");

    private final ExtensionRegistry extensions = ExtensionRegistry.newInstance();
    private final Consumer<String> names;

    /** @param names is told each full name that this builds, and limits their size */
    OptionInterpreter(Consumer<String> names) {
        this.names = names;
    }

    void declare(FieldDescriptor field) {
        if (field.isExtension() && field.getJavaType() == JavaType.MESSAGE) {
            extensions.add(field, DynamicMessage.getDefaultInstance(field.getMessageType()));
        } else if (field.isExtension()) {
            extensions.add(field);
        }
    }

    static void addUninterpreted(Message.Builder declaration, UninterpretedOption option) {
        Message.Builder options = declaration.getFieldBuilder(optionsField(declaration));
        options.addRepeatedField(uninterpretedField(options), option);
    }

    static void dropUninterpreted(Message.Builder declaration) {
        options(declaration).ifPresent(options -> options.clearField(uninterpretedField(options)));
    }

    void interpret(Message.Builder declaration, String scope) {
        options(declaration).ifPresent(options -> {
            FieldDescriptor uninterpreted = uninterpretedField(options);
            List<?> written = List.copyOf((List<?>) options.getField(uninterpreted));
            // Concatenating messages merges them. Reading them again also finds the custom options of a descriptor.
            List<ByteString> parts = new ArrayList<>();
            parts.add(options.clearField(uninterpreted).buildPartial().toByteString());
            for (Object option : written) {
                if (!set((UninterpretedOption) option, scope, options.clear())) {
                    options.clear().addRepeatedField(uninterpreted, option);
                }
                parts.add(options.buildPartial().toByteString());
            }
            try {
                countNames(options.clear()
                        .mergeFrom(ByteString.copyFrom(parts), extensions)
                        .buildPartial());
            } catch (InvalidProtocolBufferException e) {
                throw new SchemaException("The options of " + scope + " are damaged: " + e.getMessage());
            }
            options.getAllFields().keySet().stream()
                    .filter(OptionInterpreter::isForSourceOnly)
                    .toList()
                    .forEach(options::clearField);
        });
    }

    /** The descriptors in generated code lack these options, so the normal form must too. */
    private static boolean isForSourceOnly(FieldDescriptor option) {
        return option.getOptions().getRetention() == DescriptorProtos.FieldOptions.OptionRetention.RETENTION_SOURCE;
    }

    /** In a descriptor, two bytes can stand for a name of any length. */
    private void countNames(Object value) {
        if (value instanceof EnumValueDescriptor constant) {
            names.accept(constant.getName());
        } else if (value instanceof Message message) {
            message.getAllFields().forEach((field, values) -> {
                for (Object item : values instanceof List<?> list ? list : List.of(values)) {
                    names.accept(field.getFullName());
                    countNames(item);
                }
            });
        }
    }

    private boolean set(UninterpretedOption option, String scope, Message.Builder options) {
        String path = option.getNameList().stream()
                .map(part ->
                        part.getIsExtension() ? "[" + resolve(part.getNamePart(), scope) + "]" : part.getNamePart())
                .collect(Collectors.joining("{"));
        try {
            TextFormat.merge(
                    path + ":" + option.getAggregateValue() + "}".repeat(option.getNameCount() - 1),
                    extensions,
                    options);
            NamePart first = option.getName(0);
            return first.getIsExtension() || !INTERNAL.contains(first.getNamePart());
        } catch (TextFormat.ParseException unknown) {
            return false;
        }
    }

    private String resolve(String name, String scope) {
        if (name.startsWith(".")) {
            return name.substring(1);
        }
        for (int end = scope.length(); end > 0; end = scope.lastIndexOf('.', end - 1)) {
            String candidate = Declarations.join(scope.substring(0, end), name);
            names.accept(candidate);
            if (extensions.findImmutableExtensionByName(candidate) != null) {
                return candidate;
            }
        }
        return name;
    }

    private static Optional<Message.Builder> options(Message.Builder declaration) {
        return Optional.ofNullable(optionsField(declaration))
                .filter(declaration::hasField)
                .map(declaration::getFieldBuilder);
    }

    private static FieldDescriptor optionsField(Message.Builder declaration) {
        return declaration.getDescriptorForType().findFieldByName("options");
    }

    private static FieldDescriptor uninterpretedField(Message.Builder options) {
        return options.getDescriptorForType().findFieldByNumber(UNINTERPRETED);
    }
}
