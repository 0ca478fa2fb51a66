/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.load;

import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Options;
import io.sluice.bench.measure.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The steps of {@code tiering.sh}: {@code step=NAME bootstrap=HOST:PORT topic=NAME label=NAME w=NAME}. Each prints one line of figures. */
public final class Tiering {
    private static final Duration POLL = Duration.ofSeconds(60);
    private static final long FIRST_TIMESTAMP_MS = 1_700_000_000_000L;
    private static final int OBJECTS_AHEAD = 500;
    private static final int OBJECT_VALUE_BYTES = 100;

    private final Options options;
    private final TieredTopic topic;
    private final TopicPartition first;
    private final Figures figures;

    private Tiering(Options options, Admin admin) {
        this.options = options;
        this.topic = new TieredTopic(options.text("bootstrap"), admin, options.text("topic"));
        this.first = new TopicPartition(topic.name(), 0);
        this.figures = new Figures(options.text("label"), options.text("w"));
    }

    /** Entry point. */
    public static void main(String[] args) throws Exception {
        var options = new Options(args);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", options.text("bootstrap")))) {
            new Tiering(options, admin).run();
        }
    }

    private void run() throws Exception {
        switch (options.text("step")) {
            case "write" -> new LiveTraffic(topic, options).run(figures, false);
            case "live" -> new LiveTraffic(topic, options).run(figures, true);
            case "uploaded" -> settle(OffsetSpec.latestTiered());
            case "evicted" -> settle(OffsetSpec.earliestLocal());
            case "first" -> firstRecord();
            case "read" -> read();
            case "move" -> move();
            case "objects" -> writeObjects();
            case "lookup" -> lookUp();
            default -> throw new IllegalArgumentException("unknown step " + options.text("step"));
        }
        figures.print();
    }

    /** Waits until only {@code behind} records of each partition are left. With {@code pid}, it adds the server's CPU time since {@code cpu}. */
    private void settle(OffsetSpec which) throws Exception {
        long began = System.nanoTime();
        figures.with("share", topic.awaitWithin(which, options.number("behind", 0)))
                .with("waited_s", (System.nanoTime() - began) / 1e9);
        if (!options.text("pid", "").isEmpty()) {
            figures.with("srv_cpu_s", ServerProcess.of(options).cpuSeconds() - Double.parseDouble(options.text("cpu")));
        }
    }

    /** The time to the record at {@code offset}, for a consumer that has just read a local one. */
    private void firstRecord() throws Exception {
        try (var consumer = topic.consumer()) {
            // Far enough from the end that no fetch is left waiting there, which the next one would have to wait for.
            consumer.seek(first, topic.offsets(List.of(first), OffsetSpec.earliestLocal())[0]);
            poll(consumer);
            long began = System.nanoTime();
            consumer.seek(first, options.number("offset", 0));
            poll(consumer);
            figures.with("first_record_ms", (System.nanoTime() - began) / 1e6);
        }
    }

    /** Reads the topic from offset 0, and fails unless it has exactly {@code records}. It starts again until {@code seconds} have passed. */
    private void read() throws Exception {
        try (var consumer = topic.consumer()) {
            long records = consumer.endOffsets(consumer.assignment()).values().stream()
                    .mapToLong(end -> end)
                    .sum();
            if (records != options.number("records", 0)) {
                throw new IllegalStateException(topic.name() + " has " + records + " records");
            }
            long began = System.nanoTime();
            long bytes = 0;
            do {
                bytes += readOnce(consumer, records);
            } while (System.nanoTime() - began < options.number("seconds", 0) * 1_000_000_000L);
            figures.with("records", records).with("mb_s", bytes * 1e3 / (System.nanoTime() - began));
        }
    }

    private static long readOnce(KafkaConsumer<byte[], byte[]> consumer, long records) {
        consumer.assignment().forEach(partition -> consumer.seek(partition, 0));
        long[] next = new long[consumer.assignment().size()];
        long bytes = 0;
        for (long read = 0; read < records; ) {
            for (ConsumerRecord<byte[], byte[]> record : poll(consumer)) {
                if (record.offset() != next[record.partition()]++) {
                    throw new IllegalStateException("a gap before " + record.offset() + " in " + record.partition());
                }
                bytes += record.serializedValueSize();
                read++;
            }
        }
        return bytes;
    }

    private static ConsumerRecords<byte[], byte[]> poll(KafkaConsumer<byte[], byte[]> consumer) {
        ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
        if (records.isEmpty()) {
            throw new IllegalStateException("no record within " + POLL);
        }
        return records;
    }

    /** Gives the first partition the {@code replicas}, and waits until exactly these are in sync. The last one is new. */
    private void move() throws Exception {
        Admin admin = topic.admin();
        List<Integer> replicas = options.numbers("replicas");
        long began = System.nanoTime();
        admin.alterPartitionReassignments(Map.of(first, Optional.of(new NewPartitionReassignment(replicas))))
                .all()
                .get();
        var moved = new ReplicatedTopic(admin, topic.name());
        TieredTopic.await(
                "the new replica",
                () -> moved.inSync().equals(Set.copyOf(replicas))
                        && admin.listPartitionReassignments()
                                .reassignments()
                                .get()
                                .isEmpty());
        figures.with("in_sync_ms", (System.nanoTime() - began) / 1e6);
        int added = replicas.get(replicas.size() - 1);
        var folders =
                admin.describeLogDirs(List.of(added)).allDescriptions().get().get(added);
        figures.with(
                "copied_mb",
                folders.values().iterator().next().replicaInfos().get(first).size() / 1e6);
    }

    /** Writes {@code records} that fill a segment each, with timestamps a second apart. The uploads set the pace. */
    private void writeObjects() throws Exception {
        int records = options.number("records", 0);
        Map<String, Object> config = Map.of("bootstrap.servers", topic.bootstrap(), "batch.size", 0, "linger.ms", 0);
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 1; i <= records; i++) {
                Future<?> sent = producer.send(
                        new ProducerRecord<>(topic.name(), 0, timestampOf(i - 1), null, new byte[OBJECT_VALUE_BYTES]));
                if (i % OBJECTS_AHEAD == 0 || i == records) {
                    sent.get();
                    topic.awaitWithin(OffsetSpec.earliestLocal(), i == records ? 1 : OBJECTS_AHEAD);
                }
            }
        }
        figures.with("records", records);
    }

    private static long timestampOf(long offset) {
        return FIRST_TIMESTAMP_MS + 1000 * offset;
    }

    /** Finds {@code offset} by its time, and counts the GETs for the topic that the store's access {@code log} gains meanwhile. */
    private void lookUp() throws Exception {
        int offset = options.number("offset", 0);
        topic.offsets(List.of(first), OffsetSpec.latest());
        long before = gets();
        long found = topic.offsets(List.of(first), OffsetSpec.forTimestamp(timestampOf(offset)))[0];
        if (found != offset) {
            throw new IllegalStateException("found " + found + " instead of " + offset);
        }
        figures.with("gets_before", before).with("gets", gets() - before);
    }

    private long gets() throws IOException {
        try (Stream<String> requests = Files.lines(Path.of(options.text("log")))) {
            return requests.filter(line -> line.startsWith("GET") && line.contains("topics"))
                    .count();
        }
    }
}
