/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.Seed;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OffsetRangesTest {
    private final Random random = new Random(Seed.get());

    @Test
    void everyOffsetStaysCoveredUntilItIsDropped() {
        for (int run = 0; run < 200; run++) {
            OffsetRanges ranges = new OffsetRanges();
            BitSet waiting = new BitSet();
            int dropped = 0;
            for (int step = 0; step < 50; step++) {
                int from = Math.max(dropped, waiting.length() + random.nextInt(200) - 60);
                int to = from + 1 + random.nextInt(5);

                if (random.nextInt(4) == 0) {
                    dropped += random.nextInt(200);
                    ranges.dropBefore(dropped);
                    waiting.clear(0, dropped);
                } else {
                    ranges.add(from, to, random.nextInt(5) > 0);
                    waiting.set(from, to);
                }
                ranges = random.nextInt(10) == 0 ? new OffsetRanges(ranges.bounds()) : ranges;

                assertCovers(ranges.bounds(), waiting, dropped);
            }
        }
    }

    @Test
    void theLastRangeGrowsWhenTheSessionHasNoRoom() {
        OffsetRanges ranges = new OffsetRanges();

        for (long offset = 0; offset < 200_000; offset += 100) {
            ranges.add(offset, offset + 1, OffsetRanges.haveRoom(List.of(ranges)));
        }

        assertThat(ranges.bounds()).hasSize(2 * OffsetRanges.SESSION_MAX).endsWith(99_900, 199_901);
    }

    private static void assertCovers(long[] bounds, BitSet waiting, int dropped) {
        BitSet uncovered = (BitSet) waiting.clone();
        for (int i = 0; i < bounds.length; i += 2) {
            uncovered.clear((int) bounds[i], (int) bounds[i + 1]);
        }
        assertThat(uncovered.stream().toArray()).isEmpty();
        assertThat(bounds)
                .containsExactly(Arrays.stream(bounds)
                        .filter(each -> each >= dropped && each <= waiting.length())
                        .distinct()
                        .sorted()
                        .toArray());
    }
}
