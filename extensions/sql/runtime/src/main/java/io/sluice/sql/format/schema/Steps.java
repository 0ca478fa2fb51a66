/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.schema;

import io.sluice.sql.Limits;
import io.sluice.sql.type.RowException;

/** Counts the values of one record, or the types of one schema. A few bytes can stand for billions of either. */
public final class Steps {
    private final Limits limits;
    private final int greatest;
    private long taken;

    public Steps(Limits limits) {
        this.limits = limits;
        this.greatest = limits.get(Limits.Limit.ROW_STEPS);
    }

    public void reset() {
        taken = 0;
    }

    public void take(long count) {
        taken += count;
        if (taken > greatest) {
            throw new RowException(
                    "The record or its schema has too many parts: " + limits.describe(Limits.Limit.ROW_STEPS));
        }
    }
}
