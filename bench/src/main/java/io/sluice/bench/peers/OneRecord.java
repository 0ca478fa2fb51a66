/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.peers;

import io.sluice.bench.measure.Histogram;
import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ObjDoubleConsumer;

/**
 * The time from writing a record of 100 bytes to one socket until a waiting consumer has it on another. One thread is both clients, and uses no
 * library, so that the time is the server's and the kernel's.
 */
final class OneRecord implements Workload {
    static final String VALUE = "x".repeat(100);
    /** Long enough for the consumer's request to be waiting, and for the server to fall asleep. */
    private static final long PAUSE_NS = 500_000;

    private final double scale;

    /** A producer and a consumer of one stream. */
    interface Clients extends Closeable {
        void askForNext() throws IOException;

        void send() throws IOException;

        void receive() throws IOException;

        void awaitAcknowledgement() throws IOException;
    }

    OneRecord(double scale) {
        this.scale = scale;
    }

    @Override
    public void run(Server server, boolean warmup, ObjDoubleConsumer<String> figures) throws Exception {
        int count = (int) Math.max(1, (warmup ? 30_000 : 4_000) * scale);
        var times = new Histogram();
        try (Clients clients = switch (server.label()) {
            case "redis" -> new RedisClients(server.port());
            case "nats" -> new NatsClients(server.port());
            default -> new KafkaClients(server.port(), Topic.create(server, 1));
        }) {
            double before = server.cpuSeconds();
            for (int i = 0; i < count; i++) {
                clients.askForNext();
                if (!warmup || i % 20 == 0) {
                    LockSupport.parkNanos(PAUSE_NS);
                }
                long sentNs = System.nanoTime();
                clients.send();
                clients.receive();
                times.add((System.nanoTime() - sentNs) / 1_000);
                clients.awaitAcknowledgement();
            }
            figures.accept("p50, ms", times.quantileMs(0.5));
            figures.accept("p99, ms", times.quantileMs(0.99));
            figures.accept("CPU for each record, microseconds", (server.cpuSeconds() - before) * 1e6 / count);
        }
    }
}
