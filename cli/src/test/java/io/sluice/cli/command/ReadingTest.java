/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ReadingTest {
    @Test
    void aPartitionThatStallsBeforeItsEndFailsTheCommand() {
        TopicPartition partition = new TopicPartition("orders", 0);
        MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest");
        consumer.assign(List.of(partition));
        consumer.seek(partition, 1);

        Reading reading = Reading.upTo(Map.of(partition, 2L), consumer, Duration.ZERO);

        assertThat(reading.isDone()).isFalse();
        assertThatThrownBy(reading::next).hasMessageStartingWith("partition 0 of orders has no leader that answers");
    }

    @Test
    void aWrongCrcNamesTheScrubAndNoSeek() {
        MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest");
        consumer.setPollException(new KafkaException(
                "Received exception when fetching the next record from orders-0. If needed, please seek past the record",
                new KafkaException("Record batch for partition orders-0 at offset 300 is invalid, cause:"
                        + " Record is corrupt (stored crc = 1, computed crc = 2)")));

        Reading reading = Reading.endless(consumer, Duration.ZERO);

        assertThatThrownBy(reading::next)
                .hasMessage(
                        "the batch at offset 300 of orders-0 has a wrong CRC; run sluice cluster scrub to repair it");
    }
}
