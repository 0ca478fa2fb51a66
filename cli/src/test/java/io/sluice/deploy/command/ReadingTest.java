/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.MockConsumer;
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
}
