/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import io.sluice.sql.SqlException;
import io.sluice.sql.aggregate.Aggregates;
import io.sluice.sql.expression.ExpressionCompiler;
import io.sluice.sql.plan.Flow.KeyColumn;
import io.sluice.sql.source.PseudoColumn;
import io.sluice.sql.source.Windowing;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.syntax.Window;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Plans {@code GROUP BY}, and rewrites the expressions that follow it, so that they read its results. */
final class AggregatePlanner {
    private final Checker checker;
    private final List<Expression> groups;
    private final Optional<Window> window;
    private final boolean exact;
    private final Map<Expression, Expression> results = new HashMap<>();

    /** @param replaced its state goes on, and could not serve a longer grace period or another layout */
    AggregatePlanner(
            Checker checker,
            List<Expression> groups,
            Optional<Window> window,
            boolean isFinal,
            Optional<Step.Aggregate> replaced) {
        long grace = replaced.flatMap(Step.Aggregate::window)
                .map(old -> old.grace().orElseThrow())
                .orElse(isFinal ? Timing.FINAL_GRACE_MS : Timing.GRACE_MS);
        this.exact = replaced.map(Step.Aggregate::exact).orElse(true);
        this.checker = checker;
        this.groups = groups;
        this.window = window.map(given -> new Window(
                given.type(),
                given.size(),
                given.advance(),
                given.retention(),
                OptionalLong.of(given.grace().orElse(grace))));
    }

    static boolean isAggregate(Expression expression) {
        return expression.node() instanceof Node.Call call && Aggregates.exists(call.function());
    }

    Optional<Window> window() {
        return window;
    }

    /** @param readers the expressions of {@code SELECT} and {@code HAVING} */
    Flow plan(Flow input, List<Expression> readers) {
        Shape before = input.shape();
        if (window.isPresent() && before.isTable()) {
            throw new SqlException("WINDOW needs a stream. The rows of a table have no order in time");
        }
        List<SqlType> keyTypes = checker.keyTypes(groups, before);
        List<Field> columns = new ArrayList<>();
        for (int i = 0; i < groups.size(); i++) {
            addColumn(columns, groups.get(i), checker.scope().generated("group " + (i + 1), keyTypes.get(i)));
        }
        if (window.isPresent()) {
            for (Field bound : List.of(PseudoColumn.WINDOWSTART.field(), PseudoColumn.WINDOWEND.field())) {
                addColumn(columns, Expression.column(bound.name()), bound);
            }
        }
        List<Expression> calls = readers.stream()
                .flatMap(reader -> reader.parts().stream())
                .filter(AggregatePlanner::isAggregate)
                .distinct()
                .toList();
        if (calls.isEmpty()) {
            throw groups.get(0).mistake("GROUP BY needs an aggregate such as COUNT(*) in SELECT or HAVING");
        }
        ExpressionCompiler compiler = checker.over(before);
        for (int i = 0; i < calls.size(); i++) {
            SqlType type = compiler.aggregate(calls.get(i), Step.Aggregate.inputKind(before, exact), checker.settings())
                    .resultType();
            addColumn(columns, calls.get(i), checker.scope().generated("aggregate " + (i + 1), type));
        }
        boolean repartition = before.isTable() || before.window().isPresent() || !input.hasKey(groups);
        Step step = new Step.Aggregate(
                "aggregate",
                input.step(),
                groups,
                repartition,
                calls,
                window,
                exact,
                new Shape(columns, keyTypes, window.map(Windowing::of), true));
        return new Flow(step, groups.stream().map(KeyColumn::of).toList(), input.partitions(), Optional.empty());
    }

    private void addColumn(List<Field> columns, Expression computed, Field column) {
        columns.add(column);
        results.putIfAbsent(computed, Expression.column(column.name()));
    }

    Expression rewrite(Expression expression) {
        return expression.rewrite(part -> {
            // a literal stays one, because functions such as TOPK and IN need to know its value
            Expression result = part.node() instanceof Node.Literal ? part : results.get(part);
            if (result == null && part.node() instanceof Node.Column column) {
                throw part.mistake("The column " + column.name()
                        + " must be in GROUP BY, or inside an aggregate such as LATEST_BY_OFFSET");
            }
            return Optional.ofNullable(result);
        });
    }
}
