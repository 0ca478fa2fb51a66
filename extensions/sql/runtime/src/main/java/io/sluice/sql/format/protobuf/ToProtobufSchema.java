/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.protobuf;

import io.sluice.sql.SqlException;
import io.sluice.sql.format.Encoding;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.schema.Describable;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Describes columns in Protobuf, with the names and types that the consumers of ksqlDB's topics expect. */
final class ToProtobufSchema {
    /** How a field shows that it is null. */
    private enum Nulls {
        AS_ZERO,
        OPTIONAL,
        WRAPPER
    }

    private final Layout layout;
    private final Nulls nulls;
    private final Set<String> imports = new TreeSet<>();
    private int unnamed;

    private ToProtobufSchema(Layout layout) {
        this.layout = layout;
        this.nulls = layout.encoding()
                .option(Encoding.NULLABLE_REPRESENTATION)
                .map(ToProtobufSchema::nulls)
                .orElse(Nulls.AS_ZERO);
    }

    private static Nulls nulls(String option) {
        if (!option.matches("(?i)OPTIONAL|WRAPPER")) {
            throw new SqlException(Encoding.NULLABLE_REPRESENTATION + " must be OPTIONAL or WRAPPER, not "
                    + RowException.quote(option));
        }
        return Nulls.valueOf(option.toUpperCase(Locale.ROOT));
    }

    static String of(Layout layout) {
        if (layout.encoding().bare()) {
            throw new SqlException("Protobuf always puts a column into a message. Remove WRAP_SINGLE_VALUE");
        }
        Describable.requireTextKeys(layout);
        return new ToProtobufSchema(layout).file();
    }

    private String file() {
        String name = Describable.fullName(layout).orElseGet(this::nextName);
        int dot = name.lastIndexOf('.');
        String message = message(name.substring(dot + 1), layout.fields());
        return "syntax = \"proto3\";\n"
                + (dot < 0 ? "" : "package " + name.substring(0, dot) + ";\n")
                + imports.stream().map(path -> "import \"" + path + "\";\n").collect(Collectors.joining())
                + message;
    }

    private String nextName() {
        return "ConnectDefault" + ++unnamed;
    }

    private String message(String name, List<Field> fields) {
        StringBuilder text = new StringBuilder("message " + name + " {\n");
        StringBuilder nested = new StringBuilder();
        for (int i = 0; i < fields.size(); i++) {
            Field field = fields.get(i);
            SqlType type = field.type();
            SqlType single = type.is(Kind.ARRAY) ? type.element() : type;
            if (type.is(Kind.ARRAY) && (single.is(Kind.ARRAY) || single.is(Kind.MAP))) {
                throw new SqlException("Protobuf cannot hold the type " + type + " of "
                        + field.name().sql() + ". Put the inner " + single.kind() + " into a STRUCT");
            }
            text.append(label(type))
                    .append(type(single, nested))
                    .append(' ')
                    .append(Describable.identifier(field.name(), layout))
                    .append(" = ")
                    .append(i + 1)
                    .append(single.is(Kind.DECIMAL) ? digits(single) : "")
                    .append(";\n");
        }
        return text.append(nested).append("}\n").toString();
    }

    private String label(SqlType type) {
        if (type.is(Kind.ARRAY) || type.is(Kind.MAP)) {
            return "repeated ";
        }
        return nulls == Nulls.OPTIONAL ? "optional " : "";
    }

    private String digits(SqlType decimal) {
        imports.add("confluent/meta.proto");
        return " [(confluent.field_meta) = { params: [{ key: \"precision\", value: \"" + decimal.precision()
                + "\" }, { key: \"scale\", value: \"" + decimal.scale() + "\" }] }]";
    }

    /** @param nested gets the message that the type needs */
    private String type(SqlType type, StringBuilder nested) {
        return switch (type.kind()) {
            case BOOLEAN -> scalar("bool", "BoolValue");
            case INTEGER -> scalar("int32", "Int32Value");
            case BIGINT -> scalar("int64", "Int64Value");
            case DOUBLE -> scalar("double", "DoubleValue");
            case STRING -> scalar("string", "StringValue");
            case BYTES -> scalar("bytes", "BytesValue");
            case DECIMAL -> imported("confluent/type/decimal.proto", "confluent.type.Decimal");
            case DATE -> imported("google/type/date.proto", "google.type.Date");
            case TIME -> imported("google/type/timeofday.proto", "google.type.TimeOfDay");
            case TIMESTAMP -> imported("google/protobuf/timestamp.proto", "google.protobuf.Timestamp");
            case STRUCT -> declare(nextName(), type.fields(), nested);
            // unlike Protobuf's own maps, these entries can hold an array or a map
            case MAP ->
                declare(
                        nextName() + "Entry",
                        List.of(Field.of("key", type.key()), Field.of("value", type.value())),
                        nested);
            case ARRAY, NULL -> throw new SqlException("Protobuf cannot hold the type " + type);
        };
    }

    private String declare(String name, List<Field> fields, StringBuilder nested) {
        nested.append(message(name, fields));
        return name;
    }

    private String scalar(String type, String wrapper) {
        return nulls == Nulls.WRAPPER ? imported("google/protobuf/wrappers.proto", "google.protobuf." + wrapper) : type;
    }

    private String imported(String path, String type) {
        imports.add(path);
        return type;
    }
}
