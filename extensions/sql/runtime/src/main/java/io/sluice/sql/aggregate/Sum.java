/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.math.BigDecimal;

/** {@code SUM}, which keeps the type of its argument. A decimal sum is null for as long as it does not fit. */
final class Sum implements Accumulator {
    private final Input input;
    private final SqlType stateType;
    private final Addition addition;
    private final Object zero;

    Sum(Input input) {
        this.input = input;
        this.stateType = input.type().is(Kind.DECIMAL) ? Addition.exact(input.type()) : input.type();
        this.addition = Addition.of(stateType);
        this.zero = Addition.zero(stateType);
    }

    @Override
    public SqlType resultType() {
        return input.type();
    }

    @Override
    public SqlType stateType() {
        return stateType;
    }

    @Override
    public Object initial() {
        return zero;
    }

    @Override
    public Object add(Object state, Evaluation row) {
        return apply(state, input.value(row), false, row);
    }

    @Override
    public Object remove(Object state, Evaluation row) {
        return apply(state, input.value(row), true, row);
    }

    @Override
    public Object merge(Object earlier, Object later, Evaluation evaluation) {
        return apply(earlier, later, false, evaluation);
    }

    @Override
    public Object result(Object state) {
        return fits(state) ? state : null;
    }

    private Object apply(Object state, Object value, boolean subtract, Evaluation row) {
        if (value == null) {
            return state;
        }
        Object sum = addition.apply(state, value, subtract, row.problems());
        if (!fits(sum)) {
            String reason = RowException.quote(sum) + " does not fit into " + input.type();
            row.problems().error(input.function(), reason + ". Cast the argument to a DECIMAL with more digits");
        }
        return sum;
    }

    private boolean fits(Object sum) {
        return addition != Addition.DECIMAL
                || ((BigDecimal) sum).precision() <= input.type().precision();
    }
}
