/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.ways;

import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Options;
import io.sluice.bench.measure.ServerProcess;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Measures what pages cost that each follow one key of a busy topic. Options:
 *
 * <pre>
 *  label=  address=HOST:PORT  kafka=HOST:PORT  pid=PID  peer=sluice|nats
 *  pages=2000  seconds=60  warmup=60
 * </pre>
 */
public final class Pages {
    private static final String TOPIC = "pages";
    private static final int PARTITIONS = 4;
    private static final int KEYS = 50_000;
    private static final int RATE = 10_000;
    private static final int SIZE = 100;
    private static final int RECORDS_IN_5_MS = RATE / 200;
    private static final long PAUSE_NS = 2_000_000;

    private Pages() {}

    /** Entry point. */
    public static void main(String[] args) throws Exception {
        Options options = new Options(args);
        boolean nats = options.text("peer").equals("nats");
        InetSocketAddress to = Rest.address(options.text("address"));
        int pages = options.number("pages", 2_000);
        int seconds = options.number("seconds", 60);
        long counted = (long) RATE * options.number("warmup", 60);
        long records = counted + (long) RATE * seconds;
        Tally tally = new Tally(RATE, counted, records);
        WebSocketLoop loop = new WebSocketLoop(PAUSE_NS);
        if (!nats) {
            Rest.createTopic(options.text("address"), TOPIC, PARTITIONS);
        }
        long expected = 0;
        for (int page = 0; page < pages; page++) {
            int key = page * (KEYS / pages);
            expected += LongStream.iterate(key, number -> number < records, number -> number + KEYS)
                    .count();
            loop.add(
                    nats
                            ? NatsSubscriber.follow(to, key, KEYS, tally)
                            : SluiceSubscriber.follow(to, TOPIC, "latest", key, KEYS, SIZE, tally));
        }
        tally.await(tally.ready, pages, loop);

        ServerProcess server = ServerProcess.of(options);
        Figures figures =
                new Figures(options.text("label"), "pages").with("pages", pages).with("seconds", seconds);
        try (Publishers.Publisher publisher = nats
                ? Publishers.natsByKey(to, loop, KEYS, SIZE, RECORDS_IN_5_MS, tally)
                : Publishers.kafkaByKey(options.text("kafka"), TOPIC, KEYS, SIZE, tally)) {
            Thread sender = new Thread(() -> Publishers.paced(publisher, tally, records), "publisher");
            tally.begin(System.nanoTime());
            sender.start();
            TimeUnit.NANOSECONDS.sleep(tally.due(counted) - System.nanoTime());
            double cpu = server.cpuSeconds();
            double kernel = server.kernelSeconds();
            sender.join();
            figures.with("srv_cpu_s", server.cpuSeconds() - cpu).with("srv_kernel_s", server.kernelSeconds() - kernel);
        }
        tally.await(tally.delivered, expected, loop);
        figures.with("delivered", tally.delivered.sum())
                .with("wrong", tally.wrong.sum())
                .with("p50_ms", tally.latencies().quantileMs(0.5))
                .with("p99_ms", tally.latencies().quantileMs(0.99))
                .raw("max_ms_by_twelfth", tally.longest())
                .with("srv_rss_mb", server.rssBytes() >> 20)
                .print();
        System.exit(tally.wrong.sum() == 0 ? 0 : 1);
    }
}
