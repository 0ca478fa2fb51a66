/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.truncate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;

class TruncateFilterTest {
    private static final String SKIPPED = "skipped.operations";
    private static final Map<String, String> TASK = Map.of("name", "shop", "task.class", "T", SKIPPED, "none");

    private final Metrics metrics = new Metrics();
    private final CompactedTopics topics = new CompactedTopics(metrics);

    @Test
    void onlyACompactedTopicLosesItsTruncateWithAWarningUntilThatIsAccepted() {
        var filter = new TruncateFilter((source, topic) -> topic.equals("packed"), topics);
        List<SourceRecord> records = List.of(event("packed", "t"), event("plain", "t"), event("packed", "c"));

        assertThat(filter.apply(TASK, records)).isEqualTo(records.subList(1, 3));

        assertThat(topics.adjust("shop", TASK)).isEqualTo(TASK);
        assertThat(warnings()).contains("topic packed cannot hold a TRUNCATE").doesNotContain("plain");
        assertThat(topics.adjust("shop", Map.of("task.class", "T", SKIPPED, "t")))
                .containsEntry(SKIPPED, "t");
        assertThat(warnings()).doesNotContain("TRUNCATE");
    }

    @Test
    void anUnforeseenRefusalMakesTheNextTaskSkipEveryTruncate() {
        topics.failed("shop", TASK, "the topic is compacted, so every record needs a key");

        assertThat(topics.adjust("shop", TASK)).containsEntry(SKIPPED, "t");
        assertThat(topics.adjust("other", TASK)).isEqualTo(TASK);
    }

    @Test
    void aMissingTopicIsAsItsSourceWouldCreateIt() {
        String policy = "topic.creation.default.cleanup.policy";

        assertThat(CleanupPolicies.createsCompacted(Map.of(policy, "compact,delete")))
                .isTrue();
        assertThat(CleanupPolicies.createsCompacted(Map.of(policy, "delete"))).isFalse();
    }

    private String warnings() {
        return metrics.metrics().values().stream()
                .map(metric -> metric.metricValue().toString())
                .toList()
                .toString();
    }

    private static SourceRecord event(String topic, String operation) {
        Schema schema = SchemaBuilder.struct().field("op", Schema.STRING_SCHEMA).build();
        return new SourceRecord(Map.of(), Map.of(), topic, schema, new Struct(schema).put("op", operation));
    }
}
