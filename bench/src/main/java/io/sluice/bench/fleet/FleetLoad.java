/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.fleet;

import fleet.Audit;
import fleet.Outputs;
import fleet.Position;
import fleet.Received;
import fleet.RegionMinute;
import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Histogram;
import io.sluice.bench.measure.Options;
import io.sluice.bench.measure.ServerProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * Drives the example's trucks against servers that run, prints figures for each interval, and audits the outputs. Only
 * a run whose outputs are right prints the last line, which has the figures of all intervals after the warm-up.
 */
public final class FleetLoad {
    private static final int SEED = 1;
    private static final long STALL_MS = 60_000;
    /** Servers whose outputs are this far behind when the trucks stop have not held the rate. */
    private static final long LAG_MAX_MS = 10_000;
    /** With this many segments' worth of records, each of the four partitions has closed one long ago. */
    private static final int SEGMENTS_FOR_ARCHIVE = 8;

    private static final int RECORD_BYTES = 100;

    private final Options options;
    private final int trucks;
    private final Path report;
    private final Page page;
    private final Outputs outputs;
    private final Map<String, ServerProcess> servers;
    private final Map<String, ServerProcess> processes = new LinkedHashMap<>();
    private long start;
    private long lastLagMs;

    private FleetLoad(Options options) throws IOException {
        this.options = options;
        trucks = options.number("trucks", 0);
        report = Path.of(options.text("report"));
        servers = processes(options.text("servers"));
        URI address = URI.create(options.text("page"));
        String map = options.text("map", "");
        page = map.isEmpty() ? new MosquittoPage(address) : new SluicePage(address, URI.create(map));
        Properties client = new Properties();
        try (Reader reader = Files.newBufferedReader(Path.of(options.text("client")))) {
            client.load(reader);
        }
        client.put("bootstrap.servers", options.text("bootstrap"));
        outputs = new Outputs(client, options.text("database"));
    }

    public static void main(String[] args) throws IOException, InterruptedException, ExecutionException {
        new FleetLoad(new Options(args)).run();
    }

    private void run() throws IOException, InterruptedException, ExecutionException {
        int interval = options.number("interval", 0);
        int warmup = options.number("warmup", 0);
        int seconds = options.number("seconds", 0);
        page.open();
        require(summed() == 0, "the servers have data of an earlier run");
        // The trucks drive a second longer, so that their process is still there for the last reading.
        Process drive = startTrucks(warmup + seconds + 1);
        try (outputs) {
            follow("warmup", 0, warmup, interval);
            page.endWarmup();
            Usage warm = Usage.of(processes);
            Usage end = follow("interval", warmup, warmup + seconds, interval);
            Figures total = total(warm, end);
            audit(drive, total);
            total.with("last_lag_ms", lastLagMs).print();
            require(lastLagMs <= LAG_MAX_MS, "the outputs are right, but the servers have not held the rate");
        } finally {
            drive.destroyForcibly();
        }
    }

    private Process startTrucks(int seconds) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(options.text("launch"), "Trucks", "--report", report.toString()));
        command.addAll(List.of("--trucks", "" + trucks, "--seed", "" + SEED, "--duration", "" + seconds));
        command.addAll(List.of(options.text("drive").split(" ", -1)));
        Process drive = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        BufferedReader lines = drive.inputReader(StandardCharsets.UTF_8);
        String line = String.valueOf(lines.readLine());
        System.err.println(line);
        start = Long.parseLong(line.substring(line.lastIndexOf(' ') + 1));

        processes.putAll(servers);
        processes.put("trucks", new ServerProcess(drive.pid()));
        processes.put("page", new ServerProcess(ProcessHandle.current().pid()));
        return drive;
    }

    /** Prints a line for each interval between two seconds of the drive, and returns the last reading. */
    private Usage follow(String what, int from, int to, int interval) throws IOException, InterruptedException {
        Usage before = Usage.of(processes);
        long lastPositions = page.positions();
        for (int second = from; second < to; ) {
            second = Math.min(second + interval, to);
            TimeUnit.MILLISECONDS.sleep(start + second * 1000L - System.currentTimeMillis());
            page.check();
            Usage now = Usage.of(processes);
            long positions = page.positions();
            Figures figures = figures(what)
                    .with("second", second)
                    .with("rate", Math.round((positions - lastPositions) / now.secondsSince(before)));
            addLatencies(page.takeInterval(), figures);
            addLags(figures);
            now.addCoresSince(before, figures);
            addMegabytes("rss_mb", ServerProcess::rssBytes, figures);
            figures.print();
            before = now;
            lastPositions = positions;
        }
        return before;
    }

    /** A lag is the age of the oldest position that is due and not in the output, wherever it waits. */
    private void addLags(Figures figures) throws IOException, InterruptedException {
        long now = System.currentTimeMillis();
        long query = Math.max(0, now - start - summed() * Position.PERIOD_MS / trucks);
        now = System.currentTimeMillis();
        String oldest = outputs.query("SELECT min(ts) FROM trucks HAVING count(*) = " + trucks);
        long sink = Math.max(0, now - (oldest.isEmpty() ? start : Long.parseLong(oldest) + Position.PERIOD_MS));
        figures.with("query_lag_ms", query).with("sink_lag_ms", sink);
        lastLagMs = Math.max(query, sink);
    }

    private Figures total(Usage warm, Usage end) {
        Figures total = figures("total").with("trucks", trucks).with("seconds", Math.round(end.secondsSince(warm)));
        synchronized (page) {
            addLatencies(page.latencies(), total);
        }
        end.addCoresSince(warm, total);
        total.with(
                "cores",
                servers.keySet().stream()
                        .mapToDouble(name -> end.coresSince(warm, name))
                        .sum());
        addMegabytes("peak_mb", ServerProcess::peakRssBytes, total);
        return total;
    }

    private void audit(Process drive, Figures total) throws IOException, InterruptedException, ExecutionException {
        String summary = drive.inputReader(StandardCharsets.UTF_8).readLine();
        System.err.println(summary);
        require(drive.waitFor() == 0, "not all positions were acknowledged");
        List<String> acknowledged = Files.readAllLines(report);
        awaitOutputs(acknowledged);

        // The offsets are read first, so that these records can only have come from the archive.
        long archived = outputs.archived();
        long onlyArchived = outputs.onlyArchived();
        Audit audit = new Audit(SEED);
        outputs.readLog(audit);
        audit.checkLog(acknowledged);
        Received received = page.stop();
        audit.checkPage(received);
        audit.checkSums(outputs.sums());
        audit.checkTable(outputs.table());
        require(audit.problems().isEmpty(), String.join("\n", audit.problems()));
        require(audit.surplus() == 0, "the log has " + audit.surplus() + " more records than were acknowledged");
        long segments = received.positions() * RECORD_BYTES / options.number("segment", 0);
        require(archived > 0 || segments < SEGMENTS_FOR_ARCHIVE, "the archive is empty");
        total.with("positions", received.positions()).with("archived", archived).with("only_archived", onlyArchived);
    }

    /** If the outputs stop catching up, the audit says what it lacks. */
    private void awaitOutputs(List<String> acknowledged) throws IOException, InterruptedException {
        long positions = 0;
        long lastSeqs = 0;
        for (String line : acknowledged) {
            String[] fields = line.split(" ", -1);
            positions += Long.parseLong(fields[2]);
            lastSeqs += Long.parseLong(fields[1]) + Long.parseLong(fields[2]) - 1;
        }
        long limit = Long.MAX_VALUE;
        for (long missing = Long.MAX_VALUE; missing > 0 && System.currentTimeMillis() < limit; ) {
            TimeUnit.MILLISECONDS.sleep(500);
            page.check();
            long before = missing;
            long seqs = Long.parseLong(outputs.query("SELECT coalesce(sum(seq), 0) FROM trucks"));
            missing = Math.max(0, positions - page.positions())
                    + Math.max(0, positions - summed())
                    + Math.max(0, lastSeqs - seqs);
            limit = missing < before ? System.currentTimeMillis() + STALL_MS : limit;
        }
    }

    private long summed() {
        return outputs.sums().stream().mapToLong(RegionMinute::positions).sum();
    }

    private Figures figures(String what) {
        return new Figures(options.text("label"), options.text("part") + "-" + what);
    }

    private void addMegabytes(String figure, ToLongFunction<ServerProcess> bytes, Figures figures) {
        long sum = 0;
        for (Map.Entry<String, ServerProcess> server : servers.entrySet()) {
            long megabytes = bytes.applyAsLong(server.getValue()) >> 20;
            figures.with(server.getKey() + "_" + figure, megabytes);
            sum += megabytes;
        }
        figures.with(figure, sum);
    }

    private static void addLatencies(Histogram latencies, Figures figures) {
        figures.with("p50_ms", latencies.quantileMs(0.5))
                .with("p99_ms", latencies.quantileMs(0.99))
                .with("max_ms", latencies.maxMs());
    }

    /** Reads {@code NAME:PID NAME:PID}. */
    private static Map<String, ServerProcess> processes(String text) {
        Map<String, ServerProcess> processes = new LinkedHashMap<>();
        for (String process : text.split(" ", -1)) {
            String[] fields = process.split(":", -1);
            processes.put(fields[0], new ServerProcess(Long.parseLong(fields[1])));
        }
        return processes;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalStateException(problem);
        }
    }
}
