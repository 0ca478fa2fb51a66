/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads the log and the sums with Kafka's client, and the table with {@code psql}, for an {@link Audit}. */
public final class Outputs implements AutoCloseable {
    public static final String POSITIONS = "positions";
    public static final String SUMS = "region-minutes";

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Properties settings = new Properties();
    private final String database;
    private final KafkaConsumer<byte[], byte[]> sumsConsumer;
    private final Map<String, RegionMinute> sums = new HashMap<>();

    /** @param database a URL for {@code psql}, which takes the password from {@code PGPASSWORD} */
    public Outputs(Properties client, String database) {
        this.database = database;
        settings.putAll(client);
        settings.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "none"));
        sumsConsumer = fromOffsetZero(SUMS);
    }

    public void readLog(Audit audit) {
        try (KafkaConsumer<byte[], byte[]> consumer = fromOffsetZero(POSITIONS)) {
            readToEnd(
                    consumer,
                    record -> audit.addRecord(
                            new String(record.key(), StandardCharsets.UTF_8),
                            Json.read(record.value(), Position.class)));
        }
    }

    /** The latest committed row of each region and minute. */
    public Collection<RegionMinute> sums() {
        readToEnd(sumsConsumer, record -> {
            RegionMinute row = Json.read(record.value(), RegionMinute.class);
            sums.put(row.key(), row);
        });
        return List.copyOf(sums.values());
    }

    public List<Position> table() throws IOException, InterruptedException {
        return query("SELECT row_to_json(trucks) FROM trucks")
                .lines()
                .map(line -> Json.read(line.getBytes(StandardCharsets.UTF_8), Position.class))
                .toList();
    }

    /** How many records of the log the archive has. */
    public long archived() throws ExecutionException, InterruptedException {
        return offsets(OffsetSpec.latestTiered()).map(last -> last + 1).sum();
    }

    /** How many of them have left the disk. */
    public long onlyArchived() throws ExecutionException, InterruptedException {
        return offsets(OffsetSpec.earliestLocal()).sum();
    }

    private LongStream offsets(OffsetSpec kind) throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> request =
                partitions(sumsConsumer, POSITIONS).stream().collect(Collectors.toMap(key -> key, key -> kind));
        try (Admin admin = Admin.create(settings)) {
            return admin.listOffsets(request).all().get().values().stream().mapToLong(ListOffsetsResultInfo::offset);
        }
    }

    public String query(String sql) throws IOException, InterruptedException {
        Process psql = new ProcessBuilder("psql", database, "--no-psqlrc", "-Atc", sql)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String rows = new String(psql.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (psql.waitFor() != 0) {
            throw new IOException("psql has failed: " + sql);
        }
        return rows.strip();
    }

    private KafkaConsumer<byte[], byte[]> fromOffsetZero(String topic) {
        KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.assign(partitions(consumer, topic));
        consumer.assignment().forEach(partition -> consumer.seek(partition, 0));
        return consumer;
    }

    private static List<TopicPartition> partitions(KafkaConsumer<?, ?> consumer, String topic) {
        return consumer.partitionsFor(topic).stream()
                .map(info -> new TopicPartition(topic, info.partition()))
                .toList();
    }

    private static void readToEnd(
            KafkaConsumer<byte[], byte[]> consumer, Consumer<ConsumerRecord<byte[], byte[]>> each) {
        Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
        Instant progress = Instant.now();
        while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
            var records = consumer.poll(Duration.ofMillis(20));
            records.forEach(each);
            if (!records.isEmpty()) {
                progress = Instant.now();
            } else if (Instant.now().isAfter(progress.plus(PATIENCE))) {
                throw new IllegalStateException("no record arrives before the ends " + ends);
            }
        }
    }

    @Override
    public void close() {
        sumsConsumer.close();
    }
}
