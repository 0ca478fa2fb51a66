/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Prints a descriptor as a .proto file, in which each message keeps its position. */
final class ProtoPrinter {
    private record Range(int first, int last) {
        String text(int max) {
            return first == last ? Integer.toString(first) : first + " to " + (last == max ? "max" : last);
        }
    }

    private final StringBuilder out = new StringBuilder();
    private final boolean sorted;
    private int depth;
    private boolean blockIsEmpty;
    private boolean newSection;

    private ProtoPrinter(boolean sorted) {
        this.sorted = sorted;
    }

    /** @param sorted whether to sort all that records do not depend on */
    static String print(FileDescriptor file, boolean sorted) {
        ProtoPrinter printer = new ProtoPrinter(sorted);
        printer.file(file);
        return printer.out.toString();
    }

    private void file(FileDescriptor file) {
        line("syntax = \"" + (Declarations.isProto3(file) ? "proto3" : "proto2") + "\";");
        if (!file.getPackage().isEmpty()) {
            line("package " + file.getPackage() + ";");
        }
        section(imports(file.toProto()), this::line);
        options(file.getOptions());
        file.getMessageTypes().forEach(this::message);
        file.getEnumTypes().forEach(this::enumeration);
        extensions(file.getExtensions());
        section(file.getServices(), this::service);
    }

    private List<String> imports(FileDescriptorProto file) {
        Map<Integer, String> kinds = new HashMap<>();
        file.getWeakDependencyList().forEach(index -> kinds.put(index, "weak "));
        file.getPublicDependencyList().forEach(index -> kinds.put(index, "public "));
        List<String> lines = new ArrayList<>();
        for (String path : file.getDependencyList()) {
            lines.add("import " + kinds.getOrDefault(lines.size(), "") + OptionText.quote(path) + ";");
        }
        return order(lines, line -> line);
    }

    private void message(Descriptor type) {
        block("message " + type.getName(), () -> body(type));
    }

    private void body(Descriptor type) {
        DescriptorProto proto = type.toProto();
        reserved(
                proto.getReservedRangeList().stream()
                        .map(range -> new Range(range.getStart(), range.getEnd() - 1))
                        .toList(),
                ProtoReader.FIELD_NUMBER_MAX,
                proto.getReservedNameList());
        options(type.getOptions());
        members(type);
        type.getEnumTypes().forEach(this::enumeration);
        section(order(proto.getExtensionRangeList(), DescriptorProto.ExtensionRange::getStart), range -> {
            String numbers = new Range(range.getStart(), range.getEnd() - 1).text(ProtoReader.FIELD_NUMBER_MAX);
            line("extensions " + numbers + inline(OptionText.print(range.getOptions(), sorted)) + ";");
        });
        extensions(type.getExtensions());
    }

    /** Nested messages come last, except those whose position a map or a group would take. */
    private void members(Descriptor type) {
        Map<GenericDescriptor, List<FieldDescriptor>> members = new LinkedHashMap<>();
        for (FieldDescriptor field : order(type.getFields(), FieldDescriptor::getNumber)) {
            GenericDescriptor member = field.getRealContainingOneof() == null ? field : field.getContainingOneof();
            members.computeIfAbsent(member, first -> new ArrayList<>()).add(field);
        }
        Deque<Descriptor> nested = new ArrayDeque<>(Declarations.nestedMessages(type));
        long position = 0;
        for (List<FieldDescriptor> fields : members.values()) {
            long declared = fields.stream().filter(Declarations::declaresType).count();
            for (; declared > 0 && !nested.isEmpty() && nested.peek().getIndex() <= position; position++) {
                message(nested.remove());
            }
            position += declared;
            OneofDescriptor oneof = fields.get(0).getRealContainingOneof();
            if (oneof == null) {
                field(fields.get(0));
            } else {
                newSection = true;
                block("oneof " + oneof.getName(), () -> {
                    options(oneof.getOptions());
                    fields.forEach(this::field);
                });
            }
        }
        section(nested, this::message);
    }

    private void field(FieldDescriptor field) {
        List<String> options = new ArrayList<>(OptionText.print(field.getOptions(), sorted));
        if (field.hasDefaultValue()) {
            options.add("default = " + OptionText.value(field, field.getDefaultValue()));
        }
        if (!field.getJsonName().equals(Declarations.jsonName(field.getName()))) {
            options.add("json_name = " + OptionText.quote(field.getJsonName()));
        }
        String label = (Declarations.label(field) + " ").stripLeading();
        String number = " = " + field.getNumber() + inline(options);
        if (field.getType() == FieldDescriptor.Type.GROUP) {
            block(label + "group " + field.getMessageType().getName() + number, () -> body(field.getMessageType()));
        } else {
            line(label + type(field) + " " + field.getName() + number + ";");
        }
    }

    private static String type(FieldDescriptor field) {
        if (Declarations.declaresType(field)) {
            return "map<" + type(field.getMessageType().getField(0)) + ", "
                    + type(field.getMessageType().getField(1)) + ">";
        }
        return field.toProto().hasTypeName() ? field.toProto().getTypeName() : Declarations.keyword(field);
    }

    private void enumeration(EnumDescriptor type) {
        block("enum " + type.getName(), () -> {
            reserved(
                    type.toProto().getReservedRangeList().stream()
                            .map(range -> new Range(range.getStart(), range.getEnd()))
                            .toList(),
                    Integer.MAX_VALUE,
                    type.toProto().getReservedNameList());
            options(type.getOptions());
            for (EnumValueDescriptor value : type.getValues()) {
                line(value.getName() + " = " + value.getNumber() + inline(OptionText.print(value.getOptions(), sorted))
                        + ";");
            }
        });
    }

    private void reserved(List<Range> ranges, int max, List<String> names) {
        if (!ranges.isEmpty()) {
            line(order(ranges, Range::first).stream()
                    .map(range -> range.text(max))
                    .collect(Collectors.joining(", ", "reserved ", ";")));
        }
        if (!names.isEmpty()) {
            line(order(names, name -> name).stream()
                    .map(OptionText::quote)
                    .collect(Collectors.joining(", ", "reserved ", ";")));
        }
    }

    private void extensions(List<FieldDescriptor> fields) {
        Map<String, List<FieldDescriptor>> byType = sorted ? new TreeMap<>() : new LinkedHashMap<>();
        for (FieldDescriptor field : order(fields, FieldDescriptor::getNumber)) {
            byType.computeIfAbsent(field.toProto().getExtendee(), type -> new ArrayList<>())
                    .add(field);
        }
        section(
                byType.keySet(),
                type -> block("extend " + type, () -> byType.get(type).forEach(this::field)));
    }

    private void service(ServiceDescriptor service) {
        block("service " + service.getName(), () -> {
            options(service.getOptions());
            service.toProto().getMethodList().forEach(this::method);
        });
    }

    private void method(MethodDescriptorProto method) {
        String head = "rpc " + method.getName() + (method.getClientStreaming() ? " (stream " : " (")
                + method.getInputType() + ") returns " + (method.getServerStreaming() ? "(stream " : "(")
                + method.getOutputType() + ")";
        if (method.getOptions().getAllFields().isEmpty()) {
            line(head + ";");
        } else {
            block(head, () -> options(method.getOptions()));
        }
    }

    private void options(Message options) {
        section(OptionText.print(options, sorted), option -> line("option " + option + ";"));
        newSection = true;
    }

    private static String inline(List<String> options) {
        return options.isEmpty() ? "" : " [" + String.join(", ", options) + "]";
    }

    private <T, K extends Comparable<K>> List<T> order(List<T> items, Function<T, K> key) {
        return sorted ? items.stream().sorted(Comparator.comparing(key)).toList() : items;
    }

    private <T> void section(Iterable<T> items, Consumer<T> print) {
        newSection = true;
        items.forEach(print);
    }

    private void block(String head, Runnable body) {
        line(head + " {");
        blockIsEmpty = true;
        depth++;
        body.run();
        depth--;
        newSection = false;
        line("}");
    }

    private void line(String text) {
        out.append(newSection && !blockIsEmpty ? "\n" : "")
                .append("  ".repeat(depth))
                .append(text)
                .append('\n');
        newSection = false;
        blockIsEmpty = false;
    }
}
