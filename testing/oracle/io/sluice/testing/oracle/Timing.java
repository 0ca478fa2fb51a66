/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing.oracle;

import java.util.OptionalLong;

/**
 * What a random query may assume about the times of its input.
 *
 * @param unit the milliseconds of which all its durations are multiples
 * @param grace in milliseconds; without it, windows have their default
 * @param isOrdered whether the input suits {@code EMIT FINAL} and {@code RANGE}, which never correct a result
 */
public record Timing(long unit, OptionalLong grace, boolean isOrdered) {
    /** Suits {@link Data#random}. */
    public static final Timing SHUFFLED = new Timing(1, OptionalLong.empty(), false);

    /** No window, gap or {@code WITHIN} is as long as this. */
    public long reach() {
        return 40 * unit;
    }

    /** An outer join without a grace period would write rows as unmatched that get a match later. */
    public long joinGrace() {
        return grace.orElse(100 * unit);
    }
}
