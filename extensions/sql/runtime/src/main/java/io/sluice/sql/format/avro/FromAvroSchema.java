/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.avro;

import io.sluice.sql.Limits;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.schema.Inference;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/** Finds the SQL type of an Avro schema. */
final class FromAvroSchema {
    static final String INTERNAL_TYPE = "connect.internal.type";
    static final String MAP_ENTRY = "MapEntry";

    private final Inference inference;

    private FromAvroSchema(Limits limits) {
        this.inference = new Inference(limits);
    }

    /** @throws SqlException if the schema is recursive or too large */
    static SqlType of(Schema schema, Limits limits) {
        return new FromAvroSchema(limits).type(schema);
    }

    private SqlType type(Schema schema) {
        return switch (schema.getType()) {
            case NULL, STRING, ENUM -> SqlType.STRING;
            case BOOLEAN -> SqlType.BOOLEAN;
            case FLOAT, DOUBLE -> SqlType.DOUBLE;
            case INT, LONG -> whole(schema);
            case BYTES, FIXED ->
                schema.getLogicalType() instanceof LogicalTypes.Decimal decimal
                        ? inference.decimal(decimal.getPrecision(), decimal.getScale())
                        : SqlType.BYTES;
            case ARRAY, MAP, RECORD -> inference.inside(schema, schema.getName(), () -> nested(schema));
            case UNION -> union(schema);
        };
    }

    /** Times that are finer than milliseconds stay numbers, so that they lose nothing. */
    private static SqlType whole(Schema schema) {
        return switch (logicalName(schema)) {
            case "date" -> SqlType.DATE;
            case "time-millis" -> SqlType.TIME;
            case "timestamp-millis" -> SqlType.TIMESTAMP;
            default -> schema.getType() == Schema.Type.INT ? SqlType.INTEGER : SqlType.BIGINT;
        };
    }

    private SqlType nested(Schema schema) {
        if (schema.getType() == Schema.Type.RECORD) {
            List<Field> fields = new ArrayList<>();
            for (Schema.Field field : schema.getFields()) {
                fields.add(inference.field(field.name(), type(field.schema())));
            }
            return SqlType.struct(fields);
        } else if (schema.getType() == Schema.Type.MAP) {
            return SqlType.map(SqlType.STRING, type(schema.getValueType()));
        }
        Schema item = schema.getElementType();
        SqlType element = type(item);
        boolean isMap = isEntry(item)
                && (MAP_ENTRY.equals(item.getProp(INTERNAL_TYPE))
                        || item.getName().equals(MAP_ENTRY))
                && element.fields().get(0).type().is(Kind.STRING);
        return isMap ? SqlType.map(SqlType.STRING, element.fields().get(1).type()) : SqlType.array(element);
    }

    /** A real choice is a struct with a field for each branch. */
    private SqlType union(Schema schema) {
        List<Schema> branches = branches(schema);
        if (branches.size() < 2) {
            return branches.isEmpty() ? SqlType.STRING : type(branches.get(0));
        }
        List<Field> fields = new ArrayList<>();
        for (Schema branch : branches) {
            fields.add(inference.field(branch.getName(), type(branch)));
        }
        return SqlType.struct(fields);
    }

    /** What a value can be, apart from null. */
    static List<Schema> branches(Schema schema) {
        return (schema.isUnion() ? schema.getTypes().stream() : Stream.of(schema))
                .filter(branch -> branch.getType() != Schema.Type.NULL)
                .toList();
    }

    /** Whether an array of these can stand for a map. */
    static boolean isEntry(Schema item) {
        return item.getType() == Schema.Type.RECORD
                && item.getFields().size() == 2
                && fieldNames(item).equals(List.of("key", "value"));
    }

    static List<String> fieldNames(Schema record) {
        return record.getFields().stream().map(Schema.Field::name).toList();
    }

    private static String logicalName(Schema schema) {
        return schema.getLogicalType() == null ? "" : schema.getLogicalType().getName();
    }
}
