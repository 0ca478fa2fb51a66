/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.errors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.util.RawValue;
import io.sluice.engine.child.OffsetRanges;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ErrorTopicsTest {
    @Test
    void theNewestErrorsIncludeThoseFromBeforeARestore() {
        TopicPartition partition = new TopicPartition("errors", 0);
        long[] offsets = LongStream.concat(LongStream.range(0, 300), LongStream.of(OffsetRanges.JUMP + 300))
                .toArray();
        MockConsumer<byte[], byte[]> reader = new MockConsumer<>("earliest") {
            @Override
            public synchronized ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
                LongStream.of(offsets)
                        .filter(offset -> offset >= position(partition))
                        .forEach(offset -> addRecord(new ConsumerRecord<>(
                                "errors", 0, offset, null, Long.toString(offset).getBytes(UTF_8))));
                return super.poll(timeout);
            }
        };
        reader.updateEndOffsets(Map.of(partition, OffsetRanges.JUMP + 301));

        List<RawValue> newest = ErrorTopics.newest(reader, partition);

        assertThat(newest)
                .map(RawValue::rawValue)
                .hasSize(100)
                .startsWith("100000000000300", "299")
                .endsWith("201");
    }
}
