/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.evaluation.Evaluation;

/** An aggregate that forgets rows, and so cannot take one back. It is never made for a table. */
interface StreamAccumulator extends Accumulator {
    @Override
    default Object remove(Object state, Evaluation row) {
        throw new IllegalStateException("This aggregate was made for a stream");
    }
}
