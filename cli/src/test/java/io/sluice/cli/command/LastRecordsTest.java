/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.OffsetJumps;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

class LastRecordsTest {
    private static void add(LastRecords records, int partition, long... times) {
        for (int offset = 0; offset < times.length; offset++) {
            records.add(record(partition, offset, times[offset], 1));
        }
    }

    private static ConsumerRecord<byte[], byte[]> record(int partition, long offset, long time, int bytes) {
        return new ConsumerRecord<>(
                "t",
                partition,
                offset,
                time,
                TimestampType.CREATE_TIME,
                -1,
                bytes,
                null,
                new byte[1],
                new RecordHeaders(),
                Optional.empty());
    }

    private static String places(LastRecords records) {
        StringBuilder places = new StringBuilder();
        records.inOrder()
                .forEach(record -> places.append(record.partition())
                        .append('@')
                        .append(record.offset())
                        .append(' '));
        return places.toString().strip();
    }

    @Test
    void theSearchCrossesTheJumpOfARestoreWithoutReadingTheHistory() {
        LastRecords.Window window = new LastRecords.Window(0, OffsetJumps.SIZE + 5_000, 10);

        for (int round = 0; round < 4; round++) {
            assertThat(window.from()).isGreaterThanOrEqualTo(OffsetJumps.SIZE);
            window = window.wider(10);
        }

        assertThat(window.from()).isEqualTo(4_990);
    }

    @Test
    void theLastOfAllPartitionsComeInTheOrderOfTheirTime() {
        LastRecords records = new LastRecords(4);

        add(records, 1, 10, 30, 50);
        add(records, 0, 5, 20, 30, 40);

        assertThat(places(records)).isEqualTo("0@2 1@1 0@3 1@2");
    }

    @Test
    void aPartitionKeepsItsOrderWhateverTheClocksSay() {
        LastRecords records = new LastRecords(3);

        add(records, 0, 100, 300, 0, 200);

        assertThat(places(records)).isEqualTo("0@1 0@2 0@3");
    }

    @Test
    void whereOffsetsAreMissingMoreIsRead() {
        // Given a compacted partition with five records, the last of them at offset 99
        TopicPartition partition = new TopicPartition("t", 0);
        MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest") {
            @Override
            public synchronized void seek(TopicPartition sought, long from) {
                super.seek(sought, from);
                LongStream.of(0, 5, 10, 50, 99)
                        .filter(offset -> offset >= from)
                        .forEach(offset -> addRecord(record(0, offset, offset, 1)));
            }
        };
        consumer.assign(List.of(partition));
        consumer.updateBeginningOffsets(Map.of(partition, 0L));

        // When
        var last = LastRecords.read(
                3,
                consumer,
                new PartitionOffsets(Map.of(partition, 0L), Map.of(partition, 100L)),
                Duration.ofSeconds(90));

        // Then
        assertThat(last).extracting(ConsumerRecord::offset).containsExactly(10L, 50L, 99L);
        assertThat(consumer.position(partition)).isEqualTo(100);
    }

    @Test
    void recordsThatDoNotFitIntoMemoryAreRefused() {
        LastRecords records = new LastRecords(3);
        records.add(record(0, 0, 1, 200 << 20));
        records.add(record(0, 1, 2, 10 << 20));

        assertThatThrownBy(() -> records.add(record(0, 2, 3, 50 << 20)))
                .hasMessage("the last 3 records need more than 256 MiB of memory: choose fewer, or --from with a time");
    }
}
