/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

/** What follows from the sums of squared deviations. Each is null where it is not defined. */
enum Statistic {
    VARIANCE,
    DEVIATION,
    CORRELATION;

    /** Sums of the products of the deviations from the means. */
    Double of(long count, double xx, double yy, double xy) {
        if (count < 2 || (this == CORRELATION && (xx == 0 || yy == 0))) {
            return null;
        }
        return switch (this) {
            case VARIANCE -> xx / (count - 1);
            case DEVIATION -> Math.sqrt(xx / (count - 1));
            case CORRELATION -> count == 2 ? Math.signum(xy) : Math.clamp(xy / Math.sqrt(xx) / Math.sqrt(yy), -1, 1);
        };
    }
}
