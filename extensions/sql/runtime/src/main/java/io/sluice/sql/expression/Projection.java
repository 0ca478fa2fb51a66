/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.expression;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Evaluator;
import io.sluice.sql.evaluation.Operand;
import java.util.List;

/** Computes several columns of a row. */
public final class Projection {
    private final Evaluator[] columns;

    Projection(List<Operand> columns) {
        this.columns = Logic.evaluators(columns);
    }

    public Object[] apply(Evaluation row) {
        Object[] values = new Object[columns.length];
        for (int i = 0; i < columns.length; i++) {
            values[i] = columns[i].evaluate(row);
        }
        return values;
    }
}
