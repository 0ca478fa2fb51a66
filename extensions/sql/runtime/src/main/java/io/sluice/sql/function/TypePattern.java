/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A type in a signature. Its name is that of a {@link Kind}, a variable, {@link #UNIT} or {@link #LAMBDA}.
 *
 * @param arguments of an array, map or struct; or the parameters of a lambda, and then its result
 * @param fields the names of a struct's arguments
 */
record TypePattern(String name, List<TypePattern> arguments, List<String> fields) {
    static final String UNIT = "TIME_UNIT";
    static final String LAMBDA = "=>";

    /** The variable for any type that is not nested. */
    static final String PRIMITIVE = "PRIMITIVE";

    /** The variable for a decimal type of any precision and scale. */
    static final String DECIMAL = "DECIMAL";

    boolean is(String other) {
        return name.equals(other);
    }

    /** A single letter stands for any type. */
    boolean isVariable() {
        return name.length() == 1 || is(PRIMITIVE) || is(DECIMAL);
    }

    /** A variable that only met the literal {@code NULL} has that type. */
    SqlType resolve(Map<String, SqlType> variables) {
        if (isVariable()) {
            return variables.getOrDefault(name, SqlType.NULL);
        }
        List<SqlType> types =
                arguments.stream().map(pattern -> pattern.resolve(variables)).toList();
        Kind kind = Kind.valueOf(name);
        if (kind == Kind.STRUCT) {
            return SqlType.struct(IntStream.range(0, types.size())
                    .mapToObj(i -> Field.of(fields.get(i), types.get(i)))
                    .toList());
        }
        return new SqlType(kind, 0, 0, types, List.of());
    }
}
