/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.connect.ConnectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Copies every hard value along every route. Types share tables, because topics cost time, but each value has its own
 * row, so a refusal excuses no other. The last two digits of a key are the number of the value. The digit before them
 * is 1 in the snapshot, 2 in the stream, and 3 for a large value that an update has left alone.
 */
final class Matrix {
    private static final int TYPES_PER_TABLE = 16;

    /** With these, a source skips what would stop it, and the missing rows show which values those are. */
    private static final List<String> SKIPPING =
            List.of("errors.tolerance=all", "event.processing.failure.handling.mode=warn");

    private final ConnectNode node;
    private final Server server;
    private final Comparison comparison = new Comparison();
    private final Set<String> stops = new LinkedHashSet<>();
    private final Map<String, String> refused = new TreeMap<>();
    private final Set<HardType> needFullIdentity = new HashSet<>();

    /** Each of these gets a table of its own, because their table has stopped a task. */
    private final Set<HardType> suspects = new HashSet<>();

    private int attempts;

    Matrix(ConnectNode node, Server server) {
        this.node = node;
        this.server = server;
    }

    /** Returns the failures. */
    List<String> run() throws IOException {
        copy(server.values().types(), EnumSet.allOf(Route.class));
        return report();
    }

    private List<String> report() throws IOException {
        List<String> failures =
                Stream.concat(stops.stream(), comparison.failures().stream()).toList();
        var lines = new ArrayList<>(failures);
        refused.forEach((column, reason) -> lines.add("refused in " + column + ": " + reason));
        lines.add("announced, but equal: " + comparison.warnedButEqual());
        Path file = Path.of("target", "matrix-" + server.getClass().getSimpleName() + ".txt");
        System.out.println(Files.write(file, lines).toAbsolutePath() + ": " + comparison.counts());
        return failures;
    }

    private void copy(List<HardType> types, Set<Route> routes) throws IOException {
        List<Table> tables = tables(types, routes);
        List<String> demands;
        Map<Route, String> stopped;
        try (var pipeline = new Pipeline("matrix" + ++attempts, node, server, tables)) {
            pipeline.write(rows(tables, true));
            demands = pipeline.createSources(stops.isEmpty() ? List.of() : SKIPPING);
            if (demands.isEmpty()) {
                pipeline.write(rows(tables, false));
                pipeline.awaitSources();
                pipeline.createSinks();
                pipeline.compare(comparison);
                routes.forEach(route -> noteRefusals(tables, pipeline.announcements(route)));
            }
            stopped = pipeline.stops();
        }
        if (!demands.isEmpty()) {
            assertThat(needFullIdentity.addAll(named(types, demands)))
                    .as("new columns in %s", demands)
                    .isTrue();
            copy(types, routes);
        } else if (!stopped.isEmpty()) {
            copyTheRest(types, tables, stopped);
        }
    }

    /** Narrows down which type has stopped a task, so that it hides no other. */
    private void copyTheRest(List<HardType> types, List<Table> tables, Map<Route, String> stopped) throws IOException {
        boolean first = stops.isEmpty();
        String at = types.size() == 1 ? " at " + types.get(0).sql() : "";
        stopped.forEach((route, cause) -> stops.add(route.target() + " stopped" + at + ": " + cause));
        // The search may outlast the test's time limit.
        report();
        List<HardType> culprits = named(types, stopped.values());
        List<HardType> rest =
                types.stream().filter(type -> !culprits.contains(type)).toList();
        if (rest.isEmpty() || types.size() == 1) {
            return;
        }
        List<HardType> inNamedTables = tables.stream()
                .filter(table -> Announcements.naming(stopped.values(), table.name)
                        .findAny()
                        .isPresent())
                .flatMap(table -> table.columns.stream().map(Table.Column::type))
                .toList();
        if (!culprits.isEmpty() || suspects.addAll(inNamedTables) || first) {
            copy(rest, stopped.keySet());
        } else {
            copy(rest.subList(0, rest.size() / 2), stopped.keySet());
            copy(rest.subList(rest.size() / 2, rest.size()), stopped.keySet());
        }
    }

    private static List<HardType> named(List<HardType> types, Collection<String> lines) {
        return types.stream()
                .filter(type ->
                        Announcements.naming(lines, type.name()).findAny().isPresent())
                .toList();
    }

    private List<Table> tables(List<HardType> types, Set<Route> routes) {
        var tables = new LinkedHashMap<String, Table>();
        var counts = new HashMap<String, Integer>();
        for (HardType type : types) {
            String kind = needFullIdentity.contains(type) ? "full" : "plain";
            String name = suspects.contains(type)
                    ? type.name()
                    : kind + counts.merge(kind, 1, Integer::sum) / TYPES_PER_TABLE;
            Table table = tables.computeIfAbsent(name, first -> new Table("public", name, routes));
            table.fullIdentity = needFullIdentity.contains(type);
            table.columns.add(new Table.Column(type.name(), type, false));
        }
        var updated = new Table.Column("updated", new HardType("int", List.of(), Optional.empty()), false);
        tables.values().forEach(table -> table.columns.add(updated));
        return List.copyOf(tables.values());
    }

    private static List<String> rows(List<Table> tables, boolean snapshot) {
        var script = new ArrayList<>(List.of("BEGIN;"));
        for (Table table : tables) {
            for (int column = 0; column < table.columns.size(); column++) {
                HardType type = table.columns.get(column).type();
                int key = 1000 * column + (snapshot ? 100 : 200);
                for (String value : type.allValues()) {
                    script.add(table.insert(Integer.toString(key++), Map.of(type.name(), value)));
                }
                String kept = Integer.toString(1000 * column + 300);
                type.large()
                        .ifPresent(large -> script.add(
                                snapshot
                                        ? table.insert(kept, Map.of(type.name(), large))
                                        : table.update(kept, Map.of("updated", "1"))));
            }
        }
        script.add("COMMIT;");
        return script;
    }

    private void noteRefusals(List<Table> tables, Announcements said) {
        Map<String, Table> byName = tables.stream().collect(toMap(Table::qualified, table -> table));
        said.refusals()
                .forEach((row, reason) -> refused.putIfAbsent(
                        byName.get(row.table())
                                .columns
                                .get(Integer.parseInt(row.key()) / 1000)
                                .name(),
                        reason.replaceFirst(".* was refused: ", "")));
    }
}
