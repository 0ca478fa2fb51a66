/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.ways;

import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Histogram;
import io.sluice.bench.measure.Options;
import io.sluice.bench.measure.ServerProcess;
import java.net.InetSocketAddress;
import java.util.stream.LongStream;

/**
 * Measures the snapshots of one key each: first of many pages at once, then of one page at a time. Options:
 *
 * <pre>
 *  label=  address=HOST:PORT  kafka=HOST:PORT  pid=PID  keys=1000000  pages=1000
 * </pre>
 */
public final class Snapshots {
    private static final String TOPIC = "snapshots";
    private static final int PARTITIONS = 4;
    private static final int SIZE = 100;
    private static final int LATER_PAGES = 200;

    private Snapshots() {}

    /** Entry point. */
    public static void main(String[] args) throws Exception {
        Options options = new Options(args);
        String address = options.text("address");
        InetSocketAddress to = Rest.address(address);
        int keys = options.number("keys", 1_000_000);
        int pages = options.number("pages", 1_000);
        Tally tally = new Tally(1, 0, 0);
        WebSocketLoop loop = new WebSocketLoop(0);
        Rest.createTopic(address, TOPIC, PARTITIONS);
        try (Publishers.Publisher publisher = Publishers.kafkaByKey(options.text("kafka"), TOPIC, keys, SIZE, tally)) {
            LongStream.range(0, keys).forEach(publisher::send);
        }
        ServerProcess server = ServerProcess.of(options);
        long heap = server.liveHeapBytes();

        long start = System.nanoTime();
        for (int page = 0; page < pages; page++) {
            loop.add(SluiceSubscriber.follow(to, TOPIC, "snapshot", page * (keys / pages), keys, SIZE, tally));
        }
        tally.await(tally.caughtUp, pages, loop);
        double firstSeconds = (System.nanoTime() - start) / 1e9;

        Histogram later = new Histogram();
        for (int page = 1; page <= LATER_PAGES; page++) {
            long asked = System.nanoTime();
            loop.add(
                    SluiceSubscriber.follow(to, TOPIC, "snapshot", page * (keys / LATER_PAGES) - 1, keys, SIZE, tally));
            tally.await(tally.caughtUp, pages + page, loop);
            later.add((System.nanoTime() - asked) / 1000);
        }
        new Figures(options.text("label"), "snapshots")
                .with("keys", keys)
                .with("pages", pages)
                .with("first_s", firstSeconds)
                .with("records_read", (long) Rest.metric(address, "sluice_snapshot_records_read_total"))
                .with("later_p50_ms", later.quantileMs(0.5))
                .with("later_p99_ms", later.quantileMs(0.99))
                .with("later_max_ms", later.maxMs())
                .with("counted_mb", Rest.metric(address, "sluice_snapshot_bytes") / (1 << 20))
                .with("heap_growth_mb", (server.liveHeapBytes() - heap) >> 20)
                .print();
        System.exit(tally.wrong.sum() == 0 && tally.delivered.sum() == pages + LATER_PAGES ? 0 : 1);
    }
}
