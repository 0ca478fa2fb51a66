/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The rows of some tables in one place, as the database prints them. */
final class Contents {
    private static final String NULL = "-";

    private final Map<Table, Map<String, Map<String, String>>> rows = new HashMap<>();

    /** A missing table has no rows, and a missing column is NULL. */
    Contents(Server server, String place, List<Table> tables) {
        Map<String, String> stored = server.sql(place, """
                        SELECT concat_ws('.', table_schema, table_name, column_name), data_type
                        FROM information_schema.columns""").stream()
                .map(line -> line.split("\\|", -1))
                .collect(toMap(line -> line[0], line -> line[1]));
        var script = new StringBuilder();
        for (int i = 0; i < tables.size(); i++) {
            Table table = tables.get(i);
            String name = server.name(place, table);
            rows.put(table, new TreeMap<>());
            if (stored.containsKey(name + ".id")) {
                script.append("SELECT %d, concat_ws('/', %s)".formatted(i, String.join(", ", table.numbersOfKey())));
                for (Table.Column column : compared(table)) {
                    String type = stored.get(name + "." + column.name());
                    script.append(", coalesce(%s, '%s')"
                            .formatted(type == null ? "NULL" : server.canonical(column, type), NULL));
                }
                script.append(" FROM ").append(name).append(";\n");
            }
        }
        for (String line : server.sql(place, script.toString())) {
            List<String> fields = List.of(line.split("\\|", -1));
            add(tables.get(Integer.parseInt(fields.get(0))), fields.get(1), fields.subList(2, fields.size()));
        }
    }

    /** The values that are not NULL, by key and column. */
    Map<String, Map<String, String>> of(Table table) {
        return rows.get(table);
    }

    private void add(Table table, String key, List<String> cells) {
        List<Table.Column> columns = compared(table);
        var row = new TreeMap<String, String>();
        for (int i = 0; i < cells.size(); i++) {
            if (!cells.get(i).equals(NULL)) {
                row.put(columns.get(i).name(), new String(HexFormat.of().parseHex(cells.get(i)), UTF_8));
            }
        }
        assertThat(rows.get(table).put(key, row))
                .as("a second row %s in %s", key, table.qualified())
                .isNull();
    }

    private static List<Table.Column> compared(Table table) {
        return Stream.concat(
                        table.columns.stream(), table.tag.map(type -> new Table.Column("tag", type, true)).stream())
                .toList();
    }
}
