/* SPDX-License-Identifier: Apache-2.0 */
package fraud;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads the alerts that are committed from now on. */
final class AlertReader implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final String bootstrap;
    private final KafkaConsumer<String, String> consumer;
    private final List<TopicPartition> partitions;

    AlertReader(String bootstrap) {
        this.bootstrap = bootstrap;
        consumer = consumer("read_committed");
        partitions = consumer.partitionsFor("alerts").stream()
                .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                .toList();
        consumer.assign(partitions);
        consumer.endOffsets(partitions).forEach(consumer::seek);
    }

    private KafkaConsumer<String, String> consumer(String isolation) {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "isolation.level", isolation),
                new StringDeserializer(),
                new StringDeserializer());
    }

    void poll(Start start, Consumer<Alert> each) throws IOException {
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
            JsonNode value = JSON.readTree(record.value());
            each.accept(new Alert(
                    value.get("LOGIN").asLong() - start.firstId(),
                    value.get("PATTERN").asLong() - start.firstId(),
                    value.get("ACCOUNT").asText(),
                    record.key(),
                    value.get("REASON").asText()));
        }
    }

    /** Also waits for the transactions that are open now, because a commit reaches its partitions one by one. */
    void readToEnd(Start start, Consumer<Alert> each) throws IOException {
        Map<TopicPartition, Long> ends;
        try (KafkaConsumer<String, String> uncommitted = consumer("read_uncommitted")) {
            uncommitted.assign(partitions);
            ends = uncommitted.endOffsets(partitions);
        }
        while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
            poll(start, each);
        }
    }

    @Override
    public void close() {
        consumer.close();
    }
}
