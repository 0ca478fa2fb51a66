/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static java.util.stream.Collectors.toMap;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Copies every hard value along every route. Types share tables, because topics cost time, but each value has its own
 * row, so a refusal excuses no other. The last two digits of a key are the number of the value. The digit before them
 * is 1 in the snapshot, 2 in the stream, and 3 for a large value that an update has left alone.
 */
final class Matrix {
    private static final int TYPES_PER_TABLE = 16;

    final List<Table> tables;

    private final Server server;

    Matrix(Server server, Set<HardType> needFullIdentity) {
        this.server = server;
        var byName = new LinkedHashMap<String, Table>();
        var counts = new HashMap<String, Integer>();
        for (HardType type : server.values().types()) {
            String kind = needFullIdentity.contains(type) ? "full" : "plain";
            Table table = byName.computeIfAbsent(
                    kind + counts.merge(kind, 1, Integer::sum) / TYPES_PER_TABLE,
                    name -> new Table("public", name, EnumSet.allOf(Route.class)));
            table.fullIdentity = needFullIdentity.contains(type);
            table.columns.add(new Table.Column(type.name(), type, false));
        }
        tables = List.copyOf(byName.values());
        var updated = new Table.Column("updated", new HardType("int", List.of(), Optional.empty()), false);
        tables.forEach(table -> table.columns.add(updated));
    }

    List<String> snapshot() {
        return rows(true);
    }

    /** Writes the values again while the sources run, and returns the failures. */
    List<String> run(Pipeline pipeline) throws IOException {
        var comparison = new Comparison();
        pipeline.write(rows(false));
        pipeline.compare(tables, comparison);
        var lines = new ArrayList<>(comparison.failures());
        refusals(pipeline).forEach((column, reason) -> lines.add("refused in " + column + ": " + reason));
        lines.add("announced, but equal: " + comparison.warnedButEqual());
        Path file = Path.of("target", "matrix-" + server.getClass().getSimpleName() + ".txt");
        System.out.printf(
                "%s: %d types, %s%n",
                Files.write(file, lines).toAbsolutePath(),
                server.values().types().size(),
                comparison.counts());
        return comparison.failures();
    }

    private List<String> rows(boolean snapshot) {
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

    /** One reason for each column with a refused value. */
    private Map<String, String> refusals(Pipeline pipeline) {
        Map<String, Table> byName = tables.stream().collect(toMap(Table::qualified, table -> table));
        var reasons = new TreeMap<String, String>();
        for (Route route : Route.values()) {
            pipeline.announcements(route).refusals().forEach((row, reason) -> {
                Table table = byName.get(row.table());
                if (table != null) {
                    Table.Column column = table.columns.get(Integer.parseInt(row.key()) / 1000);
                    reasons.putIfAbsent(column.name(), reason.replaceFirst(".* was refused: ", ""));
                }
            });
        }
        return reasons;
    }
}
