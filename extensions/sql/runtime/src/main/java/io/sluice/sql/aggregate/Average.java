/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.util.List;

/** {@code AVG}. The sum of integers and decimals is exact, so it cannot overflow. */
final class Average implements Accumulator {
    private final Input input;
    private final SqlType sumType;
    private final Addition addition;
    private final Object zero;

    Average(Input input) {
        this.input = input;
        this.sumType = input.type().is(Kind.DOUBLE) ? SqlType.DOUBLE : Addition.exact(input.type());
        this.addition = Addition.of(sumType);
        this.zero = Addition.zero(sumType);
    }

    @Override
    public SqlType resultType() {
        return SqlType.DOUBLE;
    }

    @Override
    public SqlType stateType() {
        return SqlType.struct(List.of(Field.of("SUM", sumType), Field.of("COUNT", SqlType.BIGINT)));
    }

    @Override
    public Object initial() {
        return List.of(zero, 0L);
    }

    @Override
    public Object add(Object state, Evaluation row) {
        return apply(state, input.value(row), 1);
    }

    @Override
    public Object remove(Object state, Evaluation row) {
        return apply(state, input.value(row), -1);
    }

    @Override
    public Object merge(Object earlier, Object later, Evaluation evaluation) {
        return apply(earlier, sum(later), count(later));
    }

    @Override
    public Object result(Object state) {
        return count(state) == 0 ? null : sum(state).doubleValue() / count(state);
    }

    private Object apply(Object state, Object value, long rows) {
        if (value == null) {
            return state;
        }
        long count = count(state) + rows;
        try {
            return count == 0 ? initial() : List.of(addition.apply(sum(state), value, rows < 0), count);
        } catch (ArithmeticException overflow) {
            throw input.overflow(sumType);
        }
    }

    private static Number sum(Object state) {
        return (Number) Values.list(state).get(0);
    }

    private static long count(Object state) {
        return (Long) Values.list(state).get(1);
    }
}
