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
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.function.BinaryOperator;
import java.util.function.DoubleBinaryOperator;
import java.util.function.LongBinaryOperator;

/** The operators on numbers, and {@code +} on text. Integers wrap as in Java, and each overflow is counted. */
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
            return new Operand(SqlType.STRING, row -> {
                // a null becomes the text "null", as in ksqlDB
                String a = String.valueOf(left.evaluator().evaluate(row));
                String b = String.valueOf(right.evaluator().evaluate(row));
                row.requireSize((long) a.length() + b.length());
                return a.concat(b);
            });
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

    static Operand negate(Operand operand) {
        SqlType type = operand.type();
        Evaluator inner = operand.evaluator();
        return switch (type.kind()) {
            case INTEGER, BIGINT -> of(Operator.SUBTRACT, Operand.constant(SqlType.INTEGER, 0), operand);
            case DOUBLE -> new Operand(type, row -> -(double) NullOperand.require(inner.evaluate(row)));
            case DECIMAL -> new Operand(type, row -> ((BigDecimal) NullOperand.require(inner.evaluate(row))).negate());
            default -> throw new SqlException("The operator - does not take " + type);
        };
    }

    private static Operand binary(SqlType type, Operand left, Operand right, Operation operation) {
        Evaluator first = left.evaluator();
        Evaluator second = right.evaluator();
        return new Operand(
                type,
                row -> operation.apply(
                        NullOperand.require(first.evaluate(row)), NullOperand.require(second.evaluate(row)), row));
    }

    private static LongBinaryOperator wrapping(Operator operator) {
        return switch (operator) {
            case ADD -> (a, b) -> a + b;
            case SUBTRACT -> (a, b) -> a - b;
            case MULTIPLY -> (a, b) -> a * b;
            case DIVIDE -> (a, b) -> a / divisor(b);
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
        LongBinaryOperator operation = wrapping(operator);
        return (a, b, row) -> {
            long exact = operation.applyAsLong((int) a, (int) b);
            if (exact != (int) exact) {
                row.problems().overflow();
            }
            return (int) exact;
        };
    }

    private static Operation longs(Operator operator) {
        LongBinaryOperator operation = wrapping(operator);
        return (first, second, row) -> {
            long a = ((Number) first).longValue();
            long b = ((Number) second).longValue();
            long result = operation.applyAsLong(a, b);
            boolean wrapped = switch (operator) {
                case ADD -> ((a ^ result) & (b ^ result)) < 0;
                case SUBTRACT -> ((a ^ b) & (a ^ result)) < 0;
                case MULTIPLY -> Math.multiplyHigh(a, b) != result >> 63;
                case DIVIDE -> a == Long.MIN_VALUE && b == -1;
                default -> false;
            };
            if (wrapped) {
                row.problems().overflow();
            }
            return result;
        };
    }

    private static Operation doubles(Operator operator) {
        DoubleBinaryOperator operation = switch (operator) {
            case ADD -> (a, b) -> a + b;
            case SUBTRACT -> (a, b) -> a - b;
            case MULTIPLY -> (a, b) -> a * b;
            case DIVIDE -> (a, b) -> a / b;
            default -> (a, b) -> a % b;
        };
        return (a, b, row) -> operation.applyAsDouble(((Number) a).doubleValue(), ((Number) b).doubleValue());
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
