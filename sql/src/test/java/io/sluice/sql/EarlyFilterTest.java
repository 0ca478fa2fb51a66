/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.format.all.Formats;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.topology.EarlyFilter;
import io.sluice.sql.topology.Environment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

/** A case has no consumer, so it does not pass this filter. */
class EarlyFilterTest {
    private static final TopicPartition PARTITION = new TopicPartition("s1", 0);
    private static final String FAILS = "{\"a\": 100}";
    private static final String PASSES = "{\"a\": 1}";

    @Test
    void itKeepsWhatPassesWhatHasAnErrorAndTheLastRecord() {
        List<String> values =
                List.of(FAILS, PASSES, "{", "{\"a\": 0}", "{\"a\": 100, \"b\": \"x\"}", "{\"a\": -1}", FAILS, FAILS);

        assertThat(keptOffsets("10 / a > 5", values)).containsExactly(1L, 2L, 3L, 4L, 7L);
    }

    @Test
    void anOverflowIsLeftForTheQueryToCount() {
        assertThat(keptOffsets("a + 2147483600 = 0", List.of(PASSES, FAILS, PASSES)))
                .containsExactly(1L, 2L);
    }

    @Test
    void itStopsReadingABatchOfWhichMostPasses() {
        List<String> values = new ArrayList<>(Collections.nCopies(50, PASSES));
        values.addAll(Collections.nCopies(50, FAILS));

        assertThat(keptOffsets("a < 5", values)).hasSize(100);
    }

    @Test
    void aRandomSampleIsDrawnOnlyOnce() {
        assertThat(settings("a > 0 AND random() < 0.1")).isEmpty();
    }

    private static Map<String, Object> settings(String condition) {
        Plan plan = new Planning(Limits.DEFAULT)
                .run("CREATE STREAM s (a INT, b INT) WITH (kafka_topic = 's1', value_format = 'JSON');"
                        + " CREATE STREAM o AS SELECT b FROM s WHERE " + condition)
                .orElseThrow();
        return EarlyFilter.settings(
                plan, new Environment(new Formats(null, Limits.DEFAULT), Limits.DEFAULT, null, true, true));
    }

    private static List<Long> keptOffsets(String condition, List<String> values) {
        Map<String, Object> settings = new HashMap<>();
        settings(condition).forEach((name, value) -> settings.put(name.replace("main.consumer.", ""), value));
        List<ConsumerRecord<byte[], byte[]>> batch = IntStream.range(0, values.size())
                .mapToObj(i -> record(i, values.get(i)))
                .toList();
        Map<TopicPartition, OffsetAndMetadata> next = Map.of(PARTITION, new OffsetAndMetadata(values.size()));
        try (EarlyFilter filter = new EarlyFilter()) {
            filter.configure(settings);
            ConsumerRecords<byte[], byte[]> kept =
                    filter.onConsume(new ConsumerRecords<>(Map.of(PARTITION, batch), next));
            assertThat(kept.nextOffsets()).isEqualTo(next);
            return kept.records(PARTITION).stream().map(ConsumerRecord::offset).toList();
        }
    }

    private static ConsumerRecord<byte[], byte[]> record(int offset, String value) {
        return new ConsumerRecord<>(
                "s1",
                0,
                offset,
                0,
                TimestampType.CREATE_TIME,
                -1,
                -1,
                null,
                value.getBytes(UTF_8),
                new RecordHeaders(),
                Optional.empty());
    }
}
