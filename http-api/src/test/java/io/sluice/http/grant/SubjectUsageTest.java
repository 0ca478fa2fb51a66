/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.grant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.http.route.Subject.Limit;
import io.sluice.security.identity.SubjectId;
import io.sluice.security.quota.QuotaType;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SubjectUsageTest {
    private static final SubjectId ANN = new SubjectId(0, 1, 1);
    private static final SubjectId BOB = new SubjectId(0, 1, 2);
    private static final double BYTE_PER_MS = 1_000;

    private long nowMs;
    private final SubjectUsage usage =
            new SubjectUsage(limit -> 2, new SimpleMeterRegistry(), () -> Instant.ofEpochMilli(nowMs));

    @Test
    void releasingTwiceMakesRoomForOne() {
        usage.acquire(ANN, Limit.QUERIES);
        Runnable release = usage.acquire(ANN, Limit.QUERIES);

        release.run();
        release.run();

        usage.acquire(ANN, Limit.QUERIES);
        assertThatThrownBy(() -> usage.acquire(ANN, Limit.QUERIES))
                .hasMessageContaining("sluice.grants.subject.queries.max");
    }

    @Test
    void tenThousandSubjectsOfOneIssuerLeaveNothingBehind() {
        List<Runnable> open = IntStream.range(0, 10_000)
                .mapToObj(i -> usage.acquire(new SubjectId(0, 0, i), Limit.CONNECTIONS))
                .toList();

        open.forEach(Runnable::run);

        assertThat(usage.size()).isZero();
    }

    @Test
    void aPauseOutlastsItsConnectionAndIsForgottenLater() {
        Runnable close = usage.acquire(ANN, Limit.CONNECTIONS);
        usage.charge(ANN, QuotaType.FETCH, SubjectUsage.BURST_MS + 500, BYTE_PER_MS);

        close.run();

        assertThat(usage.charge(ANN, QuotaType.FETCH, 0, BYTE_PER_MS)).isEqualTo(500);
        assertThat(usage.charge(ANN, QuotaType.PRODUCE, 1, BYTE_PER_MS)).isZero();
        assertThat(usage.charge(BOB, QuotaType.FETCH, 1, BYTE_PER_MS)).isZero();
        nowMs += 2 * SubjectUsage.BURST_MS;
        assertThat(usage.size()).isZero();
    }

    @Test
    void refusedMemoryIsNotCounted() {
        usage.addMemory(ANN, 60, 100);

        assertThatThrownBy(() -> usage.addMemory(ANN, 41, 100)).hasMessageContaining(SubjectUsage.MEMORY_SETTING);

        usage.addMemory(ANN, -60, 100);
        assertThat(usage.size()).isZero();
    }
}
