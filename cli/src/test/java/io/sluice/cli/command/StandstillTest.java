/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class StandstillTest {
    private static final TopicPartition READ = new TopicPartition("orders", 0);
    private static final TopicPartition LOST = new TopicPartition("orders", 1);

    private final AtomicLong clock = new AtomicLong();
    private final Standstill standstill =
            new Standstill(Map.of(READ, 10L, LOST, 10L), Duration.ofNanos(100), clock::get);

    @Test
    void aPartitionThatGivesNothingForTooLongIsNamed() {
        assertThat(standstill.partitions(Map.of(READ, 10L, LOST, 4L))).isEmpty();
        clock.set(99);
        assertThat(standstill.partitions(Map.of(READ, 10L, LOST, 4L))).isEmpty();

        clock.set(100);

        assertThat(standstill.partitions(Map.of(READ, 10L, LOST, 4L))).containsExactly(LOST);
    }

    @Test
    void aPositionThatMovesBeginsTheTimeAnew() {
        assertThat(standstill.partitions(Map.of(READ, 3L, LOST, 4L))).isEmpty();

        clock.set(100);

        assertThat(standstill.partitions(Map.of(READ, 5L, LOST, 4L))).isEmpty();
    }

    @Test
    void whoHasReadAllMayWait() {
        assertThat(standstill.partitions(Map.of(READ, 10L, LOST, 10L))).isEmpty();

        clock.set(1_000);

        assertThat(standstill.partitions(Map.of(READ, 10L, LOST, 10L))).isEmpty();
    }
}
