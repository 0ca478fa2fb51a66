/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.actors.group.streams.Topology.InternalTopic;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CreationAttemptsTest {
    private static final List<InternalTopic> TOPICS = List.of(new InternalTopic("log", 1, (short) 3, Map.of()));
    private static final int PAUSE_MS = 10_000;

    private long nowMs;
    private final Counter postponed = new SimpleMeterRegistry().counter("postponed");
    private final CreationAttempts attempts = new CreationAttempts(() -> Instant.ofEpochMilli(nowMs), postponed);

    private void fail(String group) {
        attempts.start(group, TOPICS);
        attempts.failed(group, TOPICS, "too few brokers", PAUSE_MS);
    }

    @Test
    void eachGroupHasOneAttemptAtATime() {
        attempts.start("a", TOPICS);

        assertThat(attempts.start("a", TOPICS)).isFalse();
        assertThat(attempts.start("b", TOPICS)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"9999, false", "10000, true"})
    void aFailureIsRetriedAfterThePauseAndItsReasonStays(int afterMs, boolean retried) {
        fail("a");

        nowMs += afterMs;

        assertThat(attempts.start("a", TOPICS)).isEqualTo(retried);
        assertThat(attempts.failure("a", TOPICS)).contains("too few brokers");
    }

    @Test
    void aSuccessEndsTheAttemptAndClearsTheFailure() {
        fail("a");
        nowMs += PAUSE_MS;
        attempts.start("a", TOPICS);

        attempts.succeeded("a");

        assertThat(attempts.failure("a", TOPICS)).isEmpty();
        assertThat(attempts.start("a", TOPICS)).isTrue();
    }

    @Test
    void aFailureDoesNotApplyToACorrectedTopology() {
        var corrected = List.of(new InternalTopic("log", 1, (short) 1, Map.of()));

        fail("a");

        assertThat(attempts.failure("a", corrected)).isEmpty();
        assertThat(attempts.start("a", corrected)).isTrue();
    }

    @Test
    void attemptsBeyondTheLimitArePostponed() {
        long started = IntStream.range(0, 103)
                .filter(i -> attempts.start("g" + i, TOPICS))
                .count();

        assertThat(started).isEqualTo(100);
        assertThat(postponed.count()).isEqualTo(3);
    }

    @Test
    void onlyTheNewestFailuresAreRemembered() {
        IntStream.rangeClosed(0, 1_000).forEach(i -> fail("g" + i));

        assertThat(attempts.failure("g0", TOPICS)).isEmpty();
        assertThat(attempts.failure("g1", TOPICS)).isPresent();
    }
}
