/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.security;

import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Histogram;
import io.sluice.bench.measure.Options;
import io.sluice.bench.security.WireClient.Request;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Runs one workload against several brokers in turn, so that a drift of the machine affects all alike. Rounds below 0 warm up.
 *
 * <pre>
 * what=tls|java|connections|authorizer brokers=BROKER,.. certificate=FILE warmup=N rounds=N scale=X
 * </pre>
 */
public final class SecurityLoad {
    private static final int RECORD_BYTES = 1024;
    private static final int BATCH_RECORDS = 120;
    private static final int BATCHES_PER_FETCH = 8;
    private static final int IN_FLIGHT = 5;
    private static final int ACLS = 10_000;
    private static final String SUITE = "TLS_AES_128_GCM_SHA256";

    private final EventLoopGroup loops = WireClient.loops(2);
    private final EventLoopGroup newcomers = WireClient.loops(1);
    private final byte[] value = new byte[RECORD_BYTES];
    private final String certificate;
    private final Optional<SslContext> tls;
    private final double scale;
    private int round;

    private SecurityLoad(Options options) throws SSLException {
        certificate = options.text("certificate");
        scale = Double.parseDouble(options.text("scale"));
        tls = options.text("what").equals("authorizer")
                ? Optional.empty()
                : Optional.of(SslContextBuilder.forClient()
                        .sslProvider(SslProvider.OPENSSL)
                        .trustManager(Path.of(certificate).toFile())
                        .endpointIdentificationAlgorithm(null)
                        .build());
        new Random(0).nextBytes(value);
    }

    /** Entry point. */
    public static void main(String[] args) throws Exception {
        Options options = new Options(args);
        SecurityLoad load = new SecurityLoad(options);
        List<MeasuredBroker> brokers =
                new ArrayList<>(Stream.of(options.text("brokers").split(","))
                        .map(MeasuredBroker::parse)
                        .toList());
        if (load.tls.isEmpty()) {
            createAcls(brokers.get(0).admin());
        }
        for (load.round = -options.number("warmup", 1); load.round < options.number("rounds", 3); load.round++) {
            for (MeasuredBroker broker : brokers) {
                broker.withTopic(Map.of(), partitions -> load.run(options.text("what"), broker, partitions));
            }
            Collections.rotate(brokers, 1);
        }
        brokers.forEach(broker -> broker.admin().close());
    }

    /** One ACL admits the load; the others concern other topics and users. */
    private static void createAcls(Admin admin) throws Exception {
        admin.createAcls(IntStream.range(0, ACLS)
                        .mapToObj(i -> new AclBinding(
                                new ResourcePattern(
                                        ResourceType.TOPIC,
                                        i == 0 ? MeasuredBroker.TOPIC_PREFIX : "other-" + i,
                                        i % 2 == 0 ? PatternType.PREFIXED : PatternType.LITERAL),
                                new AccessControlEntry(
                                        i == 0 ? "User:ANONYMOUS" : "User:u" + i,
                                        "*",
                                        AclOperation.ALL,
                                        AclPermissionType.ALLOW)))
                        .toList())
                .all()
                .get();
    }

    private void run(String what, MeasuredBroker broker, List<TopicPartition> partitions) {
        switch (what) {
            case "tls" -> throughput(what, broker, partitions, scaled(300));
            case "java" -> javaClient(broker, partitions);
            case "connections" -> List.of(0, 1_000, 10_000).forEach(rate -> latency(broker, partitions, rate));
            case "authorizer" -> {
                throughput(what, broker, partitions, scaled(150));
                int count = scaled(10_000);
                measure(
                        "authorizer one record a request",
                        broker,
                        partitions,
                        count,
                        IN_FLIGHT,
                        partition ->
                                Collections.nCopies(count, WireClient.produce(partition, WireClient.batch(1, value))));
            }
            default -> throw new IllegalArgumentException("unknown workload " + what);
        }
    }

    private int scaled(int count) {
        return Math.max(1, (int) (count * scale));
    }

    private void throughput(String what, MeasuredBroker broker, List<TopicPartition> partitions, int fetches) {
        MemoryRecords batch = WireClient.batch(BATCH_RECORDS, value);
        long perFetch = (long) BATCHES_PER_FETCH * BATCH_RECORDS;
        measure(
                what + " produce",
                broker,
                partitions,
                fetches * perFetch,
                IN_FLIGHT,
                partition -> Collections.nCopies(fetches * BATCHES_PER_FETCH, WireClient.produce(partition, batch)));
        measure(
                what + " consume",
                broker,
                partitions,
                fetches * perFetch,
                1,
                partition -> IntStream.range(0, fetches)
                        .mapToObj(i ->
                                WireClient.fetch(partition, i * perFetch, BATCHES_PER_FETCH * batch.sizeInBytes(), 0))
                        .toList());
    }

    /** Each partition has its own connection. */
    private void measure(
            String what,
            MeasuredBroker broker,
            List<TopicPartition> partitions,
            long recordsEach,
            int inFlight,
            Function<TopicPartition, List<Request>> requests) {
        Map<WireClient, List<Request>> work = partitions.stream()
                .collect(Collectors.toMap(partition -> new WireClient(loops, broker.port(), tls), requests));
        broker.measure(
                what,
                round,
                recordsEach * partitions.size() * RECORD_BYTES,
                () -> work.entrySet().stream()
                        .map(each -> each.getKey().run(each.getValue(), inFlight))
                        .toList()
                        .forEach(CompletableFuture::join));
        work.keySet().forEach(WireClient::close);
    }

    private void javaClient(MeasuredBroker broker, List<TopicPartition> partitions) {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + broker.port(),
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                certificate,
                "ssl.cipher.suites",
                SUITE,
                "batch.size",
                128 << 10,
                "auto.offset.reset",
                "earliest");
        long records = scaled(400_000);
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            String topic =
                    producer.partitionsFor(partitions.get(0).topic()).get(0).topic();
            broker.measure("java produce", round, records * RECORD_BYTES, () -> {
                for (long i = 0; i < records; i++) {
                    var unused = producer.send(new ProducerRecord<>(topic, value));
                }
                producer.flush();
            });
        }
        try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(partitions);
            if (consumer.endOffsets(partitions).values().stream()
                            .mapToLong(Long::longValue)
                            .sum()
                    != records) {
                throw new IllegalStateException(broker.label() + " did not store all records");
            }
            broker.measure("java consume", round, records * RECORD_BYTES, () -> {
                long read = 0;
                while (read < records) {
                    read += consumer.poll(Duration.ofSeconds(1)).count();
                }
            });
        }
    }

    /** Sends 1,000 records a second, each timed from when it was due. Meanwhile other clients connect, send one record and leave. */
    private void latency(MeasuredBroker broker, List<TopicPartition> partitions, int connectionsPerMinute) {
        List<Request> own = List.of(WireClient.produce(partitions.get(0), WireClient.batch(1, value)));
        List<Request> theirs = List.of(WireClient.produce(partitions.get(1), WireClient.batch(1, value)));
        int durationMs = scaled(3_000);
        Histogram times = new Histogram();
        try (WireClient client = new WireClient(loops, broker.port(), tls)) {
            client.run(own, 1).join();
            CompletableFuture<Integer> connections = CompletableFuture.supplyAsync(() ->
                    pace(connectionsPerMinute * durationMs / 60_000, durationMs, due -> {
                        try (WireClient newcomer = new WireClient(newcomers, broker.port(), tls)) {
                            newcomer.run(theirs, 1).join();
                        }
                    }));
            pace(durationMs, durationMs, due -> {
                client.run(own, 1).join();
                times.add((System.nanoTime() - due) / 1_000);
            });
            new Figures(broker.label(), "connections " + connectionsPerMinute)
                    .with("round", round)
                    .with("p99_ms", times.quantileMs(0.99))
                    .with("per_minute", connections.join() * 60_000L / durationMs)
                    .print();
        }
    }

    /** Spreads the calls evenly over the time, and returns how many began within it. */
    private static int pace(int count, int durationMs, LongConsumer action) {
        long startNanos = System.nanoTime();
        long durationNanos = durationMs * 1_000_000L;
        int begun = 0;
        for (; begun < count && System.nanoTime() - startNanos < durationNanos; begun++) {
            long due = startNanos + begun * durationNanos / count;
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            action.accept(due);
        }
        return begun;
    }
}
