/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.sql;

import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Options;
import io.sluice.bench.measure.ServerProcess;
import java.util.LongSummaryStatistics;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The memory of the SQL process while a query builds a table in which each record has a new key. */
public final class LargeTable {
    private LargeTable() {}

    public static void main(String[] args) throws ExecutionException, InterruptedException {
        Options options = new Options(args);
        int keys = options.number("keys", 0);
        try (MeasuredNode node = new MeasuredNode(options)) {
            node.run(Shop.definitions(false));
            try (KafkaProducer<String, byte[]> producer = Shop.producer(node.bootstrap)) {
                for (long i = 0; i < keys; i++) {
                    String key = "customer-" + Long.toHexString(i * 0x9E3779B97F4A7C15L); // not in the store's order
                    Future<?> unused = producer.send(new ProducerRecord<>("orders", key, Shop.bytes("{\"amount\":1}")));
                }
            }
            ServerProcess process = node.sqlProcess();
            double before = process.cpuSeconds();
            node.run("SET 'auto.offset.reset' = 'earliest';"
                    + " CREATE TABLE totals AS SELECT customer, SUM(amount) AS total FROM orders GROUP BY customer");
            LongSummaryStatistics resident = new LongSummaryStatistics();
            node.awaitCommit("orders", keys, committed -> resident.accept(process.rssBytes()));
            new Figures(keys + " keys", "table")
                    .with("sql_us", (process.cpuSeconds() - before) * 1e6 / keys)
                    .with("highest_resident_mb", resident.getMax() / 1e6)
                    .with("live_heap_mb", process.liveHeapBytes() / 1e6)
                    .print();
        }
    }
}
