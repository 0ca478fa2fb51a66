/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.peers;

import io.sluice.bench.measure.Options;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * {@code what=throughput|backlog|latency|queue|transactions servers=SERVER,.. warmup=N rounds=N scale=X}: runs a workload on each server in turn, so that a drift
 * of the machine affects all alike. Prints a table, whose ratios compare the first server with the others in the same round.
 */
public final class Turns {
    private Turns() {}

    /** Entry point. */
    public static void main(String[] args) throws Exception {
        var options = new Options(args);
        double scale = Double.parseDouble(options.text("scale", "1"));
        Workload workload = switch (options.text("what")) {
            case "throughput" -> new Throughput(scale);
            case "backlog" -> new Backlog(scale);
            case "latency" -> new OneRecord(scale);
            case "queue" -> new Jobs(scale);
            case "transactions" -> new Commits(scale);
            default -> throw new IllegalArgumentException("unknown workload " + options.text("what"));
        };
        List<Server> servers =
                Stream.of(options.text("servers").split(",")).map(Server::parse).toList();
        List<Server> order = new ArrayList<>(servers);
        var random = new Random(1);
        Map<String, Map<Server, List<Double>>> figures = new LinkedHashMap<>();
        for (int round = -options.number("warmup", 2); round < options.number("rounds", 3); round++) {
            boolean warmup = round < 0;
            for (Server server : order) {
                workload.run(server, warmup, (name, value) -> {
                    System.err.printf(
                            Locale.ROOT, "%s%s: %s: %.3g%n", warmup ? "warm-up, " : "", server.label(), name, value);
                    if (!warmup) {
                        figures.computeIfAbsent(name, first -> new HashMap<>())
                                .computeIfAbsent(server, first -> new ArrayList<>())
                                .add(value);
                    }
                });
                server.awaitIdle();
            }
            Collections.shuffle(order, random); // A server inherits the free pages of the one before.
        }
        System.out.println(
                "| figure | server | median | ratio of " + servers.get(0).label() + " |\n|---|---|---|---|");
        figures.forEach((name, values) ->
                servers.forEach(server -> printRow(name, server, values.get(servers.get(0)), values.get(server))));
        System.exit(0); // The workers of a queue never end.
    }

    private static void printRow(String name, Server server, List<Double> first, List<Double> own) {
        List<Double> ratios = IntStream.range(0, own.size())
                .mapToObj(round -> first.get(round) / own.get(round))
                .toList();
        System.out.printf("| %s | %s | %s | %s |%n", name, server.label(), summary(own), summary(ratios));
    }

    private static String summary(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        int last = sorted.size() - 1;
        return String.format(
                Locale.ROOT,
                "%.3g (%.3g..%.3g)",
                (sorted.get(last / 2) + sorted.get((last + 1) / 2)) / 2,
                sorted.get(0),
                sorted.get(last));
    }
}
