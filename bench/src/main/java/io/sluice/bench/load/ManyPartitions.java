/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.load;

import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Options;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The steps of {@code scale.sh}: {@code step=create|fill|serve bootstrap=HOST:PORT label=NAME w=NAME partitions=N replicas=N}. The partitions belong to
 * topics of up to 1,000 each. Each step prints one line of figures.
 */
public final class ManyPartitions {
    private static final int TOPIC_PARTITIONS_MAX = 1_000;
    private static final int TIMEOUT_MS = 300_000;
    private static final long PAUSE_NS = 100_000_000;

    private final Options options;
    private final Admin admin;
    private final int perTopic;
    private final List<String> topics;
    private final List<TopicPartition> partitions;

    private ManyPartitions(Options options, Admin admin) {
        this.options = options;
        this.admin = admin;
        int count = options.number("partitions", 0);
        this.perTopic = Math.min(count, TOPIC_PARTITIONS_MAX);
        this.topics = IntStream.range(0, count / perTopic)
                .mapToObj(index -> "many-" + index)
                .toList();
        this.partitions = topics.stream()
                .flatMap(topic -> IntStream.range(0, perTopic).mapToObj(index -> new TopicPartition(topic, index)))
                .toList();
    }

    /** Entry point. */
    public static void main(String[] args) throws Exception {
        var options = new Options(args);
        var figures = new Figures(options.text("label"), options.text("w"));
        try (Admin admin = Admin.create(Map.of(
                "bootstrap.servers",
                options.text("bootstrap"),
                "default.api.timeout.ms",
                TIMEOUT_MS,
                "request.timeout.ms",
                TIMEOUT_MS))) {
            var load = new ManyPartitions(options, admin);
            admin.describeCluster().nodes().get();
            long beginNs = System.nanoTime();
            switch (options.text("step")) {
                case "create" -> load.create();
                case "fill" -> load.fill();
                case "serve" -> load.serve();
                default -> throw new IllegalArgumentException("unknown step " + options.text("step"));
            }
            figures.with("seconds", (System.nanoTime() - beginNs) / 1e9)
                    .raw("leaders", load.leaders().toString())
                    .print();
        }
    }

    private void create() throws Exception {
        for (String topic : topics) {
            admin.createTopics(List.of(new NewTopic(topic, perTopic, (short) options.number("replicas", 1))))
                    .all()
                    .get();
        }
        awaitEnds(0);
    }

    /** One record for each partition. */
    private void fill() throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", options.text("bootstrap"), "batch.size", 256, "delivery.timeout.ms", TIMEOUT_MS);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            topics.forEach(producer::partitionsFor);
            List<Future<RecordMetadata>> answers = partitions.stream()
                    .map(partition -> producer.send(
                            new ProducerRecord<>(partition.topic(), partition.partition(), null, new byte[100])))
                    .toList();
            for (Future<RecordMetadata> answer : answers) {
                answer.get();
            }
        }
    }

    /** Kills the processes of {@code kill}, if there are any, and waits until each partition answers that it has its record. */
    private void serve() throws Exception {
        if (!options.text("kill", "").isEmpty()) {
            options.numbers("kill")
                    .forEach(pid -> ProcessHandle.of(pid).orElseThrow().destroyForcibly());
        }
        awaitEnds(1);
    }

    private void awaitEnds(long offset) {
        long endNs = System.nanoTime() + TIMEOUT_MS * 1_000_000L;
        List<TopicPartition> open = partitions;
        while (!open.isEmpty()) {
            if (System.nanoTime() > endNs) {
                throw new IllegalStateException(
                        open.size() + " partitions do not end at offset " + offset + ", for example " + open.get(0));
            }
            ListOffsetsResult ends = admin.listOffsets(
                    open.stream().collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest())));
            open = open.stream()
                    .filter(partition -> !ends.partitionResult(partition)
                            .toCompletionStage()
                            .handle((end, failure) -> failure == null && end.offset() == offset)
                            .toCompletableFuture()
                            .join())
                    .toList();
            LockSupport.parkNanos(open.isEmpty() ? 0 : PAUSE_NS);
        }
    }

    /** How many partitions each broker leads. */
    private Collection<Long> leaders() throws Exception {
        return admin.describeTopics(topics).allTopicNames().get().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .collect(Collectors.groupingBy(
                        partition -> partition.leader() == null
                                ? -1
                                : partition.leader().id(),
                        TreeMap::new,
                        Collectors.counting()))
                .values();
    }
}
