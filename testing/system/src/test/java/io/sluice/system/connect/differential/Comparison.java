/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Compares copies with their sources, and counts the cells. A cell that is NULL on both sides does not count. */
final class Comparison {
    /** Without this limit, a sink that refuses every record would pass. */
    private static final int EQUAL_PERCENT_MIN = 60;

    private static final int SHOWN_LENGTH = 44;

    /** For each column, this has the unannounced differences and their places. */
    private final Map<String, Map<String, Set<String>>> unannounced = new TreeMap<>();

    private final Set<String> warned = new TreeSet<>();
    private final Set<String> differing = new HashSet<>();
    private final Map<Route, Count> counts = new EnumMap<>(Route.class);

    private static final class Count {
        int cells;
        int equal;
        int refused;
        int warned;

        @Override
        public String toString() {
            return "%d cells: %d equal, %d refused, %d excused by a warning".formatted(cells, equal, refused, warned);
        }
    }

    /** The rows are those of {@link Contents#of}. */
    void add(
            Route route,
            Table table,
            Map<String, Map<String, String>> source,
            Map<String, Map<String, String>> copy,
            Announcements said) {
        Count count = counts.computeIfAbsent(route, first -> new Count());
        table.columns.stream()
                .map(Table.Column::name)
                .filter(column -> said.warnsOf(table, column))
                .forEach(warned::add);
        for (String key : union(source, copy)) {
            Map<String, String> expected = source.getOrDefault(key, Map.of());
            Map<String, String> actual = copy.getOrDefault(key, Map.of());
            boolean missing = !copy.containsKey(key);
            boolean extra = !source.containsKey(key);
            Set<String> columns = union(expected, actual);
            if (extra || (missing && columns.isEmpty())) {
                columns = Set.of("id");
            }
            for (String column : columns) {
                count.cells++;
                String value = expected.get(column);
                if (value != null && value.equals(actual.get(column))) {
                    count.equal++;
                    continue;
                }
                differing.add(column);
                if (said.refuses(table, key)) {
                    count.refused++;
                } else if (extra
                        ? said.excusesExtraRow(table, key)
                        : (!missing && said.excusesValue(table, key, column, value))) {
                    count.warned++;
                } else {
                    String change = extra
                            ? "an extra row"
                            : show(value) + " -> " + (missing ? "no row" : show(actual.get(column)));
                    unannounced
                            .computeIfAbsent(table.qualified() + "." + column, first -> new TreeMap<>())
                            .computeIfAbsent(change, first -> new TreeSet<>())
                            .add(route.target() + " " + key);
                }
            }
        }
    }

    /** There is one line for each column with unannounced differences, and for each route that proves too little. */
    List<String> failures() {
        var lines = new ArrayList<String>();
        unannounced.forEach((column, changes) -> lines.add(changes.entrySet().stream()
                .map(change -> change.getKey() + " " + change.getValue())
                .collect(joining("; ", column + ": ", ""))));
        counts.forEach((route, count) -> {
            if (100L * count.equal <= (long) EQUAL_PERCENT_MIN * count.cells) {
                lines.add("too few equal cells in " + route.target() + ", of " + count);
            }
        });
        return counts.isEmpty() ? List.of("nothing was compared") : lines;
    }

    List<String> warnedButEqual() {
        return warned.stream().filter(column -> !differing.contains(column)).toList();
    }

    String counts() {
        return counts.toString();
    }

    private static Set<String> union(Map<String, ?> one, Map<String, ?> other) {
        var keys = new TreeSet<>(one.keySet());
        keys.addAll(other.keySet());
        return keys;
    }

    private static String show(String value) {
        if (value == null) {
            return "NULL";
        }
        String start = value.length() > SHOWN_LENGTH
                ? value.substring(0, SHOWN_LENGTH) + "...(" + value.length() + ")"
                : value;
        return "'" + start.replaceAll("\\p{Cc}", "?") + "'";
    }
}
