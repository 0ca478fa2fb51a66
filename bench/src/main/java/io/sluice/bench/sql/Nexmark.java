/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.sql;

import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Options;
import io.sluice.bench.measure.ServerProcess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/** Sluice's SQL and Flink SQL take turns on the same input. Each keeps its JVM, and its first turn of a query warms it up. */
public final class Nexmark {
    private final MeasuredNode node;
    private final ServerProcess broker;
    private final AuctionSite site;

    /** For each engine, the sum of the logarithms of its measured rates. */
    private final Map<String, Double> logarithms = new HashMap<>();

    private int turns;

    private Nexmark(MeasuredNode node, Options options) {
        this.node = node;
        broker = ServerProcess.of(options);
        site = new AuctionSite(options.number("events", 0));
    }

    public static void main(String[] args) throws IOException, ExecutionException, InterruptedException {
        Options options = new Options(args);
        try (MeasuredNode node = new MeasuredNode(options)) {
            new Nexmark(node, options).run(options);
        }
    }

    private void run(Options options) throws IOException, ExecutionException, InterruptedException {
        List<NexmarkQuery> queries =
                words(options.text("queries")).map(NexmarkQuery::valueOf).toList();
        int rounds = options.number("rounds", 0);
        for (String topic : AuctionSite.TOPICS) {
            node.createTopic(topic);
        }
        site.write(node.bootstrap);
        Engine sluice = Engine.Sluice.of(node, options);
        List<Engine> engines = new ArrayList<>(List.of(sluice));
        for (String backend : words(options.text("backends")).toList()) {
            engines.add(Engine.Flink.of(backend, options));
        }
        for (NexmarkQuery query : queries) {
            List<String> expected = query.results(site).toList();
            for (int round = 0; round <= rounds; round++) {
                for (Engine engine : engines) {
                    double rate = turn(round == 0 ? "warm-up" : "round " + round, engine, query, expected);
                    logarithms.merge(engine.name(), round == 0 ? 0 : Math.log(rate), Double::sum);
                }
            }
        }
        if (rounds > 0) {
            for (Engine engine : engines) {
                summarize(engine, sluice, rounds * queries.size());
            }
        }
        // A recording costs CPU and memory, so it has turns of its own.
        for (NexmarkQuery query :
                words(options.text("profile")).map(NexmarkQuery::valueOf).toList()) {
            List<String> expected = query.results(site).toList();
            jcmd(sluice, "JFR.start name=turn settings=profile");
            turn("profile", sluice, query, expected);
            jcmd(sluice, "JFR.stop name=turn filename=" + Path.of(options.text("out"), query + ".jfr"));
        }
    }

    private static Stream<String> words(String text) {
        return Arrays.stream(text.split(" ", -1)).filter(word -> !word.isEmpty());
    }

    /** Returns the records for each CPU second of the engine, from the start of the job until its last result is committed. */
    private double turn(String label, Engine engine, NexmarkQuery query, List<String> expected)
            throws IOException, ExecutionException, InterruptedException {
        String sink = engine.name() + "_" + turns++;
        ServerProcess process = engine.process();
        node.createTopic(sink);
        double cpu = process.cpuSeconds();
        engine.start(query, sink);
        if (engine instanceof Engine.Flink) {
            // A Flink cluster would be there already, and its client would do the planning.
            cpu = process.cpuSeconds();
        }
        long began = System.nanoTime();
        double brokerCpu = broker.cpuSeconds();
        double compilerCpu = compilerSeconds(process);
        node.awaitRecords(sink, expected.size(), process);
        cpu = process.cpuSeconds() - cpu;
        Figures figures = new Figures(label, query.name())
                .with("engine", engine.name())
                .with("records_per_cpu_s", Math.round(query.records(site) / cpu))
                .with("cpu_s", cpu)
                .with("of_it_jit_s", compilerSeconds(process) - compilerCpu)
                .with("broker_cpu_s", broker.cpuSeconds() - brokerCpu)
                .with("wall_s", (System.nanoTime() - began) / 1e9)
                .with("peak_mb_so_far", peakMegabytes(process));
        engine.stop(query, sink);
        check(sink, expected);
        figures.with("equal_rows", expected.size()).print();
        return query.records(site) / cpu;
    }

    /** The order does not matter. Sluice adds the window to a key, so only its first eight bytes count. */
    private void check(String sink, List<String> expected) {
        Map<String, Integer> surplus = new HashMap<>();
        expected.forEach(row -> surplus.merge(row, -1, Integer::sum));
        node.read(sink, record -> {
            Long key =
                    record.key() == null ? null : ByteBuffer.wrap(record.key()).getLong();
            String value = record.value() == null ? null : new String(record.value(), StandardCharsets.UTF_8);
            surplus.merge(key + " " + value, 1, Integer::sum);
        });
        surplus.values().removeIf(count -> count == 0);
        if (expected.isEmpty() || !surplus.isEmpty()) {
            throw new IllegalStateException("%s should have %d rows, and %d are missing (-1) or too many (1): %s"
                    .formatted(
                            sink,
                            expected.size(),
                            surplus.size(),
                            surplus.entrySet().stream().limit(10).toList()));
        }
    }

    private void summarize(Engine engine, Engine sluice, int measured) throws IOException {
        double rate = Math.exp(logarithms.get(engine.name()) / measured);
        long peak = peakMegabytes(engine.process());
        new Figures("geometric mean", "all")
                .with("engine", engine.name())
                .with("records_per_cpu_s", Math.round(rate))
                .with("sluice_rate_ratio", Math.exp(logarithms.get(sluice.name()) / measured) / rate)
                .with("peak_mb", peak)
                .with("sluice_memory_ratio", (double) peakMegabytes(sluice.process()) / peak)
                .print();
    }

    private static long peakMegabytes(ServerProcess process) throws IOException {
        String status = Files.readString(Path.of("/proc/" + process.pid(), "status"));
        return Long.parseLong(status.replaceAll("(?s).*VmHWM:\\s+(\\d+).*", "$1")) / 1024;
    }

    /** Flink generates new classes for each job, so this shows whether a turn is long enough. */
    private static double compilerSeconds(ServerProcess process) throws IOException {
        double seconds = 0;
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid(), "task"))) {
            for (Path thread : threads.toList()) {
                try {
                    if (Files.readString(thread.resolve("comm")).contains("CompilerThre")) {
                        seconds += Long.parseLong(Files.readString(thread.resolve("schedstat"))
                                        .split(" ", 2)[0])
                                / 1e9;
                    }
                } catch (IOException ended) {
                    // Threads come and go.
                }
            }
        }
        return seconds;
    }

    private static void jcmd(Engine engine, String command) throws IOException, InterruptedException {
        Process jcmd = new ProcessBuilder("jcmd", Long.toString(engine.process().pid()), command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (jcmd.waitFor() != 0) {
            throw new IllegalStateException("jcmd " + command + " has failed");
        }
    }
}
