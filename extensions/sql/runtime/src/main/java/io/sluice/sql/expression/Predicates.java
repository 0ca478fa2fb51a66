/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.expression;

import io.sluice.sql.evaluation.Evaluator;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.syntax.Operator;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/** The tests of values. Each evaluates its subject once, and is null if a null leaves its result unknown. */
final class Predicates {
    private Predicates() {}

    private static Operand test(Evaluator evaluator) {
        return new Operand(SqlType.BOOLEAN, evaluator);
    }

    static Operand compare(Operator operator, List<Operand> sides) {
        BiPredicate<Object, Object> holds = Comparison.of(operator, sides.get(0), sides.get(1));
        Evaluator left = sides.get(0).evaluator();
        Evaluator right = sides.get(1).evaluator();
        return test(row -> known(holds, left.evaluate(row), right.evaluate(row)));
    }

    private static Boolean known(BiPredicate<Object, Object> holds, Object a, Object b) {
        return (a == null || b == null) ? null : holds.test(a, b);
    }

    static Operand distinct(List<Operand> sides) {
        BiPredicate<Object, Object> equal =
                sides.stream().anyMatch(side -> side.type().is(Kind.NULL))
                        ? (a, b) -> false
                        : Comparison.of(Operator.EQUAL, sides.get(0), sides.get(1));
        Evaluator left = sides.get(0).evaluator();
        Evaluator right = sides.get(1).evaluator();
        return test(row -> {
            Object a = left.evaluate(row);
            Object b = right.evaluate(row);
            return (a != null || b != null) && !equal.test(a, b);
        });
    }

    static Operand isNull(Operand operand) {
        Evaluator value = operand.evaluator();
        return test(row -> value.evaluate(row) == null);
    }

    static Operand between(List<Operand> operands) {
        BiPredicate<Object, Object> above = Comparison.of(Operator.GREATER_OR_EQUAL, operands.get(0), operands.get(1));
        BiPredicate<Object, Object> below = Comparison.of(Operator.LESS_OR_EQUAL, operands.get(0), operands.get(2));
        Evaluator subject = operands.get(0).evaluator();
        Evaluator low = operands.get(1).evaluator();
        Evaluator high = operands.get(2).evaluator();
        return test(row -> {
            Object value = subject.evaluate(row);
            Boolean isAbove = known(above, value, low.evaluate(row));
            if (Boolean.FALSE.equals(isAbove)) {
                return false;
            }
            Boolean isBelow = known(below, value, high.evaluate(row));
            return Boolean.TRUE.equals(isBelow) ? isAbove : isBelow;
        });
    }

    /** @param operands all of one type */
    static Operand in(List<Operand> operands) {
        SqlType type = operands.get(0).type();
        // a decimal in a row may have fewer zeros at its end than its type, and 0.0 equals -0.0
        UnaryOperator<Object> normal = switch (type.kind()) {
            case DECIMAL -> value -> value == null ? null : ((BigDecimal) value).stripTrailingZeros();
            case DOUBLE -> Values::canonical;
            default -> UnaryOperator.identity();
        };
        Set<Object> constants = new HashSet<>();
        List<Evaluator> others = new ArrayList<>();
        for (Operand candidate : operands.subList(1, operands.size())) {
            candidate
                    .constant()
                    .ifPresentOrElse(
                            known -> constants.add(normal.apply(known.value())),
                            () -> others.add(candidate.evaluator()));
        }
        Evaluator subject = operands.get(0).evaluator();
        return test(row -> {
            Object value = normal.apply(subject.evaluate(row));
            if (value == null) {
                return null;
            } else if (constants.contains(value)) {
                return true;
            }
            boolean isUnknown = constants.contains(null);
            for (Evaluator other : others) {
                Object candidate = normal.apply(other.evaluate(row));
                if (value.equals(candidate)) {
                    return true;
                }
                isUnknown |= candidate == null;
            }
            return isUnknown ? null : false;
        });
    }
}
