/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Change;
import io.sluice.connectors.SourceTable;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Set;

/**
 * MongoDB sends whole documents, so a field that an update lacks was removed. A table may also have columns of its own,
 * so only those that some document has filled become NULL. They are stored with the route.
 */
final class DocumentFields {
    private final Database database;
    private final Routes routes;
    private final Evolution evolution;
    private final SourceTable source;
    private final Table table;
    private final Set<String> filled = new HashSet<>();
    private final Set<String> notNull = new HashSet<>();
    private final Set<String> warned = new HashSet<>();
    private Set<String> own = Set.of();

    DocumentFields(Evolution evolution, SourceTable source, Table table) {
        database = evolution.database();
        routes = evolution.routes();
        this.evolution = evolution;
        this.source = source;
        this.table = table;
    }

    /** Adds a NULL for each removed field, and returns any other change as it is. It may commit. */
    Change complete(Change change) throws SQLException {
        if (change.row() == null || !change.origin().equals("mongodb")) {
            return change;
        }
        for (Object field : change.row().keySet()) {
            if (!filled.contains(field.toString()) && table.has(field.toString())) {
                remember(change);
            }
        }
        if (!change.update() || change.row().keySet().containsAll(filled)) {
            return change;
        }
        var row = new LinkedHashMap<Object, Object>(change.row());
        for (String column : table.columnsWithout(Evolution.fields(change))) {
            if (own.contains(column)) {
                continue;
            }
            if (!notNull.contains(column)) {
                row.put(column, null);
            } else if (!warned.contains(column)) {
                evolution.differ(
                        "The column " + table.name() + "." + column + " keeps its value when MongoDB removes the"
                                + " field. Allow NULL in it, and restart the sink");
                warned.add(column);
            }
        }
        return new Change(change.record(), change.key(), row, change.origin(), true, change.unavailable());
    }

    private void remember(Change change) throws SQLException {
        TableName name = table.name();
        database.lock(name);
        routes.fields(source).ifPresent(stored -> filled.addAll(stored.names()));
        if (filled.addAll(Evolution.fields(change).stream().filter(table::has).toList())) {
            routes.store(source, new Routes.Fields(filled, 0));
        }
        own = Set.copyOf(table.columnsWithout(filled));
        database.query(database.dialect().notNullQuery(), name.schema(), name.table())
                .forEach(row -> notNull.add(row.get(0)));
        database.commitAndUnlock();
    }
}
