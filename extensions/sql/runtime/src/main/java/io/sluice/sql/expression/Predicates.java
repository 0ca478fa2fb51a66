/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.expression;

import io.sluice.sql.evaluation.Evaluator;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.syntax.Operator;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/** The tests of values. Each is true or false, never null, and evaluates its subject once. */
final class Predicates {
    private Predicates() {}

    private static Operand test(Evaluator evaluator) {
        return new Operand(SqlType.BOOLEAN, evaluator);
    }

    static Operand compare(Operator operator, List<Operand> sides) {
        BiPredicate<Object, Object> holds = Comparison.of(operator, sides.get(0), sides.get(1));
        Evaluator left = sides.get(0).evaluator();
        Evaluator right = sides.get(1).evaluator();
        return test(row -> holds.test(left.evaluate(row), right.evaluate(row)));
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
            return above.test(value, low.evaluate(row)) && below.test(value, high.evaluate(row));
        });
    }

    /** @param operands all of one type */
    static Operand in(List<Operand> operands) {
        SqlType type = operands.get(0).type();
        // a decimal in a row may have fewer zeros at its end than its type, and 0.0 equals -0.0
        UnaryOperator<Object> normal = switch (type.kind()) {
            case DECIMAL -> value -> value == null ? null : ((BigDecimal) value).stripTrailingZeros();
            case DOUBLE -> value -> value == null ? null : (Object) ((double) value + 0.0);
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
                return false;
            }
            boolean found = constants.contains(value);
            for (int i = 0; !found && i < others.size(); i++) {
                found = value.equals(normal.apply(others.get(i).evaluate(row)));
            }
            return found;
        });
    }
}
