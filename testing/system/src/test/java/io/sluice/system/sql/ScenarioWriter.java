/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.sluice.system.cluster.TestCluster;
import io.sluice.testing.oracle.Data.Row;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Creates the topics of scenarios and writes their records, as an application would. */
final class ScenarioWriter implements AutoCloseable {
    private final TestCluster cluster;
    private final KafkaProducer<byte[], byte[]> producer;

    ScenarioWriter(TestCluster cluster) {
        this.cluster = cluster;
        // A burst leaves as one request for each node, because a query waits only briefly for a silent partition.
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap(), "linger.ms", 10_000, "batch.size", 128 * 1024),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    void createTopics(List<Scenario> scenarios) throws IOException, InterruptedException, ExecutionException {
        List<NewTopic> topics = new ArrayList<>();
        for (Scenario scenario : scenarios) {
            for (var topic : scenario.topics().entrySet()) {
                String name = scenario.name(topic.getKey());
                topics.add(new NewTopic(name, topic.getValue().partitions(), (short)
                                cluster.nodes().size())
                        .configs(Map.of("message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE))));
                if (topic.getValue().keyFormat() == TopicLayout.KeyFormat.AVRO) {
                    registerKey(name);
                }
            }
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopics(topics).all().get();
        }
    }

    private void registerKey(String topic) throws IOException, InterruptedException {
        JsonNode schema = JsonNodeFactory.instance.objectNode().put("schema", TopicLayout.KEY_SCHEMA);
        JsonNode answer = cluster.node(1).post("/subjects/" + topic + "-key/versions", schema.toString());
        assertThat(answer.path("id").asInt()).as("the id in %s", answer).isEqualTo(TopicLayout.KEY_SCHEMA_ID);
    }

    /** Returns how long the records were under way. */
    Duration write(Scenario scenario, List<ScenarioInput.Entry> burst) throws InterruptedException, ExecutionException {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (ScenarioInput.Entry entry : burst) {
            Row row = entry.row();
            JsonNode value = row.value();
            sent.add(producer.send(new ProducerRecord<>(
                    scenario.name(row.topic()),
                    entry.partition(),
                    scenario.hasTimeColumn(row.topic()) ? null : row.ts(),
                    scenario.topics().get(row.topic()).key(row.id()),
                    value == null ? null : value.toString().getBytes(StandardCharsets.UTF_8))));
        }
        Instant start = Instant.now();
        producer.flush();
        for (Future<RecordMetadata> one : sent) {
            one.get();
        }
        return Duration.between(start, Instant.now());
    }

    @Override
    public void close() {
        producer.close();
    }
}
