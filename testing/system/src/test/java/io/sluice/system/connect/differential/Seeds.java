/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.connect.ConnectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Runs the histories of many seeds at once, through the same connectors and kills. A seed draws a table for each route,
 * a namesake of one of them in another schema, and the round in which the worker is killed. The name of a table begins
 * with its seed.
 */
final class Seeds {
    private static final int ROUNDS = 3;

    /** Each wait restarts a task. With most seeds, the user therefore alters an existing target before the source. */
    private static final int WAITING_EVERY = 10;

    private final ConnectNode node;
    private final Server server;
    private final List<History> histories = new ArrayList<>();
    private final Set<Integer> roundsWithKill = new HashSet<>();
    private final List<String> script = new ArrayList<>();

    Seeds(ConnectNode node, Server server, long first, int count) {
        this.node = node;
        this.server = server;
        for (long seed = first; seed < first + count; seed++) {
            var random = new SplittableRandom(seed);
            roundsWithKill.add(random.nextInt(ROUNDS));
            Route twice = List.of(Route.values()).get(random.nextInt(Route.values().length));
            for (Route route : Route.values()) {
                String name = "s" + Long.toUnsignedString(seed) + "_" + route.target();
                for (String schema : Server.SCHEMAS.subList(0, route == twice ? 2 : 1)) {
                    histories.add(new History(
                            server, random.split(), schema, name, route, Math.floorMod(seed, WAITING_EVERY) == 1));
                }
            }
        }
    }

    /** Returns the failures. */
    List<String> run() throws IOException {
        List<Table> tables = histories.stream().map(history -> history.table).toList();
        tables.forEach(
                table -> script.add(server.create(Server.SOURCE, table) + " -- partitions: " + table.partitions));
        var comparison = new Comparison();
        try (var pipeline = new Pipeline("seeds", node, server, tables)) {
            start(pipeline);
            for (int round = 0; round <= ROUNDS; round++) {
                pipeline.awaitSources();
                pipeline.compare(comparison);
                System.out.printf(
                        "after %d rounds and %d statements for sinks: %s%n",
                        round, pipeline.statementsRun(), comparison.counts());
                report(pipeline, comparison);
                if (round < ROUNDS) {
                    change(pipeline, roundsWithKill.contains(round));
                }
            }
            return failures(pipeline, comparison);
        }
    }

    private static List<String> failures(Pipeline pipeline, Comparison comparison) {
        var failures = new ArrayList<>(comparison.failures());
        pipeline.stops().forEach((route, cause) -> failures.add(0, route.target() + " stopped: " + cause));
        return failures;
    }

    /** A search for a table's name in this file finds its whole story. */
    private void report(Pipeline pipeline, Comparison comparison) throws IOException {
        var lines = new ArrayList<>(script);
        for (Route route : Route.values()) {
            Announcements said = pipeline.announcements(route);
            Stream.concat(said.ofSource().stream(), said.ofSink().stream())
                    .forEach(line -> lines.add("-- said: " + line));
            said.refusals().forEach((row, reason) -> lines.add("-- refused " + row.key() + ": " + reason));
        }
        failures(pipeline, comparison).forEach(line -> lines.add("-- FAILED " + line));
        Files.write(Path.of("target", "seeds-" + server.getClass().getSimpleName() + ".sql"), lines);
    }

    private void start(Pipeline pipeline) {
        // At the default level, a new name for a NOT NULL column stops the source until the user allows that schema.
        await().until(
                        () -> node.send("PUT", "/config", Map.of("compatibility", "NONE")),
                        response -> response.status() != 503)
                .ok();
        List<String> rows = histories.stream()
                .flatMap(history -> history.snapshot().stream())
                .toList();
        script.addAll(rows);
        pipeline.write(rows);
        List<String> demands = pipeline.createSources(List.of());
        if (!demands.isEmpty()) {
            pipeline.write(demands.stream()
                    .map(line -> line.substring(line.indexOf("ALTER TABLE")) + ";")
                    .toList());
            assertThat(pipeline.createSources(List.of())).isEmpty();
        }
        pipeline.createSinks();
    }

    /** After a kill, the second half of each table's changes happens while there is no worker. */
    private void change(Pipeline pipeline, boolean kill) {
        var inTargets = new EnumMap<Route, String>(Route.class);
        var early = new ArrayList<String>();
        var late = new ArrayList<String>();
        for (History history : histories) {
            History.Round round = history.next();
            List<String> changes = round.inSource();
            round.inTarget().forEach(statement -> {
                inTargets.merge(history.route, statement, String::concat);
                script.add("-- in the target: " + statement);
            });
            early.addAll(changes.subList(0, changes.size() / 2));
            late.addAll(changes.subList(changes.size() / 2, changes.size()));
            script.addAll(changes);
        }
        inTargets.keySet().removeAll(pipeline.stops().keySet());
        inTargets.forEach((route, statements) -> server.sql(route.target(), statements));
        if (kill && pipeline.stops().isEmpty()) {
            pipeline.writeAndKill(early);
        } else {
            pipeline.write(early);
        }
        pipeline.write(late);
    }
}
