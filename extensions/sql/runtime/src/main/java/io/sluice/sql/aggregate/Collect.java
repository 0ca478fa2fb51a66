/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.util.ArrayList;
import java.util.List;

/**
 * The aggregates that keep values in the order of their arrival: {@code COLLECT_LIST}, {@code COLLECT_SET}, {@code
 * EARLIEST_BY_OFFSET} and {@code LATEST_BY_OFFSET}.
 *
 * @param single whether the result is the only value instead of an array
 */
record Collect(Input input, Keep keep, int limit, boolean ignoreNulls, boolean single) implements Accumulator {
    /** Which values stay. Only {@code FIRST} can take a row back. */
    enum Keep {
        FIRST,
        FIRST_DISTINCT,
        LAST
    }

    @Override
    public SqlType resultType() {
        return single ? input.type() : stateType();
    }

    @Override
    public SqlType stateType() {
        return SqlType.array(input.type());
    }

    @Override
    public Object initial() {
        return List.of();
    }

    @Override
    public Object add(Object state, Evaluation row) {
        BoundedList values = BoundedList.of(state);
        Object value = input.value(row);
        if (value != null || !ignoreNulls) {
            append(values, value, row);
        }
        return values;
    }

    @Override
    public Object remove(Object state, Evaluation row) {
        BoundedList values = BoundedList.of(state);
        int position = values.lastIndexOf(input.value(row));
        if (position >= 0) {
            values.remove(position);
        }
        return values;
    }

    @Override
    public Object merge(Object earlier, Object later, Evaluation evaluation) {
        BoundedList values = BoundedList.of(earlier);
        Values.list(later).forEach(value -> append(values, value, evaluation));
        return values;
    }

    @Override
    public Object result(Object state) {
        List<Object> values = Values.list(state);
        if (single) {
            return values.isEmpty() ? null : values.get(0);
        }
        return new ArrayList<>(values);
    }

    private void append(BoundedList values, Object value, Evaluation row) {
        boolean full = values.size() >= limit;
        if (keep == Keep.LAST || (!full && (keep == Keep.FIRST || !values.contains(value)))) {
            values.insert(values.size(), value, full ? 0 : -1, input, row);
        }
    }
}
