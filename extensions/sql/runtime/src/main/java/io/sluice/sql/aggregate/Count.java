/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.SqlType;

/** {@code COUNT}: the rows in which the argument is not null. */
record Count(Input input) implements Accumulator {
    @Override
    public SqlType resultType() {
        return SqlType.BIGINT;
    }

    @Override
    public SqlType stateType() {
        return SqlType.BIGINT;
    }

    @Override
    public Object initial() {
        return 0L;
    }

    @Override
    public Object add(Object state, Evaluation row) {
        return input.value(row) == null ? state : (Object) ((Long) state + 1);
    }

    @Override
    public Object remove(Object state, Evaluation row) {
        return input.value(row) == null ? state : (Object) ((Long) state - 1);
    }

    @Override
    public Object merge(Object earlier, Object later, Evaluation evaluation) {
        return (Long) earlier + (Long) later;
    }

    @Override
    public Object result(Object state) {
        return state;
    }
}
