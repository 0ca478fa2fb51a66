/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.expression;

import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Evaluator;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.syntax.Operator;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;

/** {@code AND}, {@code OR}, {@code NOT} and {@code CASE}, in which null means unknown. They evaluate no more than decides the result. */
final class Logic {
    private Logic() {}

    static Operand of(Operator operator, List<Operand> operands) {
        Evaluator[] parts = evaluators(operands);
        if (operator == Operator.NOT) {
            return new Operand(SqlType.BOOLEAN, row -> parts[0].evaluate(row) instanceof Boolean truth ? !truth : null);
        }
        boolean decisive = operator == Operator.OR;
        return new Operand(SqlType.BOOLEAN, row -> {
            boolean isUnknown = false;
            for (Evaluator part : parts) {
                if (!(part.evaluate(row) instanceof Boolean truth)) {
                    isUnknown = true;
                } else if (truth == decisive) {
                    return decisive;
                }
            }
            return isUnknown ? null : !decisive;
        });
    }

    private static boolean holds(Evaluator condition, Evaluation row) {
        return Boolean.TRUE.equals(condition.evaluate(row));
    }

    static Operand searchedCase(List<Operand> operands) {
        List<Operand> conditions = ExpressionCompiler.everySecond(operands, 0);
        for (Operand condition : conditions) {
            if (!condition.type().is(Kind.BOOLEAN)) {
                throw new SqlException("WHEN needs a condition, not " + condition.type());
            }
        }
        Evaluator[] tests = evaluators(conditions);
        return choice(operands, row -> {
            int branch = 0;
            while (branch < tests.length && !holds(tests[branch], row)) {
                branch++;
            }
            return branch;
        });
    }

    static Operand simpleCase(List<Operand> operands) {
        Operand subject = operands.get(0);
        List<Operand> branches = operands.subList(1, operands.size());
        List<Operand> candidates = ExpressionCompiler.everySecond(branches, 0);
        List<BiPredicate<Object, Object>> equal = candidates.stream()
                .map(candidate -> Comparison.of(Operator.EQUAL, subject, candidate))
                .toList();
        Evaluator[] values = evaluators(candidates);
        return choice(branches, row -> {
            Object value = subject.evaluator().evaluate(row);
            int branch = 0;
            while (branch < values.length && !equal.get(branch).test(value, values[branch].evaluate(row))) {
                branch++;
            }
            return branch;
        });
    }

    private static Operand choice(List<Operand> branches, ToIntFunction<Evaluation> choose) {
        List<Operand> results = new ArrayList<>(ExpressionCompiler.everySecond(branches, 1));
        results.add(branches.get(branches.size() - 1));
        List<Operand> alike = CommonType.of(results);
        if (alike.get(0).type().is(Kind.NULL)) {
            throw new SqlException("Every result of CASE is NULL, so it has no type. Use CAST(NULL AS type)");
        }
        Evaluator[] evaluators = evaluators(alike);
        return new Operand(alike.get(0).type(), row -> evaluators[choose.applyAsInt(row)].evaluate(row));
    }

    static Evaluator[] evaluators(List<Operand> operands) {
        return operands.stream().map(Operand::evaluator).toArray(Evaluator[]::new);
    }
}
