/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Change;
import io.sluice.connectors.SourceTable;
import io.sluice.connectors.TableProblem;
import io.sluice.connectors.jdbc.Routes.Route;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Finds or creates the table for a source, and keeps different sources apart. */
record Router(Database database, Options options, Routes routes, Warnings warnings) {
    /** Whether a source may be reading this table. A sink that chose it would feed on its own writes. */
    private static final String CAPTURED = """
            SELECT 1 FROM pg_replication_slots, pg_publication_tables
            WHERE database = current_database() AND ? IN (database, '') AND schemaname = ? AND tablename = ?""";

    /** Returns null if the change only removes rows, and no table has any of its source. */
    TableName find(SourceTable source, Change change) throws SQLException {
        List<Route> known = routes.from(source.topic());
        boolean tombstone = change.isDelete() && !source.isNamed();
        List<Route> own = known.stream()
                .filter(route -> tombstone
                        ? route.source().routed().equals(source.routed())
                        : route.source().equals(source))
                .toList();
        if (own.stream().map(Route::target).distinct().count() > 1) {
            return null; // The envelope before this tombstone has named the table, and deleted the row.
        }
        SourceTable named = own.isEmpty() ? source : own.get(0).source();
        List<TableName> names =
                options.names.candidates(named, database.connection().getCatalog());
        for (int i = 0; !own.isEmpty() && i < names.size(); i++) {
            TableName table = database.resolve(names.get(i));
            if (table != null && table.toString().equals(own.get(0).target())) {
                return table;
            }
        }
        TableName name = names.size() == 1 ? names.get(0) : choose(named, change, names.get(0), names.get(1));
        TableName table = database.resolve(name);
        if (table == null && change.row() == null) {
            return null;
        } else if (tombstone) {
            return options.names.merges()
                            || !options.rules.keepsSourcesApart()
                            || routes.rival(named, table).isEmpty()
                    ? table
                    : null;
        }
        return claim(source, table == null ? create(name, change) : table);
    }

    private TableName choose(SourceTable source, Change change, TableName qualified, TableName plain)
            throws SQLException {
        if (database.resolve(qualified) != null) {
            return database.query(CAPTURED, change.source().database(), qualified.schema(), qualified.table())
                            .isEmpty()
                    ? qualified
                    : plain;
        }
        TableName existing = database.resolve(plain);
        boolean isFree = existing != null && routes.rival(source, existing).isEmpty();
        String schema = "SELECT 1 FROM pg_namespace WHERE nspname = ?";
        return isFree || database.query(schema, qualified.schema()).isEmpty() ? plain : qualified;
    }

    private TableName claim(SourceTable source, TableName table) throws SQLException {
        database.lock(table);
        Optional<Route> rival = options.names.merges() ? Optional.empty() : routes.rival(source, table);
        if (rival.isEmpty() || !options.rules.keepsSourcesApart()) {
            routes.add(source, table);
        }
        database.commitAndUnlock();
        if (rival.isPresent()) {
            String line = "Both " + rival.get().source() + " and " + source + " lead to the table " + table
                    + ", where their rows can overwrite each other. ";
            if (options.rules.keepsSourcesApart()) {
                throw new TableProblem(line + "Give each its own table, as with"
                        + " table.name.format=${source.schema}_${source.table}, or set \"table\" to merge them");
            }
            warnings.add(line + "Unless this is meant, create a sink for each, with the setting \"table\"");
        }
        return table;
    }

    private TableName create(TableName name, Change change) throws SQLException {
        String missing = "The table " + name + " does not exist";
        if (Projection.rowSchema(change) == null) {
            throw new TableProblem(
                    missing + ", and the records of " + change.record().topic()
                            + " have no schema. Create it, or name another one in the setting \"table\"");
        }
        String definition = new TableDefinition(database.dialect()).of(change, options);
        if (!options.creates) {
            throw new TableProblem(missing + ", and auto.create is false", database.creation(name, definition));
        }
        database.create(name, definition);
        return database.resolve(name);
    }
}
