/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import io.sluice.sql.expression.ExpressionCompiler;
import io.sluice.sql.function.Functions;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.type.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Moves the table functions of {@code SELECT} into a step, and rewrites the expressions around them. */
final class TableFunctions {
    private final Checker checker;
    private final Map<Expression, Expression> results = new HashMap<>();

    TableFunctions(Checker checker) {
        this.checker = checker;
    }

    Flow plan(Flow input, List<Expression> readers) {
        List<Expression> calls = readers.stream()
                .flatMap(reader -> reader.parts().stream())
                .filter(part -> part.node() instanceof Node.Call call && Functions.isTable(call.function()))
                .distinct()
                .toList();
        if (calls.isEmpty()) {
            return input;
        }
        if (input.shape().isTable()) {
            throw calls.get(0).mistake("A table function needs a stream, because a table has one row for each key");
        }
        ExpressionCompiler compiler = checker.over(input.shape());
        List<Field> added = new ArrayList<>();
        for (Expression call : calls) {
            Field column = checker.scope()
                    .generated(
                            "element " + (added.size() + 1),
                            compiler.rows(call).type().element());
            added.add(column);
            results.put(call, Expression.column(column.name()));
        }
        return input.then(new Step.Explode(input.step(), calls, input.shape().plus(added)));
    }

    Expression rewrite(Expression expression) {
        return results.isEmpty() ? expression : expression.rewrite(part -> Optional.ofNullable(results.get(part)));
    }
}
