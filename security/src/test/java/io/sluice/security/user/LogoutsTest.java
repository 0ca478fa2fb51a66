/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.user;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LogoutsTest {
    @Test
    void onlyTheSessionThatLoggedOutEnds() {
        Logouts logouts = Logouts.NONE.with(5, 100);

        assertThat(LongStream.of(4, 5, 6).filter(logouts::ends)).containsExactly(5L);
    }

    @Test
    void aSessionThatNoLongerFitsStaysEnded() {
        Logouts logouts = Logouts.NONE;

        for (long i = 1; i <= Logouts.SESSIONS_MAX + 2; i++) {
            logouts = logouts.with(2 * i, 100);
        }

        assertThat(logouts.sessions()).hasSize(Logouts.SESSIONS_MAX);
        assertThat(LongStream.rangeClosed(2, 9).filter(logouts::ends)).containsExactly(2L, 3L, 4L, 5L, 6L, 8L);
    }
}
