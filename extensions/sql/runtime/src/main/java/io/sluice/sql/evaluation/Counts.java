/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.evaluation;

import java.util.Map;

/**
 * How often each kind of problem has occurred. The names of the components are stored data.
 *
 * @param dropped by the {@link Drop#label}, without those that are 0
 */
public record Counts(long errors, long overflows, long warnings, Map<String, Long> dropped) {
    public static final Counts NONE = new Counts(0, 0, 0, Map.of());
}
