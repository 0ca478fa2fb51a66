/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.expression;

import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Evaluator;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.syntax.Operator;
import io.sluice.sql.type.Coercion;
import io.sluice.sql.type.Decimals;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.Numbers;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.util.function.BinaryOperator;
import java.util.function.DoubleBinaryOperator;
import java.util.function.LongBinaryOperator;

/** The operators on numbers, and those that join text. A null operand gives null, and a result that does not fit is an error. */
final class Arithmetic {
    private Arithmetic() {}

    @FunctionalInterface
    private interface Operation {
        Object apply(Object a, Object b, Evaluation evaluation);
    }

    static Operand of(Operator operator, Operand left, Operand right) {
        if (operator == Operator.ADD
                && left.type().is(Kind.STRING)
                && right.type().is(Kind.STRING)) {
            return concatenate(left, right);
        }
        if (!left.type().kind().isNumber() || !right.type().kind().isNumber()) {
            throw new SqlException("The operator " + operator.symbol() + " does not take " + left.type() + " and "
                    + right.type() + ". Use CAST");
        }
        SqlType common = Coercion.common(left.type(), right.type()).orElseThrow();
        return switch (common.kind()) {
            case INTEGER -> binary(common, left, right, integers(operator));
            case BIGINT -> binary(common, left, right, longs(operator));
            case DOUBLE -> binary(common, left, right, doubles(operator));
            default -> decimals(operator, left, right);
        };
    }

    static Operand concatenate(Operand left, Operand right) {
        SqlType type = Coercion.common(left.type(), right.type())
                .filter(common -> common.is(Kind.STRING) || common.is(Kind.BYTES))
                .orElseThrow(() -> new SqlException(
                        "The operator || does not take " + left.type() + " and " + right.type() + ". Use CAST"));
        return binary(type, left, right, (a, b, row) -> {
            if (a instanceof String text) {
                row.requireSize((long) text.length() + ((String) b).length());
                return text.concat((String) b);
            }
            int size = Values.bytes(a).length + Values.bytes(b).length;
            row.requireSize(size);
            return ByteBuffer.allocate(size)
                    .put(Values.bytes(a))
                    .put(Values.bytes(b))
                    .rewind();
        });
    }

    static Operand negate(Operand operand) {
        SqlType type = operand.type();
        Evaluator inner = operand.evaluator();
        return switch (type.kind()) {
            case INTEGER, BIGINT -> of(Operator.SUBTRACT, Operand.constant(SqlType.INTEGER, 0), operand);
            case DOUBLE -> new Operand(type, row -> inner.evaluate(row) instanceof Double x ? -x : null);
            case DECIMAL -> new Operand(type, row -> inner.evaluate(row) instanceof BigDecimal x ? x.negate() : null);
            default -> throw new SqlException("The operator - does not take " + type);
        };
    }

    private static Operand binary(SqlType type, Operand left, Operand right, Operation operation) {
        Evaluator first = left.evaluator();
        Evaluator second = right.evaluator();
        return new Operand(type, row -> {
            Object a = first.evaluate(row);
            Object b = second.evaluate(row);
            return a == null || b == null ? null : operation.apply(a, b, row);
        });
    }

    private static LongBinaryOperator exact(Operator operator) {
        return switch (operator) {
            case ADD -> Math::addExact;
            case SUBTRACT -> Math::subtractExact;
            case MULTIPLY -> Math::multiplyExact;
            case DIVIDE -> (a, b) -> Math.divideExact(a, divisor(b));
            default -> (a, b) -> a % divisor(b);
        };
    }

    private static long divisor(long value) {
        if (value == 0) {
            throw new RowException("Division by zero");
        }
        return value;
    }

    private static Operation integers(Operator operator) {
        LongBinaryOperator operation = exact(operator);
        return (a, b, row) -> Numbers.toInt(operation.applyAsLong((int) a, (int) b));
    }

    private static Operation longs(Operator operator) {
        LongBinaryOperator operation = exact(operator);
        return (a, b, row) -> {
            try {
                return operation.applyAsLong(((Number) a).longValue(), ((Number) b).longValue());
            } catch (ArithmeticException overflow) {
                throw RowException.overflow(a + " " + operator.symbol() + " " + b, SqlType.BIGINT);
            }
        };
    }

    private static Operation doubles(Operator operator) {
        DoubleBinaryOperator operation = switch (operator) {
            case ADD -> (a, b) -> a + b;
            case SUBTRACT -> (a, b) -> a - b;
            case MULTIPLY -> (a, b) -> a * b;
            case DIVIDE -> (a, b) -> a / divisor(a, b);
            default -> (a, b) -> a % divisor(a, b);
        };
        return (first, second, row) -> {
            double a = ((Number) first).doubleValue();
            double b = ((Number) second).doubleValue();
            double result = operation.applyAsDouble(a, b);
            if (Double.isInfinite(result) && Double.isFinite(a) && Double.isFinite(b)) {
                throw RowException.overflow(a + " " + operator.symbol() + " " + b, SqlType.DOUBLE);
            }
            return result;
        };
    }

    private static double divisor(double dividend, double value) {
        divisor(value == 0 && !Double.isNaN(dividend) ? 0 : 1);
        return value;
    }

    private static Operand decimals(Operator operator, Operand left, Operand right) {
        SqlType type = decimalType(operator, Decimals.widen(left.type()), Decimals.widen(right.type()));
        BinaryOperator<BigDecimal> operation = switch (operator) {
            case ADD -> BigDecimal::add;
            case SUBTRACT -> BigDecimal::subtract;
            case MULTIPLY -> BigDecimal::multiply;
            case DIVIDE -> (a, b) -> a.divide(divisor(b), type.scale(), RoundingMode.HALF_UP);
            default -> (a, b) -> a.remainder(divisor(b));
        };
        return binary(
                type,
                left,
                right,
                (a, b, row) -> operation
                        .apply(Decimals.of((Number) a), Decimals.of((Number) b))
                        .setScale(type.scale(), RoundingMode.HALF_UP));
    }

    private static BigDecimal divisor(BigDecimal value) {
        divisor(value.signum());
        return value;
    }

    private static SqlType decimalType(Operator operator, SqlType a, SqlType b) {
        int wholeA = a.precision() - a.scale();
        int wholeB = b.precision() - b.scale();
        int scale = switch (operator) {
            case MULTIPLY -> a.scale() + b.scale();
            case DIVIDE -> Math.max(6, a.scale() + b.precision() + 1);
            default -> Math.max(a.scale(), b.scale());
        };
        int whole = switch (operator) {
            case MULTIPLY -> wholeA + wholeB + 1;
            case DIVIDE -> wholeA + b.scale();
            case REMAINDER -> Math.min(wholeA, wholeB);
            default -> Math.max(wholeA, wholeB) + 1;
        };
        return SqlType.decimal(whole + scale, scale);
    }
}
