/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.schemas;

import io.sluice.bench.load.Parallel;
import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Histogram;
import io.sluice.bench.measure.Options;
import java.util.stream.IntStream;

/**
 * Fills a registry that has {@code from} schemas up to {@code to}, with ten versions in each subject. The last ones are
 * registered one at a time, and timed. Options: {@code address=HOST:PORT from=N to=N}.
 */
public final class Registrations {
    private static final int VERSIONS = 10;
    private static final int TIMED = 500;
    private static final int THREADS = 8;

    private Registrations() {}

    /** Entry point. */
    public static void main(String[] args) throws Exception {
        Options options = new Options(args);
        HttpPort http = HttpPort.of(options);
        int from = options.number("from", 0);
        int to = options.number("to", 10_000);
        int firstTimed = Math.max(from, to - TIMED);
        Parallel.run(
                THREADS,
                thread -> IntStream.range(from, firstTimed)
                        .filter(number -> number / VERSIONS % THREADS == thread)
                        .forEach(number -> register(http, number)));
        // The start of the HTTP client must not count.
        http.get("/schemas/types");
        Histogram times = new Histogram();
        for (int number = firstTimed; number < to; number++) {
            long startNanos = System.nanoTime();
            register(http, number);
            times.add((System.nanoTime() - startNanos) / 1_000);
        }
        new Figures(Integer.toString(to), "register")
                .with("p50_ms", times.quantileMs(0.5))
                .with("p99_ms", times.quantileMs(0.99))
                .print();
    }

    private static void register(HttpPort http, int number) {
        http.register("orders-" + number / VERSIONS + "-value", Orders.schema(number));
    }
}
