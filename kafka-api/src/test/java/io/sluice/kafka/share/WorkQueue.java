/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.actors.share.ShareKey;
import io.sluice.kafka.api.TopicIds;
import io.sluice.kafka.testing.Cluster;
import io.sluice.queues.share.ShareGroups;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A new topic and a share group of the same name, with the steps that tests have in common. */
final class WorkQueue {
    /** Locks outlast every test, unless it shortens them. */
    private static final Map<String, String> BROKER = Map.of(
            "offsets.topic.num.partitions", "1",
            "transaction.state.log.num.partitions", "1",
            "share.coordinator.state.topic.num.partitions", "1",
            "group.share.min.heartbeat.interval.ms", "50",
            "group.share.heartbeat.interval.ms", "50",
            "group.share.min.record.lock.duration.ms", "1000",
            "group.share.max.record.lock.duration.ms", "600000",
            "group.share.record.lock.duration.ms", "600000");

    final String name = "jobs-" + UUID.randomUUID();
    final Uuid id;
    final int partitions;
    private final Cluster cluster;
    private final Admin admin;

    WorkQueue(Cluster cluster, Admin admin, int partitions) throws Exception {
        this.cluster = cluster;
        this.admin = admin;
        this.partitions = partitions;
        this.id = cluster.topic(name, partitions, cluster.members().size()).topicId();
    }

    static Cluster start(Path folder, int nodes, Map<String, String> more) throws Exception {
        Map<String, String> settings = new HashMap<>(BROKER);
        settings.putAll(more);
        return Cluster.start(folder, nodes, id -> settings);
    }

    ShareKey key() {
        return new ShareKey(name, TopicIds.of(id), 0);
    }

    /** Sets the start offsets, which also creates the group, and turns its backoff off. */
    WorkQueue from(long offset) throws Exception {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        IntStream.range(0, partitions).forEach(partition -> offsets.put(new TopicPartition(name, partition), offset));
        admin.alterShareGroupOffsets(name, offsets).all().get();
        return with("share.retry.backoff.ms", "0");
    }

    /** Changes a setting of the group, and waits until all nodes know it. */
    WorkQueue with(String key, String value) throws Exception {
        set(ConfigResource.Type.GROUP, name, key, value);
        await().until(() -> cluster.members().stream()
                .allMatch(member ->
                        value.equals(member.node().metadata().groupConfig(name).get(key))));
        return this;
    }

    WorkQueue withDeadLetters() throws Exception {
        return with("errors.deadletterqueue.topic.name", "dlq." + name)
                .with("errors.deadletterqueue.copy.record.enable", "true");
    }

    String deadLetterTopic() {
        return cluster.otherThan().node().service(ShareGroups.class).queues().deadLetterTopic(name);
    }

    void createDeadLetterTopic(int broker, boolean enabled) throws Exception {
        NewTopic topic = new NewTopic(deadLetterTopic(), Map.of(0, List.of(broker)))
                .configs(Map.of("errors.deadletterqueue.group.enable", Boolean.toString(enabled)));
        admin.createTopics(List.of(topic)).all().get();
    }

    void set(ConfigResource.Type type, String resource, String key, String value) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, resource), List.of(change)))
                .all()
                .get();
    }

    /** Sends only on {@code flush}, or when a batch is full. */
    KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.putAll(Map.of("bootstrap.servers", cluster.bootstrap(), "linger.ms", 60_000));
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    void produce(int partition, int records) throws Exception {
        produce(records, index -> new ProducerRecord<>(name, partition, "key-" + index, "job-" + index));
    }

    void produce(int records, IntFunction<ProducerRecord<String, String>> record) throws Exception {
        try (var producer = producer(Map.of())) {
            var sent = IntStream.range(0, records)
                    .mapToObj(record)
                    .map(producer::send)
                    .toList();
            producer.flush();
            for (var each : sent) {
                each.get();
            }
        }
    }

    KafkaShareConsumer<String, String> consumer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.putAll(Map.of("bootstrap.servers", cluster.bootstrap(), "group.id", name, "fetch.max.wait.ms", 20));
        var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(name));
        return consumer;
    }

    RawSession session(String member) throws IOException {
        return new RawSession(leader().client(), this, member);
    }

    Cluster.Member leader() {
        return cluster.member(
                cluster.otherThan().node().leadership(key().topicId(), 0).brokerId());
    }

    /** Waits until the tools show this for partition 0. */
    void awaitProgress(long startOffset, long lag) {
        var spec = new ListShareGroupOffsetsSpec();
        await().untilAsserted(() -> {
            var offsets = admin.listShareGroupOffsets(Map.of(name, spec))
                    .partitionsToOffsetInfo(name)
                    .get();
            assertThat(offsets.get(new TopicPartition(name, 0)))
                    .isNotNull()
                    .extracting(info -> info.startOffset(), info -> info.lag())
                    .containsExactly(startOffset, Optional.of(lag));
        });
    }

    /** Everything that the dead-letter topic has now. */
    List<ConsumerRecord<String, String>> deadLetters() {
        TopicPartition partition = new TopicPartition(deadLetterTopic(), 0);
        List<ConsumerRecord<String, String>> letters = new ArrayList<>();
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrap(), "fetch.max.wait.ms", 20);
        try (var reader = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            reader.assign(List.of(partition));
            reader.seek(partition, 0);
            long end = reader.endOffsets(List.of(partition)).get(partition);
            while (letters.size() < end) {
                reader.poll(Duration.ofMillis(100)).forEach(letters::add);
            }
        }
        return letters;
    }

    static String header(ConsumerRecord<?, ?> letter, String name) {
        return new String(letter.headers().lastHeader("__dlq.errors." + name).value(), StandardCharsets.UTF_8);
    }
}
