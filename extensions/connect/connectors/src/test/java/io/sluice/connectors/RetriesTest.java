/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetriesTest {
    private long now;
    private final Retries retries = new Retries(60_000, () -> Instant.ofEpochMilli(now));

    @Test
    void theDelayDoublesUpToALimit() {
        assertThat(Stream.generate(() -> retries.failed("down")).limit(8))
                .containsExactly(100L, 200L, 400L, 800L, 1600L, 3200L, 5000L, 5000L);
    }

    @Test
    void theTaskFailsWithTheCauseWhenTheTimeIsOver() {
        retries.failed("down");
        now = 60_000;

        assertThatThrownBy(() -> retries.failed("down")).hasMessage("down (retried for retry.timeout.ms=60000)");
    }

    @Test
    void aSuccessBeginsTheTimeAgain() {
        retries.failed("down");
        retries.succeeded();
        now = 60_000;

        assertThat(retries.failed("down")).isEqualTo(100);
    }
}
