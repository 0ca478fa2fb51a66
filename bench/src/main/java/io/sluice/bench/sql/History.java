/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.sql;

import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Options;
import io.sluice.bench.measure.ServerProcess;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The rate and the memory of the SQL process while a query counts days of history in windows of a minute. */
public final class History {
    private static final int RECORDS_PER_DAY = 86_400;
    private static final int KINDS = 5;

    private History() {}

    public static void main(String[] args) throws ExecutionException, InterruptedException {
        Options options = new Options(args);
        int days = options.number("days", 0);
        long records = (long) days * RECORDS_PER_DAY;
        try (MeasuredNode node = new MeasuredNode(options)) {
            node.run("CREATE STREAM events (kind INT) WITH (kafka_topic = 'events', partitions = " + Shop.PARTITIONS
                    + ", value_format = 'JSON', retention_ms = -1)");
            write(node, records);
            ServerProcess process = node.sqlProcess();
            double before = process.cpuSeconds();
            NavigableMap<Long, Long> reachedAt = new TreeMap<>();
            LongSummaryStatistics resident = new LongSummaryStatistics();
            node.run("""
                    SET 'auto.offset.reset' = 'earliest';
                    CREATE TABLE counts WITH (retention_ms = -1, value_format = 'DELIMITED') AS SELECT kind, COUNT(*) FROM events
                      WINDOW TUMBLING (SIZE 1 MINUTE, GRACE PERIOD 10 SECONDS) GROUP BY kind""");
            node.awaitCommit("events", records, committed -> {
                reachedAt.putIfAbsent(committed, System.nanoTime());
                resident.accept(process.rssBytes());
            });
            Figures figures = new Figures(days + " days", "history")
                    .with("sql_us", (process.cpuSeconds() - before) * 1e6 / records)
                    .with("highest_resident_mb", resident.getMax() / 1e6)
                    .with("live_heap_mb", process.liveHeapBytes() / 1e6);
            for (int quarter = 1; quarter <= 4; quarter++) {
                Map.Entry<Long, Long> from = reachedAt.floorEntry(records * (quarter - 1) / 4);
                Map.Entry<Long, Long> to = reachedAt.ceilingEntry(records * quarter / 4);
                figures = figures.with(
                        "records_per_s_" + quarter,
                        (to.getKey() - from.getKey()) * 1e9 / (to.getValue() - from.getValue()));
            }
            requireAll(node, records);
            figures.print();
        }
    }

    private static void write(MeasuredNode node, long records) {
        long first = System.currentTimeMillis() - records * 1_000;
        try (KafkaProducer<String, byte[]> producer = Shop.producer(node.bootstrap)) {
            for (long i = 0; i < records; i++) {
                Future<?> unused = producer.send(new ProducerRecord<>(
                        "events",
                        (int) (i % Shop.PARTITIONS),
                        first + i * 1_000,
                        null,
                        Shop.bytes("{\"kind\":" + i % KINDS + "}")));
            }
        }
    }

    private static void requireAll(MeasuredNode node, long records) {
        Map<ByteBuffer, Long> windows = new HashMap<>();
        node.read(
                "COUNTS",
                record -> windows.put(
                        ByteBuffer.wrap(record.key()),
                        Long.valueOf(new String(record.value(), StandardCharsets.UTF_8))));
        long counted = windows.values().stream().mapToLong(Long::longValue).sum();
        if (counted != records) {
            throw new IllegalStateException("the windows have " + counted + " of " + records + " records");
        }
    }
}
