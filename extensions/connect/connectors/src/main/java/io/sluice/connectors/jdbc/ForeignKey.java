/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static java.util.stream.Collectors.joining;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A reference between two tables of the target.
 *
 * @param restricts whether it forbids a delete in the parent, instead of changing the child
 * @param columns those of the child
 */
record ForeignKey(TableName parent, TableName child, String name, boolean restricts, List<String> columns) {
    /** The driver's metadata would also list the copies in partitions, which cannot be dropped. */
    private static final String POSTGRES = """
            SELECT nspname, relname, conname, CAST(confdeltype IN ('a', 'r') AS int), attname
            FROM pg_constraint JOIN pg_class c ON c.oid = conrelid JOIN pg_namespace n ON n.oid = relnamespace
                JOIN pg_attribute ON attrelid = conrelid AND attnum = ANY (conkey)
            WHERE confrelid = to_regclass(quote_ident(?) || '.' || quote_ident(?)) AND coninhcount = 0""";

    private static final String MYSQL = """
            SELECT k.table_schema, k.table_name, k.constraint_name, delete_rule IN ('NO ACTION', 'RESTRICT'), column_name
            FROM information_schema.key_column_usage k
                JOIN information_schema.referential_constraints USING (constraint_schema, constraint_name)
            WHERE k.referenced_table_schema = ? AND k.referenced_table_name = ?""";

    /** The keys with which other tables refer to this one. */
    static List<ForeignKey> to(TableName parent, Database database) throws SQLException {
        Map<List<String>, ForeignKey> keys = new LinkedHashMap<>();
        String sql = database.dialect().type(POSTGRES, MYSQL);
        for (List<String> row : database.query(sql, parent.schema(), parent.table())) {
            var child = new TableName(row.get(0), row.get(1));
            var key = new ForeignKey(parent, child, row.get(2), row.get(3).equals("1"), new ArrayList<>());
            keys.computeIfAbsent(row.subList(0, 3), id -> key).columns().add(row.get(4));
        }
        return keys.values().stream().filter(key -> !key.child().equals(parent)).toList();
    }

    /** Whether a row of the child refers to the parent. If none does, none can until the transaction ends. */
    boolean isInUse(Database database) throws SQLException {
        if (hasRow(database)) {
            return true;
        }
        database.execute("SELECT count(*) FROM (SELECT 1 FROM " + parent.quoted(database.dialect()) + " FOR UPDATE) p");
        return hasRow(database);
    }

    String drop(Dialect dialect) {
        return "ALTER TABLE " + child.quoted(dialect) + dialect.type(" DROP CONSTRAINT ", " DROP FOREIGN KEY ")
                + dialect.quote(name);
    }

    private boolean hasRow(Database database) throws SQLException {
        Dialect dialect = database.dialect();
        String refers = columns.stream()
                .map(column -> dialect.quote(column) + " IS NOT NULL")
                .collect(joining(" AND "));
        return !database.query("SELECT 1 FROM " + child.quoted(dialect) + " WHERE " + refers + " LIMIT 1")
                .isEmpty();
    }
}
