/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.avro;

import io.sluice.schemas.SchemaLimits;
import java.util.IdentityHashMap;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/**
 * Asks Avro's library whether one schema reads another, and explains the answer. The library cannot be interrupted, so
 * its steps are counted beforehand: it compares all branches of two unions, and lists a problem once for each path to it.
 */
final class AvroCompatibility {
    static final int EXPLAINED_MAX = 100;

    private final SchemaLimits limits;
    private final IdentityHashMap<Schema, IdentityHashMap<Schema, Long>> visited = new IdentityHashMap<>();
    private long steps;

    private AvroCompatibility(SchemaLimits limits) {
        this.limits = limits;
    }

    static List<String> problems(Schema reader, Schema writer, SchemaLimits limits) {
        new AvroCompatibility(limits).differences(reader, writer);
        List<String> unreadable =
                SchemaCompatibility.checkReaderWriterCompatibility(reader, writer)
                        .getResult()
                        .getIncompatibilities()
                        .stream()
                        .limit(EXPLAINED_MAX)
                        .map(problem -> path(reader, problem.getLocation()) + ": " + explain(problem))
                        .distinct()
                        .toList();
        return unreadable.isEmpty() ? AvroMeaning.problems(reader, writer) : unreadable;
    }

    /** The most problems that the library can list for a pair. */
    private long differences(Schema reader, Schema writer) {
        IdentityHashMap<Schema, Long> ofReader = visited.computeIfAbsent(reader, added -> new IdentityHashMap<>(2));
        Long known = ofReader.putIfAbsent(writer, 0L);
        long count = known == null ? compare(reader, writer) : known;
        ofReader.put(writer, count);
        steps += 1 + count;
        limits.requireSteps(steps);
        return count;
    }

    private long compare(Schema reader, Schema writer) {
        long count = 0;
        if (writer.isUnion()) {
            for (Schema branch : writer.getTypes()) {
                count += differences(reader, branch);
            }
            return count;
        } else if (reader.isUnion()) {
            count = 1;
            for (Schema branch : reader.getTypes()) {
                count = Math.min(count, differences(branch, writer));
            }
            return count;
        } else if (reader.getType() != writer.getType()) {
            return 1;
        }
        return switch (reader.getType()) {
            case ARRAY -> differences(reader.getElementType(), writer.getElementType());
            case MAP -> differences(reader.getValueType(), writer.getValueType());
            case RECORD -> compareFields(reader, writer);
            case ENUM -> {
                steps += (long) reader.getEnumSymbols().size()
                        + writer.getEnumSymbols().size();
                yield reader.equals(writer) ? 0 : 1;
            }
            case FIXED -> reader.equals(writer) ? 0 : 1;
            default -> 0;
        };
    }

    private long compareFields(Schema reader, Schema writer) {
        long count = SchemaCompatibility.schemaNameEquals(reader, writer) ? 0 : 1;
        for (Schema.Field field : reader.getFields()) {
            Schema.Field written = SchemaCompatibility.lookupWriterField(writer, field);
            if (written != null) {
                count += differences(field.schema(), written.schema());
            } else if (!field.hasDefaultValue()) {
                count++;
            }
            // The library copies its list of problems for each field, about a thousand in the time of a step.
            steps += 1 + field.aliases().size() + count / 1000;
        }
        return count;
    }

    /** The library's location has numbers, as in {@code /fields/2/type/items}. */
    private static String path(Schema reader, String location) {
        StringBuilder path = new StringBuilder("$");
        Schema at = reader;
        String previous = "";
        for (String step : location.split("/", -1)) {
            if (previous.equals("fields")
                    && at.getType() == Schema.Type.RECORD
                    && Integer.parseInt(step) < at.getFields().size()) {
                Schema.Field field = at.getFields().get(Integer.parseInt(step));
                path.append('.').append(field.name());
                at = field.schema();
            } else if (step.equals("items") && at.getType() == Schema.Type.ARRAY) {
                path.append("[*]");
                at = at.getElementType();
            } else if (step.equals("values") && at.getType() == Schema.Type.MAP) {
                path.append(".*");
                at = at.getValueType();
            }
            previous = step;
        }
        return path.toString();
    }

    private static String explain(SchemaCompatibility.Incompatibility problem) {
        Schema reader = problem.getReaderFragment();
        Schema writer = problem.getWriterFragment();
        return switch (problem.getType()) {
            case READER_FIELD_MISSING_DEFAULT_VALUE ->
                "the writer lacks this field. Give it a default in the reader, or an alias if it was renamed";
            case NAME_MISMATCH ->
                "the reader has the name " + reader.getFullName() + ". Give it the alias " + writer.getFullName();
            case FIXED_SIZE_MISMATCH ->
                "the reader has " + reader.getFixedSize() + " bytes and the writer " + writer.getFixedSize()
                        + ". Keep the size";
            case MISSING_ENUM_SYMBOLS ->
                "the reader lacks the symbols " + problem.getMessage() + ". Keep them, or give the enum a default";
            case MISSING_UNION_BRANCH ->
                "the reader's " + reader.getName() + " can't read every " + writer.getName()
                        + ". Keep each branch, and give new fields in it a default";
            case TYPE_MISMATCH ->
                "the reader's " + reader.getName() + " can't read the writer's " + writer.getName()
                        + ". Keep the type, or add a new field";
        };
    }
}
