/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.load;

import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Histogram;
import io.sluice.bench.measure.Options;
import io.sluice.bench.measure.ServerProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * {@code bootstrap= label= pid= what= records= warmup= seconds=}: measures share groups on a single node, with records of 100 bytes and consumers in implicit
 * mode. Each measurement has a topic and a group of its own name.
 */
public final class ShareGroups {
    private static final int CONSUMERS = 10;
    private static final int RECORD_BYTES = 100;
    private static final Duration POLL = Duration.ofMillis(200);
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long FILL_TIMEOUT_NS = 25 * SECOND_NS;

    private final Options options;
    private final ServerProcess server;
    private final int records;

    private ShareGroups(Options options) {
        this.options = options;
        this.server = ServerProcess.of(options);
        this.records = options.number("records", 100_000);
    }

    /** Entry point. */
    public static void main(String[] args) throws Exception {
        var load = new ShareGroups(new Options(args));
        for (String what : load.options.text("what").split(" ", -1)) {
            switch (what) {
                case "rate" -> load.rate();
                case "latency" -> load.latency();
                case "held" -> load.held();
                default -> throw new IllegalArgumentException("unknown measurement " + what);
            }
        }
    }

    /** The CPU time includes the appends. Only records whose acknowledgement has succeeded are counted. */
    private void rate() throws Exception {
        create("rate", CONSUMERS, Map.of());
        int warmup = options.number("warmup", 30);
        int seconds = options.number("seconds", 15);
        long fromNs = System.nanoTime() + warmup * SECOND_NS;
        long untilNs = fromNs + seconds * SECOND_NS;
        var accepted = new LongAdder();
        var failed = new LongAdder();
        Parallel.run(CONSUMERS + 2, index -> {
            if (index < CONSUMERS) {
                try (var consumer = consumer("rate", Map.of())) {
                    consumer.setAcknowledgementCommitCallback((offsets, error) ->
                            offsets.values().forEach(each -> (error == null ? accepted : failed).add(each.size())));
                    while (System.nanoTime() < untilNs) {
                        consumer.poll(POLL);
                    }
                }
            } else if (index == CONSUMERS) {
                produce("rate", (long) records * (warmup + seconds), SECOND_NS / records);
            } else {
                PacedSender.sleepUntil(fromNs);
                accepted.reset();
                double cpuBefore = server.cpuSeconds();
                PacedSender.sleepUntil(untilNs);
                long count = accepted.sum();
                double cpu = server.cpuSeconds() - cpuBefore;
                new Figures(options.text("label"), "rate")
                        .with("records_per_s", count / seconds)
                        .with("failed_acks", failed.sum())
                        .with("server_cores", cpu / seconds)
                        .with("cpu_s_per_million", cpu * 1e6 / Math.max(1, count))
                        .print();
            }
        });
    }

    /** The first half of the acknowledgements is the warm-up. */
    private void latency() throws Exception {
        int count = records / 25;
        create("latency", 1, Map.of());
        produce("latency", count, 0);
        var times = new Histogram();
        try (var consumer = consumer("latency", Map.of("max.poll.records", 1, "share.acquire.mode", "record_limit"))) {
            for (int i = 0; i < count; i++) {
                int received = consumer.poll(Duration.ofMinutes(1)).count();
                long startNs = System.nanoTime();
                var outcome = consumer.commitSync();
                if (received != 1 || !outcome.containsValue(Optional.empty())) {
                    throw new IllegalStateException("received " + received + " records, acknowledged " + outcome);
                } else if (i >= count / 2) {
                    times.add((System.nanoTime() - startNs) / 1_000);
                }
            }
        }
        new Figures(options.text("label"), "latency")
                .with("p50_ms", times.quantileMs(0.5))
                .with("p99_ms", times.quantileMs(0.99))
                .print();
    }

    /** Each consumer polls until it gets its part of the records at once, and then keeps them. */
    private void held() throws Exception {
        create(
                "held",
                10 * CONSUMERS,
                Map.of("share.partition.max.record.locks", "4000", "share.record.lock.duration.ms", "60000"));
        produce("held", 10L * records, 0);
        long before = server.liveHeapBytes();
        long untilNs = System.nanoTime() + FILL_TIMEOUT_NS;
        var held = new LongAdder();
        var allHold = new CyclicBarrier(
                CONSUMERS,
                () -> new Figures(options.text("label"), "held")
                        .with("in_delivery", held.sum())
                        .with("heap_growth_mb", (server.liveHeapBytes() - before) / 1e6)
                        .print());
        Parallel.run(CONSUMERS, index -> {
            try (var consumer =
                    consumer("held", Map.of("max.poll.records", records / CONSUMERS, "fetch.max.bytes", 8 << 20))) {
                int count = 0;
                while (count < records / CONSUMERS && System.nanoTime() < untilNs) {
                    count = consumer.poll(POLL).count();
                }
                held.add(count);
                allHold.await(1, TimeUnit.MINUTES);
            }
        });
    }

    private void create(String name, int partitions, Map<String, String> groupSettings) throws Exception {
        List<AlterConfigOp> changes = new ArrayList<>();
        BiConsumer<String, String> set =
                (key, value) -> changes.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET));
        set.accept("share.auto.offset.reset", "earliest");
        groupSettings.forEach(set);
        try (Admin admin = Admin.create(client(Map.of()))) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), changes))
                    .all()
                    .get();
            admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1)))
                    .all()
                    .get();
        }
    }

    private void produce(String topic, long count, long stepNs) {
        byte[] value = new byte[RECORD_BYTES];
        try (var producer =
                new KafkaProducer<>(client(Map.of()), new ByteArraySerializer(), new ByteArraySerializer())) {
            long startNs = System.nanoTime();
            for (long i = 0; i < count; i++) {
                if (i % 100 == 0) {
                    PacedSender.sleepUntil(startNs + i * stepNs);
                }
                var unused = producer.send(new ProducerRecord<>(topic, value));
            }
        }
    }

    private KafkaShareConsumer<byte[], byte[]> consumer(String name, Map<String, Object> more) {
        Map<String, Object> settings = client(more);
        settings.put("group.id", name);
        var consumer = new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of(name));
        return consumer;
    }

    private Map<String, Object> client(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", options.text("bootstrap"));
        return settings;
    }
}
