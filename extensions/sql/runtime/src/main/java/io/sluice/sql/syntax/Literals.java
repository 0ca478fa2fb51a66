/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import io.sluice.sql.Limits;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import io.sluice.sql.type.Decimals;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Makes expressions of numbers and of the values of parameters. */
public final class Literals {
    private Literals() {}

    /** Digits alone are an integer, digits with a point a decimal, and an exponent makes a double. */
    public static Expression number(String text, Limits limits) {
        try {
            if (text.matches("[+-]?\\d+")) {
                long value = Long.parseLong(text);
                return value == (int) value
                        ? Expression.literal(SqlType.INTEGER, (int) value)
                        : Expression.literal(SqlType.BIGINT, value);
            }
            limits.require(
                    Limit.DECIMAL_DIGITS,
                    text.chars().filter(Character::isDigit).count(),
                    "The number of digits");
            BigDecimal value = new BigDecimal(text);
            if (!text.contains("e") && !text.contains("E")) {
                return Expression.literal(Decimals.typeOf(value), value);
            }
            if (Double.isFinite(Double.parseDouble(text))) {
                return Expression.literal(SqlType.DOUBLE, Double.parseDouble(text));
            }
            throw new SqlException(RowException.quote(text) + " is too large for a DOUBLE");
        } catch (NumberFormatException malformed) {
            throw new SqlException(RowException.quote(text)
                    + (text.matches("[+-]?\\d+")
                            ? " is too large for a BIGINT. Add .0 to make it a DECIMAL"
                            : " is no number"));
        }
    }

    /** A list becomes an array, and a map a struct. */
    static Expression parameter(Object value, Limits limits, int depth) {
        limits.require(Limit.NESTING, depth, "The depth of a parameter");
        if (value instanceof Number number) {
            return number(number.toString(), limits);
        } else if (value instanceof List<?> list) {
            return new Expression(Operator.ARRAY, parameters(list, limits, depth), null);
        } else if (value instanceof Map<?, ?> map) {
            List<Name> names = map.keySet().stream()
                    .map(key -> Name.unquoted(key.toString()))
                    .toList();
            return new Expression(new Node.Struct(names), parameters(map.values(), limits, depth), null);
        } else if (value instanceof Boolean) {
            return Expression.literal(SqlType.BOOLEAN, value);
        }
        return value == null
                ? Expression.literal(SqlType.NULL, null)
                : Expression.literal(SqlType.STRING, value.toString());
    }

    private static List<Expression> parameters(Collection<?> values, Limits limits, int depth) {
        return values.stream().map(value -> parameter(value, limits, depth + 1)).toList();
    }
}
