/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.child;

import static io.sluice.log.OffsetJumps.SIZE;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.OffsetJumps;
import org.junit.jupiter.api.Test;

class OffsetRangesTest {
    @Test
    void aChildCountsAsTheBrokerDoes() {
        long[] offsets = {0, 7, 9, SIZE - 1, SIZE + 7, SIZE + 12, 3 * SIZE + 8};
        for (long from : offsets) {
            for (long to : offsets) {
                assertThat(OffsetRanges.between(from, to))
                        .as("from %d to %d", from, to)
                        .isEqualTo(OffsetJumps.between(from, to));
            }
        }
    }
}
