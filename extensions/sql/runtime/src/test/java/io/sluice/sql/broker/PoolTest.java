/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Closing a RocksDB that is being read would crash the process. */
class PoolTest {
    private final List<String> closed = new ArrayList<>();

    @Test
    void whatIsInUseIsNotClosed() {
        Pool<String, String> pool = new Pool<>(Duration.ZERO, 0, closed::add);

        pool.use("a", () -> "A", value -> {
            pool.closeIdle(any -> true);
            return value;
        });
        pool.forEach(value -> pool.closeIdle(any -> true));

        assertThat(closed).isEmpty();
        pool.closeIdle(any -> false);
        assertThat(closed).containsExactly("A");
    }

    @Test
    void beyondItsSizeItClosesWhatWasNotUsedForLongest() {
        Pool<String, String> pool = new Pool<>(Duration.ofDays(1), 2, closed::add);
        Stream.of("a", "b", "a", "c").forEach(key -> pool.use(key, () -> key, value -> value));

        pool.closeIdle(any -> false);

        assertThat(closed).containsExactly("b");
    }
}
