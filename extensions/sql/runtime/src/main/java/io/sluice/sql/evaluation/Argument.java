/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.evaluation;

import io.sluice.sql.type.SqlType;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** What a function is given, when its types are checked. */
public sealed interface Argument permits Operand, Argument.Lambda, Argument.Unit {
    /**
     * A lambda. Its body can be checked only when the function has chosen the types of its parameters.
     *
     * @param bind takes one type for each parameter
     */
    record Lambda(int parameters, Function<List<SqlType>, Body> bind) implements Argument {}

    /** The checked body of a lambda. Its parameters are the variables from {@code firstSlot} on. */
    record Body(Operand result, int firstSlot) {
        public Object call(Evaluation evaluation, Object... values) {
            evaluation.spend(1);
            for (int i = 0; i < values.length; i++) {
                evaluation.assign(firstSlot + i, values[i]);
            }
            return result.evaluator().evaluate(evaluation);
        }
    }

    /** A word such as {@code DAYS} in {@code DATEADD(DAYS, 1, d)}. */
    record Unit(TimeUnit unit) implements Argument {}
}
