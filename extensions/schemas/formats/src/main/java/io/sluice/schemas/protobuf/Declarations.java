/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Finds the declarations of a file, and derives the names that protoc derives. */
final class Declarations {
    private Declarations() {}

    /** Visits the file and all that it declares, each with its full name. */
    static void forEach(FileDescriptorProto.Builder file, BiConsumer<Message.Builder, String> visitor) {
        visit(file, file.getPackage(), visitor);
    }

    private static void visit(Message.Builder parent, String scope, BiConsumer<Message.Builder, String> visitor) {
        visitor.accept(parent, scope);
        for (FieldDescriptor list : parent.getDescriptorForType().getFields()) {
            if (list.isRepeated() && list.getJavaType() == JavaType.MESSAGE) {
                for (int i = 0; i < parent.getRepeatedFieldCount(list); i++) {
                    Message.Builder child = parent.getRepeatedFieldBuilder(list, i);
                    FieldDescriptor name = list.getMessageType().findFieldByName("name");
                    visit(child, name == null ? scope : join(scope, (String) child.getField(name)), visitor);
                }
            }
        }
    }

    /** All fields and extensions, by full name. */
    static Map<String, FieldDescriptor> fields(FileDescriptor file) {
        Map<String, FieldDescriptor> fields = new LinkedHashMap<>();
        Consumer<FieldDescriptor> add = field -> fields.put(field.getFullName(), field);
        file.getExtensions().forEach(add);
        for (Deque<Descriptor> types = new ArrayDeque<>(file.getMessageTypes()); !types.isEmpty(); ) {
            Descriptor type = types.remove();
            type.getFields().forEach(add);
            type.getExtensions().forEach(add);
            types.addAll(type.getNestedTypes());
        }
        return fields;
    }

    /** Whether the field is a map or a group, and so also declares its type. */
    static boolean declaresType(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.GROUP
                || (field.isMapField()
                        && !field.isExtension()
                        && field.getContainingType()
                                .equals(field.getMessageType().getContainingType())
                        && field.getMessageType().getName().equals(entryName(field.getName())));
    }

    /** The nested messages that have a declaration of their own. */
    static List<Descriptor> nestedMessages(Descriptor type) {
        Set<Descriptor> nested = new LinkedHashSet<>(type.getNestedTypes());
        type.getFields().stream()
                .filter(Declarations::declaresType)
                .forEach(field -> nested.remove(field.getMessageType()));
        return List.copyOf(nested);
    }

    /** The label in the text of the file; empty if it has none there. */
    static String label(FieldDescriptor field) {
        if (field.isRepeated()) {
            return field.isMapField() && declaresType(field) ? "" : "repeated";
        } else if (field.isRequired()) {
            return "required";
        }
        boolean written =
                isProto3(field.getFile()) ? field.toProto().getProto3Optional() : field.getContainingOneof() == null;
        return written ? "optional" : "";
    }

    static String keyword(FieldDescriptor field) {
        return field.getType().name().toLowerCase(Locale.ROOT);
    }

    static boolean isProto3(FileDescriptor file) {
        return file.toProto().getSyntax().equals("proto3");
    }

    static String join(String scope, String name) {
        return scope.isEmpty() ? name : scope + "." + name;
    }

    static String entryName(String field) {
        return jsonName("_" + field) + "Entry";
    }

    static String jsonName(String field) {
        StringBuilder name = new StringBuilder();
        for (int i = 0; i < field.length(); i++) {
            char next = field.charAt(i);
            if (next != '_') {
                name.append(i > 0 && field.charAt(i - 1) == '_' ? Character.toUpperCase(next) : next);
            }
        }
        return name.toString();
    }
}
