/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.stored;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;

/**
 * Fills a broker with a little of everything that it can store, and notes what is there then. Run by hand, against the distribution whose data is to be kept;
 * the module's README has the commands.
 */
public final class SampleData {
    /** Before any time at which the folder is made or opened: the topics keep records of any age. */
    private static final long FIRST_TIMESTAMP_MS = 1_700_000_000_000L;

    private static final String FOR_EVER = Long.toString(Duration.ofDays(36_500).toMillis());
    private static final Map<String, String> KEPT = Map.of("retention.ms", "-1");
    private static final int TIMEOUT_MINUTES = 5;

    private final String bootstrap;
    private long timestampMs = FIRST_TIMESTAMP_MS;

    private SampleData(String bootstrap) {
        this.bootstrap = bootstrap;
    }

    /** Arguments: HOST:PORT of a broker without topics, and the file for {@link StoredContents}. */
    public static void main(String[] arguments) throws Exception {
        new SampleData(arguments[0]).fill();
        Files.write(Path.of(arguments[1]), StoredContents.of(arguments[0]));
    }

    private void fill() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(List.of(
                            topic("codecs", 1, KEPT),
                            topic("stamped", 2, with(KEPT, "message.timestamp.type", "LogAppendTime")),
                            topic("shortened", 1, with(KEPT, "segment.ms", "1")),
                            topic("empty", 1, KEPT),
                            topic("compacted", 1, compacted())))
                    .all()
                    .get();
            for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
                send(codec, !codec.equals("gzip"), "codecs", 3);
            }
            send("none", true, "stamped", 4);
            for (int batch = 0; batch < 3; batch++) {
                send("none", true, "shortened", 2);
            }
            TopicPartition shortened = new TopicPartition("shortened", 0);
            admin.deleteRecords(Map.of(shortened, RecordsToDelete.beforeOffset(3)))
                    .all()
                    .get();
            compact();
            commit();
            SampleSecurity.create(admin);
            SampleGroups.create(admin, bootstrap);
        }
        try (SampleTransactions transactions = new SampleTransactions(bootstrap)) {
            transactions.createTopic();
            transactions.commit("first", 1);
            transactions.abort("aborted", 2);
            transactions.commit("second", 3);
            transactions.leaveOpen("open", 4);
        }
    }

    private static NewTopic topic(String name, int partitions, Map<String, String> settings) {
        return new NewTopic(name, Optional.of(partitions), Optional.empty()).configs(settings);
    }

    private static Map<String, String> with(Map<String, String> settings, String name, String value) {
        Map<String, String> all = new HashMap<>(settings);
        all.put(name, value);
        return all;
    }

    private static Map<String, String> compacted() {
        return Map.of(
                "cleanup.policy", "compact",
                "min.cleanable.dirty.ratio", "0",
                "delete.retention.ms", FOR_EVER,
                "segment.ms", "1");
    }

    private KafkaProducer<String, String> producer(String codec, boolean idempotent) {
        return new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers", bootstrap,
                        "compression.type", codec,
                        "enable.idempotence", idempotent,
                        "linger.ms", 60_000),
                new StringSerializer(),
                new StringSerializer());
    }

    private void send(String codec, boolean idempotent, String topic, int count) throws Exception {
        List<ProducerRecord<String, String>> records = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String key = i == 0 ? null : "key " + i;
            var record = new ProducerRecord<>(topic, null, timestampMs++, key, (codec + " ").repeat(5) + i);
            record.headers().add("codec", codec.getBytes(StandardCharsets.UTF_8));
            record.headers().add("codec", "ä".getBytes(StandardCharsets.UTF_8));
            record.headers().add(new RecordHeader("null", (byte[]) null));
            records.add(record);
        }
        try (var producer = producer(codec, idempotent)) {
            send(producer, records);
        }
    }

    /** One batch a partition. */
    private static void send(KafkaProducer<String, String> producer, List<ProducerRecord<String, String>> records)
            throws Exception {
        List<Future<RecordMetadata>> answers =
                records.stream().map(producer::send).toList();
        producer.flush();
        for (Future<RecordMetadata> answer : answers) {
            answer.get();
        }
    }

    /** Values that are superseded, a tombstone, and a compaction that has seen both. */
    private void compact() throws Exception {
        try (var producer = producer("lz4", true)) {
            send(producer, List.of(compacted("a", "first"), compacted("b", "first"), compacted("c", "first")));
            send(producer, List.of(compacted("a", "second"), compacted("b", "second"), compacted("c", "second")));
            send(producer, List.of(compacted("b", null)));
            Awaitility.await("compaction")
                    .atMost(Duration.ofMinutes(TIMEOUT_MINUTES))
                    .until(() -> {
                        send(producer, List.of(compacted("tick", "tock")));
                        return StoredContents.of(bootstrap).stream().noneMatch(line -> line.contains("value=first"));
                    });
        }
    }

    private ProducerRecord<String, String> compacted(String key, String value) {
        return new ProducerRecord<>("compacted", null, timestampMs++, key, value);
    }

    private void commit() {
        TopicPartition codecs = new TopicPartition("codecs", 0);
        TopicPartition stamped = new TopicPartition("stamped", 1);
        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers", bootstrap, "group.id", "readers", "enable.auto.commit", false),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of("codecs", "stamped"));
            Awaitility.await("the group").until(() -> {
                consumer.poll(Duration.ofMillis(100));
                return consumer.assignment().contains(codecs);
            });
            consumer.commitSync(Map.of(
                    codecs,
                    new OffsetAndMetadata(7, "half-way"),
                    stamped,
                    new OffsetAndMetadata(1, Optional.of(1), "")));
        }
    }
}
