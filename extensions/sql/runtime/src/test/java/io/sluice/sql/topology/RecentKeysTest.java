/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentKeysTest {
    private static final long NOW = 1_800_000_000_000L;

    private final RecentKeys keys = new RecentKeys(-1);

    private static byte[] key(int number) {
        return ("key" + number).getBytes(UTF_8);
    }

    @Test
    void olderRowsInTheSameSlotsHideNoKey() {
        IntStream.range(0, 100_000).forEach(i -> keys.add(key(i), NOW - i));

        assertThat(IntStream.range(0, 100_000).filter(i -> !keys.mayHaveSince(key(i), NOW - i)))
                .isEmpty();
    }

    @Test
    void oldKeysAreRuledOut() {
        IntStream.range(0, 100_000).forEach(i -> keys.add(key(i), i < 10_000 ? NOW : NOW - 10_000));

        assertThat(IntStream.range(10_000, 100_000)
                        .filter(i -> keys.mayHaveSince(key(i), NOW))
                        .count())
                .isLessThan(9_000);
    }

    @Test
    void aTimeBeyondAnIntHidesNoKey() {
        keys.add(key(1), 1L << 42);

        assertThat(keys.mayHaveSince(key(1), NOW)).isTrue();
    }
}
