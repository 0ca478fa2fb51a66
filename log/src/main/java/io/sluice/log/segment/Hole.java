/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.Damage;
import java.util.List;

/**
 * Bytes of a segment that can't be trusted, and the offsets between the intact batches around them.
 *
 * @param to exclusive offset
 * @param start position in the file
 * @param end exclusive position; beyond the end of a file that was shortened
 */
public record Hole(long from, long to, int start, int end, String cause) {
    public Damage damage() {
        return new Damage(from, to, cause);
    }

    /** Whether each byte of this hole is in one of the others. */
    public boolean isWithin(List<Hole> others) {
        int shared = 0;
        for (Hole other : others) {
            shared += Math.max(0, Math.min(end, other.end) - Math.max(start, other.start));
        }
        return shared == end - start;
    }
}
