/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.avro;

import io.sluice.schemas.ConnectTypes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/** Finds the values that a reader would take for other values. Avro's own rules miss them, because they ignore logical types. */
final class AvroMeaning {
    private final IdentityHashMap<Schema, Set<Schema>> visited = new IdentityHashMap<>();
    private final List<String> path = new ArrayList<>(List.of("$"));
    private final List<String> problems = new ArrayList<>();

    private AvroMeaning() {}

    /** It visits no pair that {@link AvroCompatibility} has not counted. */
    static List<String> problems(Schema reader, Schema writer) {
        AvroMeaning check = new AvroMeaning();
        check.compare(reader, writer);
        return check.problems;
    }

    private void compare(Schema reader, Schema writer) {
        if (problems.size() == AvroCompatibility.EXPLAINED_MAX
                || !visited.computeIfAbsent(reader, _ -> Collections.newSetFromMap(new IdentityHashMap<>(2)))
                        .add(writer)) {
            return;
        }
        if (writer.isUnion()) {
            writer.getTypes().forEach(branch -> compare(reader, branch));
        } else if (reader.isUnion()) {
            branchFor(writer, reader).ifPresent(branch -> compare(branch, writer));
        } else if (differ(reader, writer) || rounds(reader.getType(), writer.getType())) {
            problems.add(String.join("", path) + ": the reader has " + describe(reader) + " and the writer "
                    + describe(writer) + ", so values would change. Keep the type, or add a new field");
        } else if (reader.getType() == writer.getType()) {
            switch (reader.getType()) {
                case ARRAY -> compareAt("[*]", reader.getElementType(), writer.getElementType());
                case MAP -> compareAt(".*", reader.getValueType(), writer.getValueType());
                case RECORD -> reader.getFields().forEach(field -> compareField(field, writer));
                default -> {}
            }
        }
    }

    private void compareField(Schema.Field field, Schema writer) {
        Schema.Field written = SchemaCompatibility.lookupWriterField(writer, field);
        if (written != null) {
            compareAt("." + field.name(), field.schema(), written.schema());
        }
    }

    private void compareAt(String step, Schema reader, Schema writer) {
        path.add(step);
        compare(reader, writer);
        path.removeLast();
    }

    /** Avro prefers the branch of the same name, and then takes the first that can read the value. */
    private static Optional<Schema> branchFor(Schema writer, Schema union) {
        Integer named = union.getIndexNamed(writer.getFullName());
        return named != null
                ? Optional.of(union.getTypes().get(named))
                : union.getTypes().stream()
                        .filter(branch -> branch.getType() == writer.getType()
                                ? SchemaCompatibility.schemaNameEquals(branch, writer)
                                : promotions(writer).contains(branch.getType()))
                        .findFirst();
    }

    private static List<Schema.Type> promotions(Schema writer) {
        return switch (writer.getType()) {
            case INT -> List.of(Schema.Type.LONG, Schema.Type.FLOAT, Schema.Type.DOUBLE);
            case LONG -> List.of(Schema.Type.FLOAT, Schema.Type.DOUBLE);
            case FLOAT -> List.of(Schema.Type.DOUBLE);
            case STRING -> List.of(Schema.Type.BYTES);
            case BYTES -> List.of(Schema.Type.STRING);
            default -> List.of();
        };
    }

    /** A number stays the same when it gains or loses a unit. The bytes of a decimal are a number only with its type. */
    private static boolean differ(Schema reader, Schema writer) {
        boolean matters = isDecimal(reader)
                || isDecimal(writer)
                || (unit(reader).isPresent() && unit(writer).isPresent());
        return matters && !describe(reader).equals(describe(writer));
    }

    /** Avro allows these promotions, although a float has 24 bits and a double 53. */
    private static boolean rounds(Schema.Type reader, Schema.Type writer) {
        return (reader == Schema.Type.FLOAT && (writer == Schema.Type.INT || writer == Schema.Type.LONG))
                || (reader == Schema.Type.DOUBLE && writer == Schema.Type.LONG);
    }

    private static boolean isDecimal(Schema type) {
        return type.getLogicalType() != null && type.getLogicalType().getName().endsWith("decimal");
    }

    /** A timestamp has the same number with and without a zone. */
    private static Optional<String> unit(Schema type) {
        return TimeType.of(type) != null
                ? Optional.of(type.getLogicalType().getName().replace("local-", ""))
                : ConnectTypes.unit(type.getProp("connect.name"));
    }

    private static String describe(Schema type) {
        if (type.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            return "a decimal of scale " + decimal.getScale();
        }
        return isDecimal(type) ? type.getLogicalType().getName() : unit(type).orElse(type.getName());
    }
}
