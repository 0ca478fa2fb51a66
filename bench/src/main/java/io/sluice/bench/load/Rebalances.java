/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.load;

import io.sluice.bench.measure.Options;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Measures the gaps in reading during rebalances with {@code group.protocol=consumer}. Three members read 12 partitions, a fourth joins, and then one stops
 * without leaving. Each phase lasts {@code seconds}, and the last one also the session timeout.
 *
 * <p>Options: {@code bootstrap topic label [seconds session rate]}.
 */
public final class Rebalances {
    private static final int RECORD_BYTES = 100;

    private final Options options;
    private final List<Reader> readers = new ArrayList<>();
    private final Pauses pauses;

    private Rebalances(Options options) {
        this.options = options;
        pauses = new Pauses(options.text("label"));
    }

    public static void main(String[] args) throws InterruptedException {
        new Rebalances(new Options(args)).run();
    }

    private void run() throws InterruptedException {
        int seconds = options.number("seconds", 12);
        int session = options.number("session", 45);
        int rate = options.number("rate", 12_000);
        PacedSender sender = new PacedSender(
                options.text("bootstrap"),
                options.text("topic"),
                Pauses.PARTITIONS,
                rate * (5 * seconds + session),
                rate,
                RECORD_BYTES,
                Map.of("linger.ms", 5));
        startDaemon(sender::run);
        IntStream.range(0, 3).forEach(i -> addReader());
        TimeUnit.SECONDS.sleep(seconds);
        pauses.phase("rebalance-steady", seconds, () -> {});
        pauses.phase("rebalance-join", seconds, this::addReader);
        pauses.phase("rebalance-kill", session + seconds, () -> readers.get(0).running = false);
    }

    private void addReader() {
        Reader reader = new Reader();
        readers.add(reader);
        startDaemon(reader::run);
    }

    static void startDaemon(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
    }

    private final class Reader implements ConsumerRebalanceListener {
        volatile boolean running = true;

        void run() {
            var consumer = new KafkaConsumer<>(
                    Map.of(
                            "bootstrap.servers",
                            options.text("bootstrap"),
                            "group.id",
                            options.text("topic"),
                            "group.protocol",
                            "consumer",
                            "group.instance.id",
                            UUID.randomUUID().toString()),
                    new ByteArrayDeserializer(),
                    new ByteArrayDeserializer());
            consumer.subscribe(List.of(options.text("topic")), this);
            while (running) {
                consumer.poll(Duration.ofMillis(100))
                        .partitions()
                        .forEach(partition -> pauses.read(this, partition.partition()));
            }
            // A static member keeps its partitions until its session expires, like one that was killed.
            consumer.close();
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            partitions.forEach(partition -> pauses.revoked(partition.partition()));
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
    }
}
