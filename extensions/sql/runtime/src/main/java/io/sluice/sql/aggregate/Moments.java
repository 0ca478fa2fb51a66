/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The standard deviation, the variance and the correlation. The state has means and sums of squared deviations, which
 * are combined as in the parallel algorithm of Chan, Golub and LeVeque. Plain sums of squares would lose all digits of
 * large values that lie close together.
 *
 * @param y null for a function of one argument
 */
record Moments(Input x, Input y, Statistic statistic) implements Accumulator {
    private static final Sums EMPTY = new Sums(0, 0, 0, 0, 0, 0);

    /** Less than this part of a sum of squares, left after a row was taken back, is only the error of rounding. */
    private static final double ROUNDING = 1e-12;

    /** A negative count stands for rows to take back. */
    record Sums(long count, double meanX, double meanY, double xx, double yy, double xy) {
        static Sums of(Object state) {
            List<Object> fields = Values.list(state);
            return new Sums(
                    (Long) fields.get(0),
                    (Double) fields.get(1),
                    (Double) fields.get(2),
                    (Double) fields.get(3),
                    (Double) fields.get(4),
                    (Double) fields.get(5));
        }

        Object state() {
            return List.of(count, meanX, meanY, xx, yy, xy);
        }

        Sums plus(Sums other) {
            long total = count + other.count;
            if (total == 0 || count == 0) {
                return total == 0 ? EMPTY : other;
            }
            double dx = other.meanX - meanX;
            double dy = other.meanY - meanY;
            double weight = (double) count * other.count;
            return new Sums(
                    total,
                    meanX + dx * other.count / total,
                    meanY + dy * other.count / total,
                    total == 1 ? 0 : squares(xx, other.xx + dx * dx * weight / total),
                    total == 1 ? 0 : squares(yy, other.yy + dy * dy * weight / total),
                    total == 1 ? 0 : xy + other.xy + dx * dy * weight / total);
        }

        private static double squares(double before, double change) {
            return before + change < before * ROUNDING ? 0 : before + change;
        }
    }

    @Override
    public SqlType resultType() {
        return SqlType.DOUBLE;
    }

    @Override
    public SqlType stateType() {
        return SqlType.struct(Stream.of("COUNT", "MEAN_X", "MEAN_Y", "XX", "YY", "XY")
                .map(name -> Field.of(name, name.equals("COUNT") ? SqlType.BIGINT : SqlType.DOUBLE))
                .toList());
    }

    @Override
    public Object initial() {
        return EMPTY.state();
    }

    @Override
    public Object add(Object state, Evaluation row) {
        return apply(state, 1, row);
    }

    @Override
    public Object remove(Object state, Evaluation row) {
        return apply(state, -1, row);
    }

    @Override
    public Object merge(Object earlier, Object later, Evaluation evaluation) {
        return Sums.of(earlier).plus(Sums.of(later)).state();
    }

    @Override
    public Object result(Object state) {
        Sums sums = Sums.of(state);
        return statistic.of(sums.count, Double.isFinite(sums.meanX) ? sums.xx : Double.NaN, sums.yy, sums.xy);
    }

    private Object apply(Object state, int rows, Evaluation row) {
        Number first = (Number) x.value(row);
        Number second = y == null ? first : (Number) y.value(row);
        if (first == null || second == null) {
            return state;
        }
        Sums before = Sums.of(state);
        Sums after = before.plus(new Sums(rows, first.doubleValue(), second.doubleValue(), 0, 0, 0));
        if (!Double.isFinite(after.xx + after.yy)
                && Double.isFinite(before.xx + before.yy)
                && DoubleStream.of(before.meanX, before.meanY, first.doubleValue(), second.doubleValue())
                        .allMatch(Double::isFinite)) {
            throw x.stop(
                    "The squares of its values do not fit into DOUBLE. Create the query again, and scale them down");
        }
        return after.state();
    }
}
