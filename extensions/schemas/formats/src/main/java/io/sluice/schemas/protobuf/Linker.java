/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.sluice.schemas.LimitException;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads one file and its imports, and resolves their types and options. */
final class Linker {
    private static final Pattern BASE64 = Pattern.compile("\\s*+[A-Za-z0-9+/][A-Za-z0-9+/\\r\\n]*+[=\\s]*+");
    private static final Pattern PACKAGE = Pattern.compile("(?:[A-Za-z_]\\w*+(?:\\.[A-Za-z_]\\w*+)*+)?");
    private static final Set<JavaType> MAP_KEYS =
            Set.of(JavaType.INT, JavaType.LONG, JavaType.BOOLEAN, JavaType.STRING);
    /** What a descriptor has below its deepest message: a field, its options, and so on. */
    private static final int DESCRIPTOR_LEVELS = 5;

    /**
     * @param written has the names of types and the options as in the text
     * @param resolved is what protoc would make of it
     */
    record Linked(FileDescriptor written, FileDescriptor resolved) {}

    private final Map<String, String> references;
    private final SchemaLimits limits;
    private final Map<String, FileDescriptor> imported = new HashMap<>();
    private final Set<String> begun = new HashSet<>();
    private final OptionInterpreter options = new OptionInterpreter(this::countName);
    private long nameBytes;

    Linker(Map<String, String> references, SchemaLimits limits) {
        this.references = references;
        this.limits = limits;
    }

    static FileDescriptorProto.Builder read(String text, SchemaLimits limits) {
        if (!BASE64.matcher(text).matches()) {
            return ProtoReader.read(ProtoText.parse(text, limits));
        }
        try {
            CodedInputStream in =
                    CodedInputStream.newInstance(Base64.getMimeDecoder().decode(text));
            in.setRecursionLimit(limits.depth() + DESCRIPTOR_LEVELS);
            FileDescriptorProto file = FileDescriptorProto.parseFrom(in);
            if (!Set.of("", "proto2", "proto3").contains(file.getSyntax())) {
                throw new SchemaException("The syntax " + file.getSyntax() + " is not supported; use proto2 or proto3");
            } else if (!file.hasName() && file.getMessageTypeCount() + file.getEnumTypeCount() == 0) {
                throw neitherForm("it declares nothing");
            }
            return file.toBuilder();
        } catch (IOException | IllegalArgumentException e) {
            throw neitherForm(e.getMessage());
        }
    }

    private static SchemaException neitherForm(String cause) {
        return new SchemaException("It is neither a .proto file nor a FileDescriptorProto in base64: " + cause);
    }

    /** @param strict whether each import must exist even if it is not used */
    Linked link(String name, String text, boolean strict) {
        try {
            Linked linked = build(read(text, limits).setName(name), strict);
            // The text is what gets stored, so it decides what a descriptor means.
            return BASE64.matcher(text).matches()
                    ? link(name, ProtoPrinter.print(linked.resolved(), false), strict)
                    : linked;
        } catch (DescriptorValidationException e) {
            throw new SchemaException(e.getMessage().replaceFirst("\\.$", ""));
        } catch (SchemaException e) {
            throw e;
        } catch (RuntimeException e) {
            // The library expects descriptors from protoc, and fails in many ways on others.
            throw new SchemaException("It is not a valid Protobuf file: " + e.getMessage());
        }
    }

    private Linked build(FileDescriptorProto.Builder file, boolean strict) throws DescriptorValidationException {
        if (!PACKAGE.matcher(file.getPackage()).matches()) {
            throw new SchemaException("The name of the package is invalid: " + file.getPackage());
        }
        limits.requireDepth(
                (int) file.getPackage().chars().filter(c -> c == '.').count());
        Declarations.forEach(file, this::check);
        List<FileDescriptor> found = new ArrayList<>();
        for (String path : new LinkedHashSet<>(file.getDependencyList())) {
            if (strict && !BuiltInFiles.has(path) && !references.containsKey(path)) {
                throw new SchemaException(
                        "It imports " + path + "; register that file and add a reference with this name");
            }
            found.add(importFile(path));
        }
        FileDescriptor[] imports = found.toArray(FileDescriptor[]::new);
        FileDescriptor written = FileDescriptor.buildFrom(file.build(), imports);
        resolve(file, written);
        FileDescriptor resolved = FileDescriptor.buildFrom(file.build(), imports);
        Declarations.fields(resolved).values().stream()
                .filter(FieldDescriptor::isMapField)
                .forEach(Linker::checkMap);
        return new Linked(written, resolved);
    }

    private FileDescriptor importFile(String path) {
        FileDescriptor file = imported.get(path);
        if (file == null) {
            file = BuiltInFiles.has(path) ? BuiltInFiles.get(path) : linkReference(path);
            Declarations.fields(file).values().forEach(options::declare);
            imported.put(path, file);
        }
        return file;
    }

    private FileDescriptor linkReference(String path) {
        if (!begun.add(path)) {
            throw new SchemaException("The imports form a cycle through " + path);
        }
        limits.requireReferences(begun.size());
        try {
            return link(path, references.getOrDefault(path, "syntax = 'proto3';"), false)
                    .resolved();
        } catch (LimitException e) {
            throw e;
        } catch (SchemaException e) {
            throw new SchemaException(path + ": " + e.getMessage());
        }
    }

    private void resolve(FileDescriptorProto.Builder file, FileDescriptor written) {
        Map<String, FieldDescriptor> fields = Declarations.fields(written);
        fields.values().forEach(options::declare);
        Declarations.forEach(file, (declaration, name) -> {
            options.interpret(declaration, name);
            if (declaration instanceof FieldDescriptorProto.Builder field) {
                resolveField(field, fields.get(name));
            }
        });
        for (ServiceDescriptor service : written.getServices()) {
            for (MethodDescriptor method : service.getMethods()) {
                file.getServiceBuilder(service.getIndex())
                        .getMethodBuilder(method.getIndex())
                        .setInputType(absolute(method.getInputType()))
                        .setOutputType(absolute(method.getOutputType()));
            }
        }
    }

    private void resolveField(FieldDescriptorProto.Builder out, FieldDescriptor field) {
        out.setType(field.getType().toProto()).setJsonName(field.getJsonName());
        if (out.hasTypeName()) {
            out.setTypeName(
                    absolute(field.getJavaType() == JavaType.ENUM ? field.getEnumType() : field.getMessageType()));
        }
        if (field.isExtension()) {
            out.setExtendee(absolute(field.getContainingType()));
        }
        // A group is printed in place, so one that shares its type or contains itself would never end.
        if (field.getType() == FieldDescriptor.Type.GROUP
                && (field.isExtension()
                        || !field.getContainingType()
                                .equals(field.getMessageType().getContainingType())
                        || !field.getName()
                                .equals(field.getMessageType().getName().toLowerCase(Locale.ROOT)))) {
            throw new SchemaException(field.getFullName() + ": this form of group is not supported; use a message");
        }
    }

    private String absolute(GenericDescriptor type) {
        countName(type.getFullName());
        return "." + type.getFullName();
    }

    private void check(Message.Builder declaration, String name) {
        countName(name);
        if (declaration instanceof FieldDescriptorProto.Builder field) {
            countName(field.getExtendee());
            boolean text = field.getType() == FieldDescriptorProto.Type.TYPE_STRING
                    || field.getType() == FieldDescriptorProto.Type.TYPE_BYTES;
            if (!field.hasType() && !field.hasTypeName()) {
                throw new SchemaException(name + ": the field has no type");
            } else if (field.getNumber() > ProtoReader.FIELD_NUMBER_MAX) {
                throw new SchemaException(name + ": the highest number of a field is " + ProtoReader.FIELD_NUMBER_MAX);
            } else if (!text && field.getDefaultValue().length() > ProtoText.NUMBER_LENGTH_MAX) {
                throw new SchemaException(name + ": the default is too long for its type");
            } else if (field.getTypeName().startsWith("map<")) {
                throw new SchemaException(
                        name + ": a map cannot be in a map, a oneof or an extension; put it in a message");
            }
        }
    }

    private static void checkMap(FieldDescriptor map) {
        Descriptor entry = map.getMessageType();
        if (!entry.getFields().stream().map(FieldDescriptor::getNumber).toList().equals(List.of(1, 2))
                || entry.getFields().stream().anyMatch(FieldDescriptor::isRepeated)
                || entry.getNestedTypeCount() + entry.getEnumTypeCount() > 0
                || !MAP_KEYS.contains(entry.getField(0).getJavaType())) {
            throw new SchemaException(
                    map.getFullName() + ": a map needs an integer, bool or string as key, and one value");
        }
    }

    /** Each full name repeats its scope, so their size is quadratic. A low limit for records does not apply here. */
    private void countName(String name) {
        long max = Math.max(limits.decodedBytes(), SchemaLimits.DEFAULTS.decodedBytes());
        nameBytes += name.length();
        if (nameBytes > max) {
            throw new LimitException(
                    "Written in full, its names have more than " + max + " bytes", SchemaLimits.DECODED_BYTES);
        }
    }
}
