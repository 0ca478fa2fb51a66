/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.type;

import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The type of a column or expression. {@link Kind} names the Java class of its values.
 *
 * @param arguments the element of an array, or the key and value of a map
 * @param fields of a struct
 */
public record SqlType(Kind kind, int precision, int scale, List<SqlType> arguments, List<Field> fields) {
    public static final SqlType NULL = of(Kind.NULL);
    public static final SqlType BOOLEAN = of(Kind.BOOLEAN);
    public static final SqlType INTEGER = of(Kind.INTEGER);
    public static final SqlType BIGINT = of(Kind.BIGINT);
    public static final SqlType DOUBLE = of(Kind.DOUBLE);
    public static final SqlType STRING = of(Kind.STRING);
    public static final SqlType BYTES = of(Kind.BYTES);
    public static final SqlType DATE = of(Kind.DATE);
    public static final SqlType TIME = of(Kind.TIME);
    public static final SqlType TIMESTAMP = of(Kind.TIMESTAMP);

    private static SqlType of(Kind kind) {
        return new SqlType(kind, 0, 0, List.of(), List.of());
    }

    public static SqlType decimal(int precision, int scale) {
        if (precision < 1 || scale < 0 || scale > precision) {
            throw new SqlException("DECIMAL(" + precision + ", " + scale
                    + ") is no type: the precision must be at least 1, and the scale between 0 and the precision");
        }
        return new SqlType(Kind.DECIMAL, precision, scale, List.of(), List.of());
    }

    public static SqlType array(SqlType element) {
        return new SqlType(Kind.ARRAY, 0, 0, List.of(element), List.of());
    }

    public static SqlType map(SqlType key, SqlType value) {
        return new SqlType(Kind.MAP, 0, 0, List.of(key, value), List.of());
    }

    public static SqlType struct(List<Field> fields) {
        Set<Name> names = new HashSet<>();
        for (Field field : fields) {
            if (!names.add(field.name())) {
                throw new SqlException("The struct has two fields named " + field.name());
            }
        }
        return new SqlType(Kind.STRUCT, 0, 0, List.of(), List.copyOf(fields));
    }

    public boolean is(Kind other) {
        return kind == other;
    }

    public SqlType element() {
        return arguments.get(0);
    }

    public SqlType key() {
        return arguments.get(0);
    }

    public SqlType value() {
        return arguments.get(1);
    }

    /** Whether this type, or one at any depth inside it, passes the test. */
    public boolean contains(Predicate<SqlType> test) {
        return test.test(this)
                || arguments.stream().anyMatch(type -> type.contains(test))
                || fields.stream().anyMatch(field -> field.type().contains(test));
    }

    /** Types that are built from each other can double with each step, so this stops counting at the limits. */
    public void requireWithin(Limits limits) {
        count(limits, 1, 0);
    }

    private int count(Limits limits, int depth, int before) {
        limits.require(Limits.Limit.NESTING, depth, "The depth of a type");
        limits.require(Limits.Limit.DECIMAL_DIGITS, precision, "The precision of a decimal");
        int total = before + fields.size() + Math.max(0, arguments.size() - 1);
        limits.require(Limits.Limit.COLUMNS, total, "The number of fields in a type");
        for (SqlType argument : arguments) {
            total = argument.count(limits, depth + 1, total);
        }
        for (Field field : fields) {
            total = field.type().count(limits, depth + 1, total);
        }
        return total;
    }

    SqlType asWritten() {
        return new SqlType(
                kind,
                precision,
                scale,
                arguments.stream().map(SqlType::asWritten).toList(),
                fields.stream().map(Field::asWritten).toList());
    }

    /** The type in the syntax of {@code CREATE STREAM}. */
    @Override
    public String toString() {
        return switch (kind) {
            case DECIMAL -> "DECIMAL(" + precision + ", " + scale + ")";
            case ARRAY -> "ARRAY<" + element() + ">";
            case MAP -> "MAP<" + key() + ", " + value() + ">";
            case STRUCT -> fields.stream().map(Field::toString).collect(Collectors.joining(", ", "STRUCT<", ">"));
            default -> kind.name();
        };
    }
}
