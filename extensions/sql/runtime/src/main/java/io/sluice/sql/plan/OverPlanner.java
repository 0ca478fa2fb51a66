/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import io.sluice.sql.Limits;
import io.sluice.sql.aggregate.InputKind;
import io.sluice.sql.expression.ExpressionCompiler;
import io.sluice.sql.source.PseudoColumn;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.syntax.Operator;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Moves the calls with {@code OVER} into steps, and rewrites the expressions around them. */
final class OverPlanner {
    private static final Node.Over ALL_ROWS = new Node.Over(false, OptionalLong.empty());

    private final Checker checker;
    private final Map<Expression, Expression> results = new HashMap<>();

    /** Calls with the same one share a step. */
    private record Frame(List<Expression> keys, Expression time, Node.Over rows) {}

    OverPlanner(Checker checker) {
        this.checker = checker;
    }

    Flow plan(Flow input, List<Expression> readers, Purpose purpose) {
        Map<Frame, List<Expression>> frames = readers.stream()
                .flatMap(reader -> asAggregates(reader).parts().stream())
                .filter(part -> part.node() instanceof Node.Over)
                .distinct()
                .collect(Collectors.groupingBy(
                        over -> new Frame(
                                over.operands().subList(2, over.operands().size()), over.operand(1), (Node.Over)
                                        over.node()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        checker.limits().require(Limits.Limit.JOINS, frames.size(), "The number of different OVER clauses");
        Flow flow = input;
        int number = 1;
        for (Map.Entry<Frame, List<Expression>> frame : frames.entrySet()) {
            if (input.shape().isTable() || purpose == Purpose.LOOKUP) {
                throw frame.getValue().get(0).mistake("OVER needs a stream, and EMIT CHANGES or a persistent query");
            }
            flow = step(flow, "over-" + number++, frame.getKey(), frame.getValue());
        }
        return flow;
    }

    private Flow step(Flow input, String name, Frame frame, List<Expression> overs) {
        ExpressionCompiler compiler = checker.over(input.shape());
        List<Field> added = new ArrayList<>();
        for (Expression over : overs) {
            if (checker.scope()
                    .entry(over.operand(1))
                    .filter(entry ->
                            entry.name().equals(PseudoColumn.ROWTIME.field().name()))
                    .isEmpty()) {
                throw over.operand(1)
                        .mistake("OVER takes only ORDER BY ROWTIME. TIMESTAMP in WITH makes a column the ROWTIME");
            } else if (!AggregatePlanner.isAggregate(over.operand(0))) {
                throw over.operand(0).mistake("OVER takes an aggregate, LAG or ROW_NUMBER");
            }
            Field column = checker.scope()
                    .generated(
                            "over " + (results.size() + 1),
                            compiler.aggregate(over.operand(0), InputKind.STREAM, checker.settings())
                                    .resultType());
            added.add(column);
            results.put(over, Expression.column(column.name()));
        }
        boolean moves = frame.keys().isEmpty()
                || !input.hasKey(frame.keys())
                || input.partitioning().isEmpty();
        Step step = new Step.Over(
                name,
                input.step(),
                frame.keys(),
                checker.keyTypes(frame.keys(), input.shape()),
                moves,
                overs.stream().map(over -> over.operand(0)).toList(),
                frame.time(),
                frame.rows(),
                input.shape().plus(added));
        return new Flow(step, input.keys(), input.partitions(), moves ? Optional.empty() : input.partitioning());
    }

    Expression rewrite(Expression expression) {
        return asAggregates(expression).rewrite(part -> Optional.ofNullable(results.get(part)));
    }

    /** {@code ROW_NUMBER} and {@code LAG} follow from aggregates over all rows so far. */
    private static Expression asAggregates(Expression expression) {
        return expression.rewrite(over -> over.as(Node.Over.class)
                .flatMap(frame -> over.operand(0).as(Node.Call.class))
                .flatMap(call -> {
                    List<Expression> arguments = over.operand(0).operands();
                    if (call.function().equals("ROW_NUMBER") && arguments.isEmpty()) {
                        return Optional.of(overAllRows(over, "COUNT"));
                    }
                    return call.function().equals("LAG") ? Optional.of(lag(over, arguments)) : Optional.empty();
                }));
    }

    private static Expression lag(Expression over, List<Expression> arguments) {
        Object distance = arguments.size() < 2
                ? (Object) 1
                : arguments
                        .get(1)
                        .as(Node.Literal.class)
                        .map(Node.Literal::value)
                        .orElse(null);
        if (arguments.isEmpty() || arguments.size() > 3 || !(distance instanceof Integer rows) || rows < 0) {
            throw over.operand(0)
                    .mistake(
                            "Write LAG(value), LAG(value, rows) or LAG(value, rows, default), where rows is a literal of at least 0");
        }
        Expression latest = overAllRows(
                over,
                "LATEST_BY_OFFSET",
                arguments.get(0),
                Expression.literal(SqlType.BIGINT, rows + 1L),
                Expression.literal(SqlType.BOOLEAN, false));
        Expression exists = new Expression(
                Operator.GREATER,
                List.of(overAllRows(over, "COUNT"), Expression.literal(SqlType.INTEGER, rows)),
                over.position());
        Expression oldest = new Expression(
                Operator.SUBSCRIPT, List.of(latest, Expression.literal(SqlType.INTEGER, 1)), over.position());
        return new Expression(
                Operator.CASE,
                List.of(
                        exists,
                        oldest,
                        arguments.size() == 3 ? arguments.get(2) : Expression.literal(SqlType.NULL, null)),
                over.position());
    }

    private static Expression overAllRows(Expression over, String function, Expression... arguments) {
        List<Expression> operands = new ArrayList<>(over.operands());
        operands.set(
                0,
                new Expression(
                        new Node.Call(function, false),
                        List.of(arguments),
                        over.operand(0).position()));
        return new Expression(ALL_ROWS, operands, over.position());
    }
}
