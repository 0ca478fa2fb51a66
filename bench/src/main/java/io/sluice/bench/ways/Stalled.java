/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.ways;

import static io.sluice.bench.ways.SluiceSubscriber.ordered;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Options;
import io.sluice.bench.measure.ServerProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Measures what readers that take nothing cost a node and a healthy reader. Each stalls at an offset of its own, in one
 * of {@code partitions=1000} with a batch of 1 MB. Options: {@code label=}, {@code address=}, {@code kafka=},
 * {@code pid=}, {@code readers=10000}, {@code kind=events|websocket|rest}, and {@code fill=no} to use the topics of an
 * earlier run.
 */
public final class Stalled {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int BATCH_RECORDS = 1_000;
    private static final int RECORD_BYTES = 1_000;
    private static final int HEALTHY_RECORDS = 100_000;

    /** The readers share the machine, so their own buffers must not use up the kernel's memory for TCP. */
    private static final int RECEIVE_BUFFER_BYTES = 4 << 10;

    /** The node is at rest when it needs less than this share of a core. */
    private static final double RESTING = 0.15;

    private final Options options;
    private final InetSocketAddress to;
    private final ServerProcess server;
    private final int partitions;
    private final String kind;
    private final List<Socket> sockets = new ArrayList<>();

    private Stalled(Options options) {
        this.options = options;
        this.to = Rest.address(options.text("address"));
        this.server = ServerProcess.of(options);
        this.partitions = options.number("partitions", 1_000);
        this.kind = options.text("kind");
    }

    /** Entry point. */
    public static void main(String[] args) throws Exception {
        new Stalled(new Options(args)).run();
        System.exit(0);
    }

    private void run() throws Exception {
        if (!options.text("fill", "yes").equals("no")) {
            fill();
        }
        int readers = options.number("readers", 10_000);
        double alone = fastestRead();
        long heapBefore = server.liveHeapBytes();
        double cpuBefore = server.cpuSeconds();
        long begin = System.nanoTime();
        CompletableFuture<Long> admitted = CompletableFuture.supplyAsync(() -> stall(readers));
        double slowest = 0;
        while (!admitted.isDone()) {
            slowest = Math.max(slowest, read());
            LockSupport.parkNanos(2 * SECOND_NS);
        }
        awaitRest();
        Figures figures = new Figures(options.text("label"), "stalled")
                .with("kind", kind)
                .with("readers", readers)
                .with("admitted", admitted.join())
                .with("seconds_to_stall", (System.nanoTime() - begin) / 1e9)
                .with("srv_cpu_s", server.cpuSeconds() - cpuBefore)
                .with("read_alone_s", alone)
                .with("read_while_they_connect_s", slowest)
                .with("read_with_them_s", fastestRead());
        long heap = server.liveHeapBytes();
        figures.with("live_heap_mb", heap / 1048576.0)
                .with("heap_bytes_each", (heap - heapBefore) / readers)
                .with("kernel_mb", ServerProcess.tcpMegabytes())
                .with("budget_mb", Rest.metric(options.text("address"), "sluice_subscription_memory_bytes") / 1048576)
                .with("evicted", Rest.metric(options.text("address"), "sluice_subscription_memory_evicted_total"))
                .print();
    }

    private void fill() throws IOException, InterruptedException {
        Rest.createTopic(options.text("address"), "stalled", partitions);
        Rest.createTopic(options.text("address"), "healthy", 1);
        Map<String, Object> config =
                Map.of("bootstrap.servers", options.text("kafka"), "batch.size", 1_040_000, "linger.ms", 60_000);
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int partition = 0; partition < partitions; partition++) {
                send(producer, "stalled", partition, BATCH_RECORDS);
            }
            send(producer, "healthy", 0, HEALTHY_RECORDS);
        }
    }

    private static void send(KafkaProducer<byte[], byte[]> producer, String topic, int partition, int records) {
        byte[] value = Numbered.value(0, RECORD_BYTES);
        for (int i = 0; i < records; i++) {
            var _ = producer.send(new ProducerRecord<>(topic, partition, null, value));
        }
        producer.flush();
    }

    /** Returns how many readers the node has taken. */
    private long stall(int readers) {
        long admitted = 0;
        for (int reader = 0; reader < readers; reader++) {
            try {
                admitted += connect(reader % partitions, reader / partitions * 37 % (BATCH_RECORDS / 2)) ? 1 : 0;
            } catch (IOException e) {
                throw new IllegalStateException("reader " + reader + " could not connect", e);
            }
        }
        return admitted;
    }

    private boolean connect(int partition, int offset) throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(RECEIVE_BUFFER_BYTES);
        socket.connect(to);
        String request = switch (kind) {
            case "events" ->
                "/v1/topics/stalled/stream?partitions=" + partition + "&positions=stalled:" + partition + "%3D" + offset
                        + " HTTP/1.1";
            case "rest" ->
                "/v1/topics/stalled/partitions/" + partition + "/records?limit=1000&offset=" + offset + " HTTP/1.1";
            default ->
                "/v1/subscribe HTTP/1.1\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                        + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==";
        };
        socket.getOutputStream()
                .write(("GET " + request + "\r\nHost: " + options.text("address") + "\r\n\r\n").getBytes(US_ASCII));
        String status = new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), US_ASCII);
        if (status.endsWith("101")) {
            socket.getOutputStream().write(Format.JSON.message(subscription(partition, offset)));
        }
        return status.endsWith("101") || status.endsWith("200");
    }

    private static Map<String, Object> subscription(int partition, int offset) {
        return ordered(
                "type", "subscribe",
                "id", "s",
                "topics", List.of(ordered("topic", "stalled", "partitions", List.of(partition))),
                "from", ordered("offsets", Map.of("stalled", Map.of(Integer.toString(partition), offset))),
                "credit", ordered("records", BATCH_RECORDS));
    }

    private void awaitRest() {
        double before;
        do {
            before = server.cpuSeconds();
            LockSupport.parkNanos(SECOND_NS);
        } while (server.cpuSeconds() - before > RESTING);
    }

    private double fastestRead() throws IOException {
        double fastest = Double.MAX_VALUE;
        for (int run = 0; run < 5; run++) {
            fastest = Math.min(fastest, read());
        }
        return fastest;
    }

    /** Returns the seconds that a new client needs for the healthy topic. */
    private double read() throws IOException {
        long begin = System.nanoTime();
        URI stream = URI.create("http://" + options.text("address") + "/v1/topics/healthy/stream?from=earliest&limit="
                + HEALTHY_RECORDS);
        try (var lines = new BufferedReader(new InputStreamReader(stream.toURL().openStream(), US_ASCII))) {
            long records =
                    lines.lines().filter(line -> line.contains("\"offset\":")).count();
            if (records != HEALTHY_RECORDS) {
                throw new IllegalStateException("the healthy reader got " + records + " records");
            }
        }
        return (System.nanoTime() - begin) / 1e9;
    }
}
