/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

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
import java.util.TreeMap;
import java.util.regex.Pattern;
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

    private static final Pattern VERB = Pattern.compile("(?:^|; )(INSERT|UPDATE|DELETE|TRUNCATE|ALTER) ");

    final List<Table> tables;

    private final Server server;
    private final List<History> histories = new ArrayList<>();
    private final Set<Integer> roundsWithKill = new HashSet<>();
    private final List<String> script = new ArrayList<>();
    private final Map<String, Integer> events = new TreeMap<>();

    Seeds(Server server, Set<HardType> needFullIdentity, long first, int count) {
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
        tables = histories.stream().map(history -> history.table).toList();
        for (Table table : tables) {
            table.fullIdentity |= table.columns.stream().map(Table.Column::type).anyMatch(needFullIdentity::contains);
            script.add(server.create(Server.SOURCE, table) + " -- partitions: " + table.partitions);
        }
    }

    List<String> snapshot() {
        List<String> rows = histories.stream()
                .flatMap(history -> history.snapshot().stream())
                .toList();
        note(rows);
        return rows;
    }

    /** Compares the copies after the snapshot and after each round, and returns the failures. */
    List<String> run(Pipeline pipeline) throws IOException {
        var comparison = new Comparison();
        for (int round = 0; round <= ROUNDS; round++) {
            pipeline.compare(tables, comparison);
            System.out.printf(
                    "%d tables after %s and %d statements for sinks: %s%n",
                    tables.size(), events, pipeline.statementsRun(), comparison.counts());
            report(pipeline, comparison);
            if (round < ROUNDS) {
                change(pipeline, roundsWithKill.contains(round));
            }
        }
        return comparison.failures();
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
        comparison.failures().forEach(line -> lines.add("-- FAILED " + line));
        Files.write(Path.of("target", "seeds-" + server.getClass().getSimpleName() + ".sql"), lines);
    }

    private void note(List<String> statements) {
        script.addAll(statements);
        statements.stream()
                .flatMap(line -> VERB.matcher(line).results())
                .forEach(verb -> events.merge(verb.group(1), 1, Integer::sum));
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
            note(changes);
        }
        inTargets.keySet().removeAll(pipeline.stops().keySet());
        inTargets.forEach((route, statements) -> server.sql(route.target(), statements));
        if (kill && pipeline.stops().isEmpty()) {
            pipeline.writeAndKill(early);
            events.merge("kill", 1, Integer::sum);
        } else {
            pipeline.write(early);
        }
        pipeline.write(late);
    }
}
