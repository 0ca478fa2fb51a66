/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.schema;

import io.sluice.sql.Limits;
import io.sluice.sql.SqlException;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.function.Supplier;

/** Keeps the type of one schema finite. Named types may contain themselves, or double in size at each level. */
public final class Inference {
    private final Set<Object> enclosing = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Limits limits;
    private int fields;

    public Inference(Limits limits) {
        this.limits = limits;
    }

    /** Translates a part of the schema that has parts itself. */
    public SqlType inside(Object part, String name, Supplier<SqlType> translation) {
        if (!enclosing.add(part)) {
            throw new SqlException("Its type " + name + " contains itself. List the columns as deep as you need them");
        }
        limits.require(Limits.Limit.NESTING, enclosing.size(), "Its nesting");
        SqlType type = translation.get();
        enclosing.remove(part);
        return type;
    }

    public Field field(String name, SqlType type) {
        countField();
        return Field.of(name, type);
    }

    public void countField() {
        if (++fields > limits.get(Limits.Limit.COLUMNS)) {
            throw new SqlException("It has too many fields: " + limits.describe(Limits.Limit.COLUMNS));
        }
    }

    public SqlType decimal(int precision, int scale) {
        limits.require(Limits.Limit.DECIMAL_DIGITS, precision, "The precision of a decimal");
        return SqlType.decimal(precision, scale);
    }

    /** The type that the parameters of Kafka Connect's decimals describe. Without a precision, it has 64 digits. */
    public SqlType decimal(String precision, String scale) {
        try {
            return decimal(
                    precision == null ? 64 : Integer.parseInt(precision), scale == null ? 0 : Integer.parseInt(scale));
        } catch (NumberFormatException malformed) {
            throw new SqlException("The precision and the scale of a decimal must be whole numbers");
        }
    }
}
