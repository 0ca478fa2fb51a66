/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.settings.value.Principal;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The only slot is taken by a session of two partitions. */
class SessionEvictionTest {
    private static final Principal ALICE = Principal.user("alice");

    @ParameterizedTest
    @CsvSource({"100, false, 3, false", "101, false, 1, true", "101, true, 2, false", "101, true, 3, true"})
    void anOldSessionGivesWayIfItIsIdleOrSmaller(long ageMs, boolean used, int newSize, boolean evicted) {
        var nowMs = new AtomicLong();
        var sessions = new FetchSessions(
                new FetchLimits(1, 1, 100, 1), () -> Instant.ofEpochMilli(nowMs.get()), new SimpleMeterRegistry());
        FetchSession old = sessions.create(2, false, ALICE);
        old.partition(new FetchPartition.Key("orders", 0));
        old.partition(new FetchPartition.Key("orders", 1));
        nowMs.set(ageMs);
        if (used) {
            sessions.use(old.id(), ALICE);
        }

        FetchSession next = sessions.create(newSize, false, ALICE);

        FetchSession kept = evicted ? next : old;
        assertThat(sessions.use(kept.id(), ALICE)).isSameAs(kept);
        assertThat(sessions.count()).isOne();
    }
}
