/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.sluice.schemas.SchemaLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds out whether one file can read what another wrote. Messages are matched by name, and fields by number. */
final class ProtobufCompatibility {
    private static final int PROBLEMS_MAX = 100;

    private record Pair(Descriptor reader, Descriptor writer) {}

    private final SchemaLimits limits;
    private final List<String> problems = new ArrayList<>();
    private final Set<Pair> seen = new HashSet<>();
    /** A queue, because a chain of messages can be far longer than the stack. */
    private final Deque<Pair> pending = new ArrayDeque<>();

    private long steps;

    private ProtobufCompatibility(SchemaLimits limits) {
        this.limits = limits;
    }

    static List<String> problems(FileDescriptor reader, FileDescriptor writer, SchemaLimits limits) {
        ProtobufCompatibility check = new ProtobufCompatibility(limits);
        if (!reader.getPackage().equals(writer.getPackage())) {
            check.problems.add("package: the reader has \"" + reader.getPackage() + "\" and the writer \""
                    + writer.getPackage() + "\"; keep the package, or use a new subject");
        }
        check.messages(writer.getMessageTypes(), reader::findMessageTypeByName);
        while (!check.pending.isEmpty()) {
            Pair next = check.pending.remove();
            check.message(next.reader(), next.writer());
        }
        return check.problems;
    }

    private void messages(List<Descriptor> written, Function<String, Descriptor> readers) {
        for (Descriptor writer : written) {
            Descriptor reader = readers.apply(writer.getName());
            if (reader == null) {
                problem(writer, "the reader lacks this message; keep it in both schemas, even if it is unused");
            } else {
                compareLater(new Pair(reader, writer));
            }
        }
    }

    private void compareLater(Pair pair) {
        if (seen.add(pair)) {
            pending.add(pair);
        }
    }

    private void message(Descriptor reader, Descriptor writer) {
        steps += 1L + reader.getFieldCount() + writer.getFieldCount() + writer.getNestedTypeCount();
        limits.requireSteps(steps);
        messages(Declarations.nestedMessages(writer), reader::findNestedTypeByName);
        for (FieldDescriptor written : writer.getFields()) {
            FieldDescriptor read = reader.findFieldByNumber(written.getNumber());
            FieldDescriptor namesake = reader.findFieldByName(written.getName());
            if (namesake != null && namesake.getNumber() != written.getNumber()) {
                problem(
                        written,
                        "it has the number " + namesake.getNumber() + " for the reader and " + written.getNumber()
                                + " for the writer; keep the number, or use a new name too");
            } else if (read != null) {
                field(read, written);
            } else if (written.isRequired()) {
                problem(written, "the reader lacks this required field; keep it in both schemas");
            }
        }
        for (FieldDescriptor read : reader.getFields()) {
            if (read.isRequired() && writer.findFieldByNumber(read.getNumber()) == null) {
                problem(read, "the writer lacks this required field; make it optional, or keep it in both schemas");
            }
        }
        Set<String> oneofs =
                reader.getRealOneofs().stream().map(OneofDescriptor::getName).collect(Collectors.toSet());
        writer.getRealOneofs().forEach(oneof -> removedMembers(reader, oneof, oneofs.contains(oneof.getName())));
        reader.getRealOneofs().forEach(oneof -> joinedFields(oneof, writer));
    }

    private void field(FieldDescriptor reader, FieldDescriptor writer) {
        String readLabel = Declarations.label(reader);
        String writtenLabel = Declarations.label(writer);
        if (!compareTypes(reader, writer)) {
            problem(
                    reader,
                    "the reader has " + type(reader) + " where the writer has " + type(writer)
                            + "; keep the type, or add a new field");
        } else if (reader.getLiteType().isPackable()
                && !readLabel.isEmpty()
                && !writtenLabel.isEmpty()
                && !readLabel.equals(writtenLabel)) {
            problem(
                    reader,
                    "it is " + readLabel + " for the reader and " + writtenLabel
                            + " for the writer; keep the label, or add a new field");
        } else {
            steps += constants(writer.isMapField() ? writer.getMessageType().getField(1) : writer);
            limits.requireSteps(steps);
            ProtobufMeaning.change(reader, writer)
                    .ifPresent(change -> problem(reader, change + "; keep that as it is, or add a new field"));
        }
    }

    private static int constants(FieldDescriptor field) {
        return field.getJavaType() == JavaType.ENUM
                ? field.getEnumType().getValues().size()
                : 0;
    }

    private boolean compareTypes(FieldDescriptor reader, FieldDescriptor writer) {
        if (group(reader) != group(writer) || reader.isMapField() != writer.isMapField()) {
            return false;
        } else if (reader.getJavaType() != JavaType.MESSAGE) {
            return true;
        }
        Descriptor read = reader.getMessageType();
        Descriptor written = writer.getMessageType();
        if (reader.isMapField()) {
            return compareTypes(read.getField(0), written.getField(0))
                    && compareTypes(read.getField(1), written.getField(1));
        } else if (!localName(read).equals(localName(written))) {
            return false;
        }
        compareLater(new Pair(read, written));
        return true;
    }

    /** The type that stands for all those with the same encoding. */
    private static FieldDescriptor.Type group(FieldDescriptor field) {
        return switch (field.getType()) {
            case INT32, UINT32, UINT64, BOOL, ENUM -> FieldDescriptor.Type.INT64;
            case SINT32 -> FieldDescriptor.Type.SINT64;
            case SFIXED32 -> FieldDescriptor.Type.FIXED32;
            case SFIXED64 -> FieldDescriptor.Type.FIXED64;
            case STRING -> FieldDescriptor.Type.BYTES;
            default -> field.getType();
        };
    }

    private void removedMembers(Descriptor reader, OneofDescriptor written, boolean nameStays) {
        List<FieldDescriptor> removed = written.getFields().stream()
                .filter(member -> reader.findFieldByNumber(member.getNumber()) == null)
                .toList();
        if (!removed.isEmpty() && (nameStays || removed.size() < written.getFieldCount())) {
            problem(
                    written,
                    "the reader lacks " + names(removed)
                            + " of this oneof; keep all its members, or remove the whole oneof");
        }
    }

    private void joinedFields(OneofDescriptor read, Descriptor writer) {
        Map<GenericDescriptor, FieldDescriptor> byOrigin = new LinkedHashMap<>();
        for (FieldDescriptor member : read.getFields()) {
            FieldDescriptor written = writer.findFieldByNumber(member.getNumber());
            if (written != null) {
                byOrigin.putIfAbsent(
                        written.getContainingOneof() == null ? written : written.getContainingOneof(), member);
            }
        }
        if (byOrigin.size() > 1) {
            problem(
                    read,
                    "the writer can set " + names(List.copyOf(byOrigin.values()))
                            + " together, but the reader's oneof keeps only one; add new fields");
        }
    }

    private static String names(List<FieldDescriptor> fields) {
        return fields.stream().map(FieldDescriptor::getName).collect(Collectors.joining(", "));
    }

    private static String type(FieldDescriptor field) {
        if (field.isMapField()) {
            return "map<" + type(field.getMessageType().getField(0)) + ", "
                    + type(field.getMessageType().getField(1)) + ">";
        }
        return Declarations.keyword(field)
                + (field.getJavaType() == JavaType.MESSAGE ? " " + localName(field.getMessageType()) : "");
    }

    private static String localName(Descriptor type) {
        String prefix = type.getFile().getPackage();
        return type.getFullName().substring(prefix.isEmpty() ? 0 : prefix.length() + 1);
    }

    private void problem(GenericDescriptor where, String what) {
        if (problems.size() < PROBLEMS_MAX) {
            problems.add(where.getFullName() + ": " + what);
        }
    }
}
