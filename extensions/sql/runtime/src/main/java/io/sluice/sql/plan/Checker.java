/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import io.sluice.sql.Limits;
import io.sluice.sql.Settings;
import io.sluice.sql.expression.ExpressionCompiler;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Finds the types of expressions while a query is planned, and collects their warnings. */
record Checker(boolean merged, Scope scope, Settings settings, Limits limits, Consumer<String> warnings) {
    ExpressionCompiler over(Shape shape) {
        return new ExpressionCompiler(shape.columns(), limits, warnings);
    }

    List<SqlType> keyTypes(List<Expression> keys, Shape shape) {
        ExpressionCompiler compiler = over(shape);
        List<SqlType> types = new ArrayList<>();
        Set<Expression> seen = new HashSet<>();
        for (Expression key : keys) {
            SqlType type = compiler.compile(key).type();
            if (type.contains(part -> part.is(Kind.MAP) || part.is(Kind.NULL))) {
                throw key.mistake(
                        "A key cannot be or contain a MAP or an untyped NULL, but " + key.brief() + " is " + type);
            }
            if (!seen.add(key)) {
                throw key.mistake("The key has " + key.brief() + " twice");
            }
            types.add(type);
        }
        return types;
    }

    Flow filter(Flow flow, Optional<Expression> condition) {
        condition.ifPresent(over(flow.shape())::condition);
        return condition
                .map(given -> flow.then(new Step.Filter(flow.step(), given)))
                .orElse(flow);
    }
}
