/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.sluice.schemas.ParsedSchema;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A Protobuf file. It can be given as the text of a .proto file, or as a {@code FileDescriptorProto} in base64. */
public final class ProtobufSchema implements ParsedSchema {
    /** The text of a file does not contain its name, but a descriptor needs one. */
    private static final String FILE_NAME = "default";

    private final FileDescriptor file;
    private final String text;
    private final String normalized;
    private final SchemaLimits limits;
    private final Map<Descriptor, ProtobufCodec> codecs = new ConcurrentHashMap<>();

    private ProtobufSchema(Linker.Linked linked, SchemaLimits limits) {
        this.file = linked.resolved();
        this.text = ProtoPrinter.print(linked.written(), false);
        this.normalized = ProtoPrinter.print(file, true);
        this.limits = limits;
        // The normal form may be stored, and its options can be nested more deeply.
        ProtoText.prepare(normalized, limits);
    }

    /**
     * @param imports the direct and indirect references by import path, in either form
     * @throws SchemaException if the schema is invalid
     */
    public static ProtobufSchema parse(String text, Map<String, String> imports, SchemaLimits limits) {
        return new ProtobufSchema(new Linker(imports, limits).link(FILE_NAME, text, true), limits);
    }

    /** Also accepts an import without a reference if no type of it is used. Another registry may have stored one. */
    public static ProtobufSchema parseStored(String text, Map<String, String> imports, SchemaLimits limits) {
        return new ProtobufSchema(new Linker(imports, limits).link(FILE_NAME, text, false), limits);
    }

    /** The imports that need a reference. */
    public static List<String> importsOf(String text) {
        return Linker.read(text, SchemaLimits.DEFAULTS).getDependencyList().stream()
                .filter(path -> !BuiltInFiles.has(path))
                .toList();
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public String normalized() {
        return normalized;
    }

    /** The {@code FileDescriptorProto} in base64. */
    public String serialized() {
        FileDescriptorProto.Builder proto = file.toProto().toBuilder();
        Declarations.forEach(proto, (declaration, name) -> OptionInterpreter.dropUninterpreted(declaration));
        return Base64.getEncoder().encodeToString(proto.build().toByteArray());
    }

    @Override
    public List<String> problemsReading(ParsedSchema writer, boolean lenient) {
        return ProtobufCompatibility.problems(file, ((ProtobufSchema) writer).file, limits);
    }

    @Override
    public ProtobufCodec codec(List<Integer> message) {
        return codecs.computeIfAbsent(descriptor(message), type -> new ProtobufCodec(type, limits));
    }

    /** @param message the position in the file; empty for the first message */
    public Descriptor descriptor(List<Integer> message) {
        Descriptor found = at(file.getMessageTypes(), message.isEmpty() ? 0 : message.get(0));
        for (int level = 1; level < message.size(); level++) {
            found = at(found.getNestedTypes(), message.get(level));
        }
        return found;
    }

    private static Descriptor at(List<Descriptor> types, int index) {
        if (index < 0 || index >= types.size()) {
            throw new SchemaException("The schema has no message at position " + index);
        } else if (types.get(index).getOptions().getMapEntry()) {
            // No record is a map entry, so this serializer is one of those that do not count them.
            return at(
                    types.stream()
                            .filter(type -> !type.getOptions().getMapEntry())
                            .toList(),
                    index);
        }
        return types.get(index);
    }
}
