/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.load;

import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Histogram;
import io.sluice.bench.measure.Options;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/** A producer at a fixed rate that never retries, so that every refusal shows, and optionally a reader that follows it. */
record LiveTraffic(TieredTopic topic, Options options) {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final long SILENCE_MAX_NS = 30_000_000_000L;

    /** Options: {@code records}, {@code rate} a second, {@code size}, and {@code warmup}, the seconds that do not count for the latency. */
    void run(Figures figures, boolean follows) throws Exception {
        int records = options.number("records", 0);
        int rate = options.number("rate", 1000);
        Map<String, Object> settings =
                Map.of("retries", 0, "enable.idempotence", false, "batch.size", 131_072, "linger.ms", follows ? 0 : 5);
        int partitions = topic.partitions().size();
        try (var consumer = topic.consumer()) {
            consumer.endOffsets(consumer.assignment()).forEach(consumer::seek);
            var sender = new PacedSender(
                    topic.bootstrap(), topic.name(), partitions, records, rate, options.number("size", 1024), settings);
            CompletableFuture<Void> sending = CompletableFuture.runAsync(sender::run, task -> new Thread(task).start());
            if (follows) {
                follow(consumer, sender, rate, figures);
            }
            sending.join();
            sender.close();
            figures.with("records", records)
                    .with("seconds", (System.nanoTime() - sender.begin) / 1e9)
                    .with(
                            "refused",
                            Arrays.stream(sender.error).filter(Objects::nonNull).count());
        }
    }

    /** The latency runs from the time when a record was due until the reader has it. */
    private void follow(KafkaConsumer<byte[], byte[]> consumer, PacedSender sender, int rate, Figures figures) {
        var latencies = new Histogram();
        var seen = new BitSet();
        long warmUp = (long) options.number("warmup", 0) * rate;
        long heard = System.nanoTime();
        while (seen.nextClearBit(0) < sender.due.length && System.nanoTime() - heard < SILENCE_MAX_NS) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                heard = System.nanoTime();
                int number = Integer.parseInt(new String(record.key(), StandardCharsets.US_ASCII));
                seen.set(number);
                if (number >= warmUp) {
                    latencies.add((heard - sender.begin - number * (1_000_000_000L / rate)) / 1000);
                }
            }
        }
        figures.with("unread", sender.due.length - seen.cardinality())
                .with("p99_ms", latencies.quantileMs(0.99))
                .with("max_ms", latencies.maxMs());
    }
}
