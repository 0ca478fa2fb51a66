/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import java.math.BigDecimal;

/** {@code SUM} as one running number, which is null until the first value. */
final class Sum implements Accumulator {
    /** A decimal gains as many digits as an integer does in a {@code BIGINT}. */
    private static final int MORE_DIGITS = 10;

    private final Input input;
    private final SqlType resultType;
    private final SqlType stateType;
    private final Addition addition;
    private final Object zero;

    Sum(Input input) {
        this.input = input;
        this.resultType = widened(input.type());
        this.stateType = input.type().is(Kind.DECIMAL) ? Addition.exact(input.type()) : resultType;
        this.addition = Addition.of(stateType);
        this.zero = Addition.zero(stateType);
    }

    static SqlType widened(SqlType type) {
        return switch (type.kind()) {
            case INTEGER -> SqlType.BIGINT;
            case DECIMAL -> SqlType.decimal(type.precision() + MORE_DIGITS, type.scale());
            default -> type;
        };
    }

    @Override
    public SqlType resultType() {
        return resultType;
    }

    @Override
    public SqlType stateType() {
        return stateType;
    }

    @Override
    public Object initial() {
        return null;
    }

    @Override
    public Object add(Object state, Evaluation row) {
        return apply(state, input.value(row), false);
    }

    @Override
    public Object remove(Object state, Evaluation row) {
        return apply(state, input.value(row), true);
    }

    @Override
    public Object merge(Object earlier, Object later, Evaluation evaluation) {
        return apply(earlier, later, false);
    }

    @Override
    public Object result(Object state) {
        return state;
    }

    private Object apply(Object state, Object value, boolean subtract) {
        if (value == null) {
            return state;
        }
        try {
            Object sum = addition.apply(state == null ? zero : state, value, subtract);
            if (sum instanceof BigDecimal decimal && decimal.precision() > resultType.precision()) {
                throw input.overflow(resultType);
            }
            return sum;
        } catch (ArithmeticException overflow) {
            throw input.overflow(resultType);
        }
    }
}
