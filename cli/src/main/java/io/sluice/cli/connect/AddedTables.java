/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import io.sluice.cli.connection.CommandFailure;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What {@code --add-tables} stands for.
 *
 * @param names with their schemas
 * @param changes of the source's settings; empty if its list has the tables, or if it has no list
 */
record AddedTables(List<String> names, Map<String, String> changes) {
    static final String LIST = "table.include.list";

    static AddedTables of(Map<String, String> settings, List<String> tables) {
        KnownConnector connector =
                KnownConnector.of(settings.get(KnownConnector.CLASS).strip()).orElse(null);
        if (connector != KnownConnector.POSTGRES && connector != KnownConnector.MYSQL) {
            throw CommandFailure.usage("--add-tables is for sources that read PostgreSQL or MySQL");
        } else if (connector == KnownConnector.MYSQL && !tables.stream().allMatch(table -> table.contains("."))) {
            throw CommandFailure.usage("--add-tables: name a table of MySQL as DATABASE.TABLE");
        }
        List<String> names = Preset.qualified("public", tables);
        String list = settings.getOrDefault(LIST, "");
        String more = names.stream()
                .map(name -> "," + Preset.patterns(connector == KnownConnector.POSTGRES ? "(?-i)" : "", List.of(name)))
                .filter(element -> !("," + list + ",").contains(element + ","))
                .collect(Collectors.joining());
        return new AddedTables(names, list.isBlank() || more.isEmpty() ? Map.of() : Map.of(LIST, list + more));
    }
}
