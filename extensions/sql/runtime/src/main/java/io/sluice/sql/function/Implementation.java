/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import io.sluice.sql.evaluation.Cost;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Evaluator;
import io.sluice.sql.evaluation.Operand;
import java.util.function.Function;

/** Builds the evaluator of one overload, once for each call in a statement. */
@FunctionalInterface
interface Implementation {
    Operand bind(Call call);

    /** Computes a result from the values of the arguments. Several threads may call it. */
    @FunctionalInterface
    interface Computation {
        Object apply(Evaluation evaluation, Object[] values);
    }

    /** Gives null if any argument is null. */
    static Implementation strict(Computation computation) {
        return call -> call.strict(computation);
    }

    /** Is also called with nulls. */
    static Implementation nullable(Computation computation) {
        return call -> call.nullable(computation);
    }

    /** Is strict, and needs no array for its one argument. */
    static <T> Implementation unary(Class<T> type, Function<T, Object> function) {
        return call -> {
            Evaluator argument = Cost.metered(call.operands().get(0));
            return new Operand(call.result(), evaluation -> {
                Object value = argument.evaluate(evaluation);
                return value == null ? null : function.apply(type.cast(value));
            });
        };
    }
}
