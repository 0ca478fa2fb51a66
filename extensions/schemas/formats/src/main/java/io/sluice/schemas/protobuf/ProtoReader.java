/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.TextFormat;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.EnumConstantElement;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.ExtensionsElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.GroupElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ReservedElement;
import com.squareup.wire.schema.internal.parser.RpcElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import io.sluice.schemas.SchemaException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kotlin.ranges.IntRange;

/** Turns Wire's syntax tree into a descriptor. The names of types and the options stay as they were written. */
final class ProtoReader {
    static final int FIELD_NUMBER_MAX = (1 << 29) - 1;

    private static final Pattern SCALAR =
            Pattern.compile("[us]?int(32|64)|s?fixed(32|64)|float|double|bool|string|bytes");
    private static final Pattern MAP = Pattern.compile("map<([^<,]+), ([^<,]+)>");
    private static final Comparator<Location> SOURCE_ORDER =
            Comparator.comparingInt(Location::getLine).thenComparingInt(Location::getColumn);

    private final boolean proto3;

    private ProtoReader(boolean proto3) {
        this.proto3 = proto3;
    }

    static FileDescriptorProto.Builder read(ProtoFileElement file) {
        return new ProtoReader(file.getSyntax() == Syntax.PROTO_3).file(file);
    }

    private FileDescriptorProto.Builder file(ProtoFileElement file) {
        FileDescriptorProto.Builder out = FileDescriptorProto.newBuilder();
        if (proto3) {
            out.setSyntax("proto3");
        }
        if (file.getPackageName() != null) {
            out.setPackage(file.getPackageName());
        }
        imports(file, out);
        for (TypeElement type : file.getTypes()) {
            if (type instanceof MessageElement message) {
                message(message, out.addMessageTypeBuilder());
            } else {
                enumeration((EnumElement) type, out.addEnumTypeBuilder());
            }
        }
        extensions(file.getExtendDeclarations(), out::addExtensionBuilder);
        file.getServices().forEach(service -> service(service, out.addServiceBuilder()));
        OptionText.read(file.getOptions(), out);
        return out;
    }

    private static void imports(ProtoFileElement file, FileDescriptorProto.Builder out) {
        Set<String> exported = new LinkedHashSet<>(file.getPublicImports());
        Set<String> weak = new LinkedHashSet<>(file.getWeakImports());
        Set<String> all = new LinkedHashSet<>(file.getImports());
        all.addAll(exported);
        all.addAll(weak);
        for (String path : all) {
            if (exported.contains(path)) {
                out.addPublicDependency(out.getDependencyCount());
            } else if (weak.contains(path)) {
                out.addWeakDependency(out.getDependencyCount());
            }
            out.addDependency(ProtoText.string(path));
        }
    }

    private void message(MessageElement message, DescriptorProto.Builder out) {
        OptionText.read(message.getOptions(), out.setName(message.getName()));
        members(message, out);
        syntheticOneofs(out);
        extensions(message.getExtendDeclarations(), out::addExtensionBuilder);
        for (ExtensionsElement ranges : message.getExtensions()) {
            if (ranges.getValues().size() > 1 && !ranges.getOptions().isEmpty()) {
                throw new SchemaException(
                        message.getName() + ": give each extension range with options its own statement");
            }
            for (Object value : ranges.getValues()) {
                IntRange range = range(value);
                OptionText.read(
                        ranges.getOptions(),
                        out.addExtensionRangeBuilder()
                                .setStart(range.getFirst())
                                .setEnd(range.getLast() + 1));
            }
        }
        reserved(
                message.getReserveds(),
                out::addReservedName,
                range ->
                        out.addReservedRangeBuilder().setStart(range.getFirst()).setEnd(range.getLast() + 1));
    }

    /** Wire sorts members by kind. But maps and groups declare messages too, and records name those by position. */
    private void members(MessageElement message, DescriptorProto.Builder out) {
        Map<Location, Runnable> members = new TreeMap<>(SOURCE_ORDER);
        message.getFields().forEach(field -> members.put(field.getLocation(), () -> member(field, out)));
        message.getGroups().forEach(group -> members.put(group.getLocation(), () -> group(group, out)));
        for (OneOfElement oneof : message.getOneOfs()) {
            int index = out.getOneofDeclCount();
            OptionText.read(oneof.getOptions(), out.addOneofDeclBuilder().setName(oneof.getName()));
            for (FieldElement field : oneof.getFields()) {
                members.put(
                        field.getLocation(),
                        () -> field(field, out.addFieldBuilder().setOneofIndex(index)));
            }
            for (GroupElement group : oneof.getGroups()) {
                members.put(group.getLocation(), () -> group(group, out).setOneofIndex(index));
            }
        }
        for (TypeElement type : message.getNestedTypes()) {
            if (type instanceof MessageElement nested) {
                members.put(nested.getLocation(), () -> message(nested, out.addNestedTypeBuilder()));
            } else {
                enumeration((EnumElement) type, out.addEnumTypeBuilder());
            }
        }
        members.values().forEach(Runnable::run);
    }

    private void member(FieldElement field, DescriptorProto.Builder message) {
        FieldDescriptorProto.Builder out = message.addFieldBuilder();
        field(field, out);
        Matcher map = MAP.matcher(field.getType());
        if (map.matches()) {
            DescriptorProto.Builder entry =
                    message.addNestedTypeBuilder().setName(Declarations.entryName(field.getName()));
            entry.getOptionsBuilder().setMapEntry(true);
            type(
                    map.group(1),
                    entry.addFieldBuilder().setName("key").setNumber(1).setLabel(Label.LABEL_OPTIONAL));
            type(
                    map.group(2),
                    entry.addFieldBuilder().setName("value").setNumber(2).setLabel(Label.LABEL_OPTIONAL));
            out.setLabel(Label.LABEL_REPEATED).setTypeName(entry.getName());
        }
    }

    private FieldDescriptorProto.Builder group(GroupElement group, DescriptorProto.Builder message) {
        if (proto3) {
            throw new SchemaException(group.getName() + ": proto3 has no groups; use a message");
        }
        DescriptorProto.Builder type = message.addNestedTypeBuilder().setName(group.getName());
        group.getFields().forEach(field -> member(field, type));
        return message.addFieldBuilder()
                .setName(group.getName().toLowerCase(Locale.ROOT))
                .setNumber(group.getTag())
                .setLabel(label(group.getLabel()))
                .setType(FieldDescriptorProto.Type.TYPE_GROUP)
                .setTypeName(group.getName());
    }

    private void field(FieldElement field, FieldDescriptorProto.Builder out) {
        type(
                field.getType(),
                out.setName(field.getName()).setNumber(field.getTag()).setLabel(label(field.getLabel())));
        if (proto3 && field.getLabel() == Field.Label.OPTIONAL) {
            out.setProto3Optional(true);
        }
        if (field.getJsonName() != null) {
            out.setJsonName(ProtoText.string(field.getJsonName()));
        }
        if (field.getDefaultValue() != null) {
            ByteString value = ProtoText.bytes(field.getDefaultValue());
            out.setDefaultValue(field.getType().equals("bytes") ? TextFormat.escapeBytes(value) : value.toStringUtf8());
        }
        OptionText.read(field.getOptions(), out);
    }

    private static void type(String name, FieldDescriptorProto.Builder out) {
        if (SCALAR.matcher(name).matches()) {
            out.setType(FieldDescriptorProto.Type.valueOf("TYPE_" + name.toUpperCase(Locale.ROOT)));
        } else {
            out.setTypeName(name);
        }
    }

    private static Label label(Field.Label label) {
        return label == null ? Label.LABEL_OPTIONAL : Label.valueOf("LABEL_" + label.name());
    }

    /** Like protoc, gives each optional field of proto3 a oneof. */
    private static void syntheticOneofs(DescriptorProto.Builder message) {
        Set<String> names = new HashSet<>();
        message.getFieldBuilderList().forEach(field -> names.add(field.getName()));
        message.getOneofDeclBuilderList().forEach(oneof -> names.add(oneof.getName()));
        Set<String> done = new HashSet<>();
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            if (field.getProto3Optional() && done.add(field.getName())) {
                String name = field.getName().startsWith("_") ? field.getName() : "_" + field.getName();
                while (!names.add(name)) {
                    name = "X" + name;
                }
                field.setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName(name);
            }
        }
    }

    private void extensions(List<ExtendElement> blocks, Supplier<FieldDescriptorProto.Builder> out) {
        for (ExtendElement block : blocks) {
            block.getFields().forEach(field -> field(field, out.get().setExtendee(block.getName())));
        }
    }

    private static void enumeration(EnumElement type, EnumDescriptorProto.Builder out) {
        OptionText.read(type.getOptions(), out.setName(type.getName()));
        for (EnumConstantElement constant : type.getConstants()) {
            OptionText.read(
                    constant.getOptions(),
                    out.addValueBuilder().setName(constant.getName()).setNumber(constant.getTag()));
        }
        // Wire reads "max" as the highest number of a field.
        reserved(
                type.getReserveds(),
                out::addReservedName,
                range -> out.addReservedRangeBuilder()
                        .setStart(range.getFirst())
                        .setEnd(range.getLast() == FIELD_NUMBER_MAX ? Integer.MAX_VALUE : range.getLast()));
    }

    private static void reserved(List<ReservedElement> statements, Consumer<String> names, Consumer<IntRange> ranges) {
        for (ReservedElement statement : statements) {
            for (Object value : statement.getValues()) {
                if (value instanceof String name) {
                    names.accept(ProtoText.string(name));
                } else {
                    ranges.accept(range(value));
                }
            }
        }
    }

    private static IntRange range(Object value) {
        return value instanceof Integer number ? new IntRange(number, number) : (IntRange) value;
    }

    private static void service(ServiceElement service, ServiceDescriptorProto.Builder out) {
        OptionText.read(service.getOptions(), out.setName(service.getName()));
        for (RpcElement rpc : service.getRpcs()) {
            MethodDescriptorProto.Builder method = out.addMethodBuilder()
                    .setName(rpc.getName())
                    .setInputType(rpc.getRequestType())
                    .setOutputType(rpc.getResponseType());
            if (rpc.getRequestStreaming()) {
                method.setClientStreaming(true);
            }
            if (rpc.getResponseStreaming()) {
                method.setServerStreaming(true);
            }
            OptionText.read(rpc.getOptions(), method);
        }
    }
}
