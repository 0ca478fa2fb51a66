/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log;

/**
 * Offsets whose records this replica should have, but cannot read.
 *
 * @param to exclusive
 */
public record Damage(long from, long to, String cause) {
    public boolean overlaps(long otherFrom, long otherTo) {
        return Math.max(from, otherFrom) < Math.min(to, otherTo);
    }

    @Override
    public String toString() {
        return "offsets " + from + " to " + (to - 1) + " are damaged: " + cause;
    }
}
