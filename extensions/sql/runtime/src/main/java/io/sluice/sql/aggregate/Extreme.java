/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.SqlType;
import java.util.Comparator;

/**
 * {@code MIN} and {@code MAX} of a stream.
 *
 * @param order puts the wanted value first
 */
record Extreme(Input input, Comparator<Object> order) implements StreamAccumulator {
    @Override
    public SqlType resultType() {
        return input.type();
    }

    @Override
    public SqlType stateType() {
        return input.type();
    }

    @Override
    public Object initial() {
        return null;
    }

    @Override
    public Object add(Object state, Evaluation row) {
        return merge(state, input.value(row), row);
    }

    @Override
    public Object merge(Object earlier, Object later, Evaluation evaluation) {
        return earlier == null || (later != null && order.compare(later, earlier) < 0) ? later : earlier;
    }

    @Override
    public Object result(Object state) {
        return state;
    }
}
