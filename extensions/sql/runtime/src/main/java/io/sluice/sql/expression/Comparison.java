/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.expression;

import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.syntax.Operator;
import io.sluice.sql.type.Casts;
import io.sluice.sql.type.Coercion;
import io.sluice.sql.type.Decimals;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/** Chooses how two values are compared, by their types. A comparison with null does not hold. */
final class Comparison {
    private Comparison() {}

    static BiPredicate<Object, Object> of(Operator operator, Operand left, Operand right) {
        SqlType type = type(left.type(), right.type());
        boolean orders = operator != Operator.EQUAL && operator != Operator.NOT_EQUAL;
        if (orders && type.kind().isNested()) {
            throw new SqlException("Values of the type " + type + " have no order. Compare them with = or <>");
        }
        UnaryOperator<Object> first = conversion(left, type);
        UnaryOperator<Object> second = conversion(right, type);
        BiPredicate<Object, Object> test = test(operator, type);
        return (a, b) -> a != null && b != null && test.test(first.apply(a), second.apply(b));
    }

    private static SqlType type(SqlType a, SqlType b) {
        if (a.is(Kind.NULL) || b.is(Kind.NULL)) {
            throw new SqlException("A comparison with NULL never holds. Use IS NULL or IS NOT NULL");
        } else if (a.kind().isTime() && b.is(Kind.STRING)) {
            return a;
        } else if (b.kind().isTime() && a.is(Kind.STRING)) {
            return b;
        } else if ((a.is(Kind.DATE) && b.is(Kind.TIMESTAMP)) || (a.is(Kind.TIMESTAMP) && b.is(Kind.DATE))) {
            return SqlType.TIMESTAMP;
        }
        return Coercion.common(a, b)
                .orElseThrow(() -> new SqlException(a + " cannot be compared with " + b + ". Use CAST"));
    }

    private static UnaryOperator<Object> conversion(Operand operand, SqlType type) {
        // decimals of different scales compare as they are
        UnaryOperator<Object> cast =
                type.is(Kind.DECIMAL) ? value -> Decimals.of((Number) value) : Casts.between(operand.type(), type);
        Object known = operand.constant().map(Operand.Constant::value).orElse(null);
        if (known == null) {
            return cast;
        }
        Object converted = known instanceof String text ? parse(text, type) : cast.apply(known);
        return value -> converted;
    }

    /** A literal that is no time is the author's mistake, not a row's. */
    static Object parse(String text, SqlType type) {
        try {
            return Casts.between(SqlType.STRING, type).apply(text);
        } catch (RowException malformed) {
            throw new SqlException(malformed.getMessage());
        }
    }

    private static BiPredicate<Object, Object> test(Operator operator, SqlType type) {
        BiPredicate<Object, Object> equal = type.is(Kind.DECIMAL) ? (a, b) -> Values.compare(a, b) == 0 : Values::equal;
        return switch (operator) {
            case EQUAL -> equal;
            case NOT_EQUAL -> equal.negate();
            case LESS -> (a, b) -> Values.compare(a, b) < 0;
            case LESS_OR_EQUAL -> (a, b) -> Values.compare(a, b) <= 0;
            case GREATER -> (a, b) -> Values.compare(a, b) > 0;
            default -> (a, b) -> Values.compare(a, b) >= 0;
        };
    }
}
