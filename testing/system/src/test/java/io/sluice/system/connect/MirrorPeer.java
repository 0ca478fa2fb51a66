/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.Patience;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The applications of one cluster at either end of a mirror. */
final class MirrorPeer implements AutoCloseable {
    private final Map<String, Object> settings;
    private final Admin admin;

    /** All that a mirror must keep of a record. */
    record Stored(int partition, long timestamp, String key, String value, String headers) {
        static Stored of(ConsumerRecord<String, String> record) {
            String value = record.value();
            return new Stored(
                    record.partition(),
                    record.timestamp(),
                    record.key(),
                    value != null && value.length() > 100 ? value.length() + " characters" : value,
                    Arrays.toString(record.headers().toArray()));
        }
    }

    MirrorPeer(String bootstrap, Map<String, String> login) {
        settings = new HashMap<>(login);
        settings.put("bootstrap.servers", bootstrap);
        admin = Admin.create(settings);
    }

    /** Settings for a mirror that stops quickly. Its tasks stop only between two polls or checkpoints. */
    static String[] shortWaits() {
        return new String[] {"consumer.poll.timeout.ms=100", "emit.checkpoints.interval.seconds=1"};
    }

    Admin admin() {
        return admin;
    }

    void create(String topic, int partitions, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(configs)))
                .all()
                .get();
    }

    Set<String> topics() throws Exception {
        return admin.listTopics().names().get();
    }

    String setting(String topic, String key) throws Exception {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return admin.describeConfigs(List.of(resource))
                .all()
                .get()
                .get(resource)
                .get(key)
                .value();
    }

    KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("max.request.size", 4_000_000);
        all.putAll(more);
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(Map.of(
                "isolation.level",
                "read_committed",
                "enable.auto.commit",
                false,
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                10));
        all.putAll(more);
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    /** The committed records, partition by partition. */
    List<Stored> read(String topic) {
        return read(topic, Map.of());
    }

    /** What a group would read next. It must have an offset in each partition. */
    List<Stored> unread(String topic, String group) {
        return read(topic, Map.of("group.id", group, "auto.offset.reset", "none"));
    }

    Map<TopicPartition, OffsetAndMetadata> offsets(String group) throws Exception {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get();
    }

    void commit(String group, String topic, long offset) throws Exception {
        admin.alterConsumerGroupOffsets(
                        group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset, "of " + group)))
                .all()
                .get();
    }

    private List<Stored> read(String topic, Map<String, Object> more) {
        try (KafkaConsumer<String, String> consumer = consumer(more)) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(partition -> new TopicPartition(topic, partition.partition()))
                    .toList();
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            List<Stored> records = new ArrayList<>();
            long deadline = System.nanoTime() + Patience.WITHIN.toNanos();
            while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                assertThat(System.nanoTime() - deadline)
                        .as("%s is read in time", topic)
                        .isNegative();
                consumer.poll(Duration.ofMillis(20)).forEach(record -> records.add(Stored.of(record)));
            }
            records.sort(Comparator.comparingInt(Stored::partition));
            return records;
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
