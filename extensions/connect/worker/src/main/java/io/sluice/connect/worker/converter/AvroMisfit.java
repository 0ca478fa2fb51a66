/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.avro.Schema;

/**
 * Finds a value that would be lost or change its meaning if it were written with another Avro schema. Avro's rules of
 * compatibility allow both: they drop fields, and take milliseconds for microseconds.
 */
final class AvroMisfit {
    private final Set<List<String>> comparedRecords = new HashSet<>();
    private final List<String> misfits = new ArrayList<>();

    private AvroMisfit() {}

    static Optional<String> between(Schema own, Schema other) {
        AvroMisfit search = new AvroMisfit();
        search.compare("$", own, other);
        return search.misfits.stream().findFirst();
    }

    private void compare(String path, Schema own, Schema other) {
        if (own.isUnion()) {
            own.getTypes().stream()
                    .filter(branch -> !branch.isNullable())
                    .forEach(branch -> compare(path, branch, other));
        } else if (other.isUnion()) {
            branchesFor(own, other).forEach(branch -> compare(path, own, branch));
        } else if (changesMeaning(own, other)) {
            misfits.add(path + " is " + describe(own) + ", but the schema has " + describe(other));
        } else if (own.getType() == other.getType()) {
            switch (own.getType()) {
                case ARRAY -> compare(path, own.getElementType(), other.getElementType());
                case MAP -> compare(path, own.getValueType(), other.getValueType());
                case RECORD -> compareFields(path, own, other);
                default -> {}
            }
        }
    }

    private void compareFields(String path, Schema own, Schema other) {
        if (comparedRecords.add(List.of(own.getFullName(), other.getFullName()))) {
            for (Schema.Field field : own.getFields()) {
                Schema.Field target = other.getField(field.name());
                if (target == null) {
                    misfits.add("it lacks the field " + path + "." + field.name());
                } else {
                    compare(path + "." + field.name(), field.schema(), target.schema());
                }
            }
        }
    }

    /** Without a branch of its own name, a value may end up in any. */
    private static List<Schema> branchesFor(Schema own, Schema union) {
        Integer named = union.getIndexNamed(own.getFullName());
        return named == null ? union.getTypes() : List.of(union.getTypes().get(named));
    }

    /** The encoder would take a string for base64. */
    private static boolean changesMeaning(Schema own, Schema other) {
        return own.getType() == Schema.Type.STRING
                ? describe(other).matches("bytes|fixed")
                : own.getLogicalType() != null
                        && other.getLogicalType() != null
                        && !describe(own).equals(describe(other));
    }

    /** A timestamp has the same number with and without a zone. */
    private static String describe(Schema type) {
        return type.getLogicalType() == null
                ? type.getType().getName()
                : type.getLogicalType().getName().replace("local-", "");
    }
}
