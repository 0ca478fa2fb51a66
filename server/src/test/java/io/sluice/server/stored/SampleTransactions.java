/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.stored;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;

/** A transactional producer that writes a record and an offset in each transaction, and the readers of both. */
final class SampleTransactions implements AutoCloseable {
    static final TopicPartition PARTITION = new TopicPartition("transactions", 0);
    private static final String GROUP = "readers";

    private final Admin admin;
    private final KafkaConsumer<String, String> consumer;
    private final KafkaProducer<String, String> producer;

    /** Aborts the transaction that an earlier instance has left open. */
    SampleTransactions(String bootstrap) {
        admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
        consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "group.id",
                        GROUP,
                        "enable.auto.commit",
                        false,
                        "isolation.level",
                        "read_committed"),
                new StringDeserializer(),
                new StringDeserializer());
        producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "transactional.id",
                        "sample",
                        "transaction.timeout.ms",
                        900_000,
                        "retry.backoff.ms",
                        5),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
    }

    void createTopic() throws Exception {
        admin.createTopics(List.of(new NewTopic(PARTITION.topic(), 1, (short) 1).configs(Map.of("retention.ms", "-1"))))
                .all()
                .get();
    }

    void leaveOpen(String value, long offset) {
        producer.beginTransaction();
        var unused = producer.send(new ProducerRecord<>(PARTITION.topic(), value));
        producer.flush();
        producer.sendOffsetsToTransaction(Map.of(PARTITION, new OffsetAndMetadata(offset)), consumer.groupMetadata());
    }

    void commit(String value, long offset) {
        leaveOpen(value, offset);
        producer.commitTransaction();
    }

    void abort(String value, long offset) {
        leaveOpen(value, offset);
        producer.abortTransaction();
    }

    /** Waits until no offset is pending. */
    long committedOffset() {
        return consumer.committed(Set.of(PARTITION)).get(PARTITION).offset();
    }

    /** The committed values from the start up to and including {@code last}. */
    List<String> readUntil(String last) {
        consumer.assign(List.of(PARTITION));
        consumer.seek(PARTITION, 0);
        List<String> values = new ArrayList<>();
        Awaitility.await(last).pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            return values.contains(last);
        });
        return values;
    }

    /** The bytes of the first partition of {@code __consumer_offsets}. */
    long offsetsTopicBytes() throws Exception {
        int node = admin.describeCluster().nodes().get().iterator().next().id();
        var folders =
                admin.describeLogDirs(List.of(node)).allDescriptions().get().get(node);
        return folders.values()
                .iterator()
                .next()
                .replicaInfos()
                .get(new TopicPartition("__consumer_offsets", 0))
                .size();
    }

    /** Does not end an open transaction. */
    @Override
    public void close() {
        producer.close(Duration.ZERO);
        consumer.close();
        admin.close();
    }
}
