/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.load;

import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Histogram;
import io.sluice.bench.measure.Options;
import io.sluice.bench.measure.ServerProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * {@code bootstrap= label= pids= topic= partitions=1,10 producers=1,16 records=100 warmup= seconds=}: producers commit one transaction after the
 * other, each with records of 1 KiB that are spread evenly over the first partitions of an existing topic. Prints one line for each combination of
 * partitions and producers. All combinations are warmed up, for {@code warmup} seconds each, before the first one is measured.
 */
public final class Transactions {
    private static final int RECORD_BYTES = 1024;
    private static final int BATCH_BYTES_MAX = 128 * 1024;

    private final Options options;
    private final List<ServerProcess> servers;
    private final String topic;
    private final int records;
    private final int partitions;
    private final int producerCount;
    private final byte[] value = new byte[RECORD_BYTES];

    // Guarded by this.
    private final Histogram commitTimes = new Histogram();
    private long committed;
    private double cpuMsForEach;

    private Transactions(Options options, int partitions, int producerCount) {
        this.options = options;
        this.servers = options.numbers("pids").stream().map(ServerProcess::new).toList();
        this.topic = options.text("topic");
        this.records = options.number("records", 100);
        this.partitions = partitions;
        this.producerCount = producerCount;
    }

    /** Entry point. */
    public static void main(String[] args) throws Exception {
        var options = new Options(args);
        runAll(options, options.number("warmup", 5));
        runAll(options, options.number("seconds", 10)).forEach(Figures::print);
    }

    /** Runs one combination, and returns the CPU time of the servers for each transaction. */
    public static double cpuMsForEach(Options options, int partitions, int producers, int seconds) throws Exception {
        var load = new Transactions(options, partitions, producers);
        load.run(seconds);
        return load.cpuMsForEach;
    }

    private static List<Figures> runAll(Options options, int seconds) throws Exception {
        List<Figures> figures = new ArrayList<>();
        for (int partitions : options.numbers("partitions")) {
            for (int producers : options.numbers("producers")) {
                figures.add(new Transactions(options, partitions, producers).run(seconds));
            }
        }
        return figures;
    }

    private Figures run(int seconds) throws Exception {
        var producers = new CopyOnWriteArrayList<>(
                IntStream.range(0, producerCount).mapToObj(this::producer).toList());
        try {
            Parallel.run(producerCount, index -> {
                producers.get(index).initTransactions();
                transact(producers.get(index)); // opens the connections
            });
            double cpuBefore = cpuSeconds();
            long began = System.nanoTime();
            Parallel.run(producerCount, index -> {
                while (System.nanoTime() - began < TimeUnit.SECONDS.toNanos(seconds)) {
                    try {
                        count(transact(producers.get(index)));
                    } catch (InvalidTxnStateException early) {
                        // The Java client can send EndTxn before its first Produce (docs/guides/transactions.md).
                        System.err.println("replacing a producer: " + early);
                        producers.set(index, producer(index)).close(Duration.ZERO);
                        producers.get(index).initTransactions();
                    }
                }
            });
            return figures((System.nanoTime() - began) / 1e9, cpuSeconds() - cpuBefore);
        } finally {
            producers.forEach(producer -> producer.close(Duration.ZERO));
        }
    }

    private KafkaProducer<byte[], byte[]> producer(int index) {
        // Room for a partition's share of a transaction. A thousand batches of the largest size would not fit into the
        // producer's memory.
        int batchBytes = Math.min(BATCH_BYTES_MAX, 2 * RECORD_BYTES * records / partitions);
        return new KafkaProducer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        options.text("bootstrap"),
                        "transactional.id",
                        topic + "-" + index,
                        "batch.size",
                        batchBytes),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    /** Returns the nanoseconds that {@code commitTransaction} took. It throws if any send has failed. */
    private long transact(KafkaProducer<byte[], byte[]> producer) {
        producer.beginTransaction();
        for (int i = 0; i < records; i++) {
            var unused = producer.send(new ProducerRecord<>(topic, i % partitions, null, value));
        }
        long began = System.nanoTime();
        producer.commitTransaction();
        return System.nanoTime() - began;
    }

    private synchronized void count(long commitNanos) {
        committed++;
        commitTimes.add(TimeUnit.NANOSECONDS.toMicros(commitNanos));
    }

    private double cpuSeconds() {
        return servers.stream().mapToDouble(ServerProcess::cpuSeconds).sum();
    }

    private synchronized Figures figures(double seconds, double cpuSeconds) {
        cpuMsForEach = cpuSeconds * 1e3 / committed;
        return new Figures(options.text("label"), topic)
                .with("nodes", servers.size())
                .with("partitions", partitions)
                .with("producers", producerCount)
                .with("transactions", committed)
                .with("txn_s", committed / seconds)
                .with("srv_cpu_ms", cpuMsForEach)
                .with("p50_ms", commitTimes.quantileMs(0.5))
                .with("p99_ms", commitTimes.quantileMs(0.99));
    }
}
