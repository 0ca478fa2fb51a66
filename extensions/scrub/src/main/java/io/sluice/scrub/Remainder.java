/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub;

import java.util.UUID;

/**
 * The offsets of one replica that a pass has yet to check.
 *
 * @param to exclusive. It does not follow the end of the log, because producers may be faster than the scrubber
 */
record Remainder(UUID topicId, int partition, long from, long to) {
    boolean isEmpty() {
        return from >= to;
    }

    Remainder between(long newFrom, long newTo) {
        return new Remainder(topicId, partition, newFrom, newTo);
    }
}
