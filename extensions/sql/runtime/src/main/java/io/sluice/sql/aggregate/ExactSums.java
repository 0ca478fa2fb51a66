/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.Casts;
import io.sluice.sql.type.Decimals;
import io.sluice.sql.type.Numbers;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The sums, means and deviations of a table. A row that is taken back must leave no trace, which rounded sums can't promise:
 * 1e20 + 1 - 1e20 is 0, and NaN never leaves. So the state has exact decimals, as text, and counts what is not finite.
 *
 * <pre>
 *   count, NaNs, infinities, negative infinities, sum of x [, sums of y, x * x, y * y and x * y]
 * </pre>
 *
 * @param y null for a sum or a mean, and {@code x} for a deviation
 */
record ExactSums(Input x, Input y, SqlType resultType, Function<Totals, Object> summary) implements Accumulator {
    private static final int COUNT = 0;
    private static final int NAN = 1;
    private static final int INFINITE = 2;
    private static final int NEGATIVE_INFINITE = 3;
    private static final int X = 4;
    private static final int Y = 5;
    private static final int XX = 6;
    private static final int YY = 7;
    private static final int XY = 8;

    /** The state of a group with at least one value. */
    record Totals(List<Object> state) {
        BigDecimal get(int place) {
            return new BigDecimal((String) state.get(place));
        }

        /** The sum of the values that are not finite, or 0. */
        double special() {
            return (has(NAN) ? Double.NaN : 0)
                    + (has(INFINITE) ? Double.POSITIVE_INFINITY : 0)
                    + (has(NEGATIVE_INFINITE) ? Double.NEGATIVE_INFINITY : 0);
        }

        private boolean has(int place) {
            return get(place).signum() != 0;
        }

        BigDecimal mean(BigDecimal sum) {
            return sum.divide(get(COUNT), MathContext.DECIMAL128);
        }

        /** The sum of the products of two deviations. */
        double deviations(int products, int first, int second) {
            return special() == 0
                    ? Numbers.toDouble(mean(get(COUNT)
                            .multiply(get(products))
                            .subtract(get(first).multiply(get(second)))))
                    : Double.NaN;
        }
    }

    static ExactSums sum(Input x) {
        SqlType type = Sum.widened(x.type());
        UnaryOperator<Object> cast = Casts.toNumber(type);
        return new ExactSums(
                x, null, type, totals -> totals.special() == 0 ? cast.apply(totals.get(X)) : totals.special());
    }

    static ExactSums average(Input x) {
        return new ExactSums(
                x,
                null,
                SqlType.DOUBLE,
                totals -> totals.special() + totals.mean(totals.get(X)).doubleValue());
    }

    static ExactSums of(Input x, Input y, Statistic statistic) {
        return new ExactSums(
                x,
                y == null ? x : y,
                SqlType.DOUBLE,
                totals -> statistic.of(
                        totals.get(COUNT).longValue(),
                        totals.deviations(XX, X, X),
                        totals.deviations(YY, Y, Y),
                        totals.deviations(XY, X, Y)));
    }

    @Override
    public SqlType stateType() {
        return SqlType.array(SqlType.STRING);
    }

    @Override
    public Object initial() {
        return Collections.nCopies(y == null ? X + 1 : XY + 1, "0");
    }

    @Override
    public Object add(Object state, Evaluation row) {
        return apply(state, row, false);
    }

    @Override
    public Object remove(Object state, Evaluation row) {
        return apply(state, row, true);
    }

    @Override
    public Object merge(Object earlier, Object later, Evaluation evaluation) {
        throw new IllegalStateException("A table has no sessions");
    }

    @Override
    public Object result(Object state) {
        Totals totals = new Totals(Values.list(state));
        try {
            return totals.has(COUNT) ? summary.apply(totals) : null;
        } catch (RowException unfit) {
            throw x.overflow(resultType);
        }
    }

    @SuppressWarnings("ReferenceEquality") // An argument that is evaluated twice would report its errors twice.
    private Object apply(Object state, Evaluation row, boolean takesBack) {
        Number first = (Number) x.value(row);
        Number second = y == null || y == x ? first : (Number) y.value(row);
        if (first == null || second == null) {
            return state;
        }
        List<Object> after = new ArrayList<>(Values.list(state));
        add(after, COUNT, BigDecimal.ONE, takesBack);
        if (isFinite(first) && isFinite(second)) {
            BigDecimal a = Decimals.of(first);
            BigDecimal b = Decimals.of(second);
            List<BigDecimal> terms =
                    y == null ? List.of(a) : List.of(a, b, a.multiply(a), b.multiply(b), a.multiply(b));
            for (int i = 0; i < terms.size(); i++) {
                add(after, X + i, terms.get(i), takesBack);
            }
        } else {
            double sum = first.doubleValue() + second.doubleValue();
            add(after, Double.isNaN(sum) ? NAN : sum > 0 ? INFINITE : NEGATIVE_INFINITE, BigDecimal.ONE, takesBack);
        }
        return after;
    }

    private static boolean isFinite(Number number) {
        return !(number instanceof Double value) || Double.isFinite(value);
    }

    private static void add(List<Object> state, int place, BigDecimal term, boolean takesBack) {
        BigDecimal sum = new Totals(state).get(place).add(takesBack ? term.negate() : term);
        state.set(place, sum.stripTrailingZeros().toString());
    }
}
