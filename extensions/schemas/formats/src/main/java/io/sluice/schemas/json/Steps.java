/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import io.sluice.schemas.SchemaLimits;

/** Counts the work of one check, and ends it at the limit. */
final class Steps {
    private final SchemaLimits limits;
    private long taken;

    Steps(SchemaLimits limits) {
        this.limits = limits;
    }

    void take(long count) {
        taken += count;
        limits.requireSteps(taken);
    }

    void read(CharSequence text) {
        take(text.length() / 16);
    }
}
