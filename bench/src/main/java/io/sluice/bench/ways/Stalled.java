/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.ways;

import static io.sluice.bench.ways.SluiceSubscriber.ordered;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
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
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Measures what readers that take nothing cost a node and a healthy reader. Each stalls at an offset of its own, in one
 * of {@code partitions=1000} with a batch of 1 MB. Options: {@code label=}, {@code address=}, {@code kafka=},
 * {@code pid=}, {@code readers=10000}, {@code kind=events|websocket|rest|queue|mqtt}, and {@code fill=no} to use the
 * topics of an earlier run. Workers share {@value #QUEUES} queues on the healthy topic. MQTT clients ({@code mqtt=}) subscribe to
 * one topic, which then gets 10 MB.
 */
public final class Stalled {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int BATCH_RECORDS = 1_000;
    private static final int RECORD_BYTES = 1_000;
    private static final int HEALTHY_RECORDS = 100_000;
    private static final int QUEUES = 100;

    /** A masked pong without a payload. The node closes a WebSocket that stays silent. */
    private static final byte[] PONG = {(byte) 0x8a, (byte) 0x80, 0, 0, 0, 0};

    /** The readers share the machine, so their own buffers must not use up the kernel's memory for TCP. */
    private static final int RECEIVE_BUFFER_BYTES = 4 << 10;

    /** The node is at rest when it needs less than this share of a core. */
    private static final double RESTING = 0.15;

    private final Options options;
    private final InetSocketAddress to;
    private final ServerProcess server;
    private final int partitions;
    private final String kind;
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();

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
        if (kind.equals("websocket")) {
            Thread.ofPlatform().daemon().start(this::sendPongs);
        }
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
                .with(
                        "open",
                        Rest.metric(
                                options.text("address"),
                                switch (kind) {
                                    case "mqtt" -> "sluice_mqtt_connections";
                                    case "queue" -> "sluice_queue_workers";
                                    default -> "sluice_subscriptions";
                                }))
                .with("evicted", Rest.metric(options.text("address"), "sluice_subscription_memory_evicted_total"))
                .print();
    }

    private void fill() throws IOException, InterruptedException {
        Rest.createTopic(options.text("address"), "stalled", partitions);
        Rest.createTopic(options.text("address"), "healthy", 1);
        Rest.createTopic(options.text("address"), "mqtt", 1);
        try (var producer = producer()) {
            for (int partition = 0; partition < partitions; partition++) {
                send(producer, "stalled", partition, BATCH_RECORDS);
            }
            if (kind.equals("queue")) {
                for (int queue = 0; queue < QUEUES; queue++) {
                    Rest.createQueue(options.text("address"), "q" + queue);
                }
            }
            send(producer, "healthy", 0, HEALTHY_RECORDS);
        }
    }

    private KafkaProducer<byte[], byte[]> producer() {
        Map<String, Object> config =
                Map.of("bootstrap.servers", options.text("kafka"), "batch.size", 1_040_000, "linger.ms", 60_000);
        return new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private void sendPongs() {
        while (true) {
            LockSupport.parkNanos(10 * SECOND_NS);
            sockets.removeIf(socket -> {
                try {
                    socket.getOutputStream().write(PONG);
                    return false;
                } catch (IOException closed) {
                    return true;
                }
            });
        }
    }

    private static void send(KafkaProducer<byte[], byte[]> producer, String topic, int partition, int records) {
        byte[] key = topic.equals("mqtt") ? "all".getBytes(US_ASCII) : null;
        byte[] value = Numbered.value(0, RECORD_BYTES);
        for (int i = 0; i < records; i++) {
            var _ = producer.send(new ProducerRecord<>(topic, partition, key, value));
        }
        producer.flush();
    }

    /** Returns how many readers the node has taken. */
    private long stall(int readers) {
        long admitted = 0;
        for (int reader = 0; reader < readers; reader++) {
            try {
                Socket socket = new Socket();
                socket.setReceiveBufferSize(RECEIVE_BUFFER_BYTES);
                boolean taken = kind.equals("mqtt")
                        ? subscribeDevice(socket, reader)
                        : connect(socket, reader % partitions, reader / partitions * 37 % (BATCH_RECORDS / 2));
                admitted += taken ? 1 : 0;
                sockets.add(socket);
            } catch (IOException e) {
                throw new IllegalStateException("reader " + reader + " could not connect", e);
            }
        }
        if (kind.equals("mqtt")) {
            try (var producer = producer()) {
                send(producer, "mqtt", 0, 10 * BATCH_RECORDS);
            }
        }
        return admitted;
    }

    /** Connects with MQTT 3.1.1 and without a keep-alive, and subscribes to {@code all} with QoS 1. */
    private boolean subscribeDevice(Socket socket, int device) throws IOException {
        socket.connect(Rest.address(options.text("mqtt")));
        String packets = "\020\024\0\4MQTT\4\2\0\0\0\010" + "%08d".formatted(device) + "\202\010\0\1\0\3all\1";
        socket.getOutputStream().write(packets.getBytes(ISO_8859_1));
        byte[] answers = socket.getInputStream().readNBytes(9);
        return answers.length == 9 && answers[8] == 1;
    }

    private boolean connect(Socket socket, int partition, int offset) throws IOException {
        socket.connect(to);
        String request = switch (kind) {
            case "events" ->
                "/v1/topics/stalled/stream?partitions=" + partition + "&positions=stalled:" + partition + "%3D" + offset
                        + " HTTP/1.1";
            case "rest" ->
                "/v1/topics/stalled/partitions/" + partition + "/records?limit=1000&offset=" + offset + " HTTP/1.1";
            case "queue" -> "/v1/queues/q" + partition % QUEUES + "/stream?topics=healthy&max=1000 HTTP/1.1";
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

    /** The locks of stalled workers expire again and again, so their node never rests. */
    private void awaitRest() {
        long end = System.nanoTime() + 30 * SECOND_NS;
        double before;
        do {
            before = server.cpuSeconds();
            LockSupport.parkNanos(SECOND_NS);
        } while (server.cpuSeconds() - before > RESTING && System.nanoTime() < end);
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
