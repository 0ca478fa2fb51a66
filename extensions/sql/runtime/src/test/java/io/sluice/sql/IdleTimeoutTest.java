/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The clock stands still in a case, so this moves it. */
class IdleTimeoutTest {
    @Test
    void theClockClosesAWindowOnlyAfterTheTimeout(@TempDir Path folder) {
        try (DrivenQuery query = new DrivenQuery(
                "CREATE TABLE o WITH (idle_timeout = '1 minute') AS SELECT k, SUM(a) FROM l WINDOW TUMBLING (SIZE 10 SECONDS, GRACE PERIOD 0 SECONDS) GROUP BY k EMIT FINAL",
                0,
                folder)) {
            query.write("l", "x", "{\"a\": 2}", 0);

            query.advanceClock(Duration.ofSeconds(59));
            List<String> early = query.rows();
            query.advanceClock(Duration.ofSeconds(1));
            query.write("l", "x", "{\"a\": 3}", 1);

            assertThat(early).isEmpty();
            assertThat(query.rows()).containsExactly("[x, 2]");
            assertThat(query.counts().dropped()).isEqualTo(Map.of("late", 1L));
        }
    }

    @Test
    void rowsThatWhereRemovesDoNotCloseAWindowEarly(@TempDir Path folder) {
        try (DrivenQuery query = new DrivenQuery(
                "CREATE TABLE o WITH (idle_timeout = '2 seconds') AS SELECT k, SUM(a) FROM l WINDOW TUMBLING (SIZE 10 SECONDS, GRACE PERIOD 0 SECONDS) WHERE a > 0 GROUP BY k EMIT FINAL",
                0,
                folder)) {
            for (int second = 0; second <= 10; second++) {
                query.write("l", "x", second % 8 == 0 ? "{\"a\": 1}" : "{\"a\": 0}", second * 1_000L);
                query.advanceClock(Duration.ofSeconds(1));
            }

            assertThat(query.rows()).containsExactly("[x, 2]");
            assertThat(query.counts().dropped()).isEmpty();
        }
    }
}
