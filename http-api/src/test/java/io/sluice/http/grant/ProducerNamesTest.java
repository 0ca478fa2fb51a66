/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.grant;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.security.identity.SubjectId;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ProducerNamesTest {
    private static final SubjectId ANN = new SubjectId(0, 1, 1);

    private long nowMs;
    private final ProducerNames names =
            new ProducerNames(2, new SimpleMeterRegistry(), () -> Instant.ofEpochMilli(nowMs));

    private void assertRefused(long producerId) {
        assertThatThrownBy(() -> names.use(ANN, producerId)).hasMessageContaining(ProducerNames.SETTING);
    }

    @Test
    void aNameCountsUntilAnHourAfterItsLastUse() {
        names.use(ANN, 1);
        names.use(ANN, 2);
        nowMs += ProducerNames.WINDOW_MS - 1;
        names.use(ANN, 1);
        assertRefused(3);

        nowMs++;

        names.use(ANN, 4);
        assertRefused(2);
        assertRefused(3);
    }

    @Test
    void aFullNodeForgetsTheOldestNameAndRefusesNobody() {
        names.use(ANN, 1);
        names.use(ANN, 2);

        for (int i = 1; i < ProducerNames.REMEMBERED_MAX; i++) {
            names.use(new SubjectId(0, 0, i), 1);
        }

        assertThatCode(() -> names.use(ANN, 3)).doesNotThrowAnyException();
    }
}
