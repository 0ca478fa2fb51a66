/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import io.sluice.sql.evaluation.Evaluator;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.type.Values;

/** Functions that pass one of their arguments on, whatever its type. */
final class NullFunctions {
    private NullFunctions() {}

    static Group group() {
        Group group = new Group("Nulls and keys");
        group.define("COALESCE", "Returns the first value that is not null. Later ones are not computed.")
                .overload("(value T...) -> T", NullFunctions::coalesce);
        group.define("IFNULL", "Returns `value`, or `fallback` if `value` is null.")
                .overload("(value T, fallback T) -> T", NullFunctions::coalesce);
        group.define("NULLIF", "Returns null if the two are equal, and otherwise `value`.")
                .overload(
                        "(value T, other T) -> T",
                        Implementation.nullable((evaluation, v) -> Values.equal(v[0], v[1]) ? null : v[0]));
        group.define("AS_VALUE", "Returns its argument. Use it to copy a key column into the record's value.")
                .overload("(key T) -> T", NullFunctions::coalesce);
        return group;
    }

    private static Operand coalesce(Call call) {
        Evaluator[] choices = call.operands().stream().map(Operand::evaluator).toArray(Evaluator[]::new);
        return new Operand(call.result(), evaluation -> {
            Object value = null;
            for (int i = 0; value == null && i < choices.length; i++) {
                value = choices[i].evaluate(evaluation);
            }
            return value;
        });
    }
}
