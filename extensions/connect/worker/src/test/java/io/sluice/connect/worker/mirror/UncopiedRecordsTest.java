/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

class UncopiedRecordsTest {
    private static final TopicPartition A = new TopicPartition("a", 0);
    private static final TopicPartition B = new TopicPartition("b", 0);

    private final MockConsumer<String, String> source = new MockConsumer<>("earliest");
    private long nowMs = 1_000;

    @Test
    void theOldestOfTheNextRecordsCounts() {
        source.schedulePollTask(() -> add(A, 400));
        source.schedulePollTask(() -> add(B, 900));

        assertThat(age(Map.of(A, 9L, B, 9L))).isEqualTo(600);
    }

    @Test
    void aRecordFromTheFutureIsStillALag() {
        source.schedulePollTask(() -> add(A, 5_000));

        assertThat(age(Map.of(A, 9L, B, 10L))).isOne();
    }

    @Test
    void offsetsWithoutRecordsAreNoLag() {
        source.schedulePollTask(() -> source.seek(A, 10));

        assertThat(age(Map.of(A, 5L))).isZero();
    }

    @Test
    void anAgeThatCannotBeToldIsNotZero() {
        assertThatThrownBy(() -> age(Map.of(A, 5L))).hasMessageContaining("can't read a-0");
        assertThatThrownBy(() -> age(Map.of(A, 11L))).hasMessageContaining("shorter");
        assertThatThrownBy(() -> age(Map.of())).hasMessageContaining("no topic");
    }

    private long age(Map<TopicPartition, Long> next) {
        source.updateEndOffsets(Map.of(A, 10L, B, 10L));
        return UncopiedRecords.ageMs(source, next, () -> Instant.ofEpochMilli(nowMs++), Duration.ofMillis(100));
    }

    private void add(TopicPartition partition, long timestamp) {
        source.addRecord(new ConsumerRecord<>(
                partition.topic(),
                0,
                9,
                timestamp,
                TimestampType.CREATE_TIME,
                0,
                0,
                "",
                "",
                new RecordHeaders(),
                Optional.empty()));
    }
}
