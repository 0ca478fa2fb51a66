/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import static io.sluice.connect.worker.check.SourceDatabase.rows;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What PostgreSQL needs before Debezium can read its changes. */
record PostgresSource(Map<String, String> settings) implements SourceDatabase {
    private static final String TABLES = """
            SELECT n.nspname || '.' || c.relname, format('%I.%I', n.nspname, c.relname),
                has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, 'SELECT'),
                pg_has_role(c.relowner, 'USAGE'),
                c.relreplident = 'f' OR EXISTS (SELECT FROM pg_index i WHERE i.indrelid = c.oid
                    AND (c.relreplident = 'd' AND i.indisprimary OR c.relreplident = 'i' AND i.indisreplident)),
                (n.nspname, c.relname) IN (SELECT schemaname, tablename FROM pg_publication_tables WHERE pubname = ?)
            FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
            WHERE c.relkind IN ('r', 'p') AND n.nspname !~ '^pg_' AND n.nspname <> 'information_schema'""";

    private static final String PUBLICATION = """
            SELECT p.oid IS NOT NULL,
                COALESCE(pg_has_role(p.pubowner, 'USAGE'), has_database_privilege(current_database(), 'CREATE')),
                quote_ident(wanted)
            FROM CAST(? AS text) wanted LEFT JOIN pg_publication p ON p.pubname = wanted""";

    private static final String USED_SLOT = """
            SELECT 1 FROM pg_replication_slots
            WHERE slot_name = ? AND (active OR database IS DISTINCT FROM current_database())""";

    private record Table(String quoted, boolean readable, boolean owned, boolean hasIdentity, boolean published) {
        static Table of(List<String> row) {
            return new Table(row.get(1), isTrue(row, 2), isTrue(row, 3), isTrue(row, 4), isTrue(row, 5));
        }
    }

    @Override
    public String driver() {
        return "org.postgresql.Driver";
    }

    @Override
    public Connection connect(Driver driver, Properties properties) throws SQLException {
        properties.putIfAbsent("loginTimeout", Integer.toString(CONNECT_SECONDS));
        String url = "jdbc:postgresql://%s:%s/%s"
                .formatted(
                        properties.remove("hostname"),
                        Objects.requireNonNullElse(properties.remove("port"), "5432"),
                        properties.remove("dbname"));
        return driver.connect(url, properties);
    }

    @Override
    public List<String> problems(Connection connection) throws SQLException {
        List<String> problems = new ArrayList<>();
        if (!"initial_only".equals(settings.get("snapshot.mode"))) {
            String level = rows(connection, "SHOW wal_level").get(0).get(0);
            if (!level.equals("logical")) {
                problems.add("PostgreSQL has wal_level=" + level
                        + "; run ALTER SYSTEM SET wal_level = logical, and restart it");
            }
            String slot = settings.getOrDefault("slot.name", "debezium");
            if (!rows(connection, USED_SLOT, slot).isEmpty()) {
                problems.add(
                        "something else uses the replication slot " + slot + "; choose another with slot.name=NAME");
            }
        }
        if (settings.get(DatabaseCheck.TABLES) != null) {
            checkTables(connection, settings.get(DatabaseCheck.TABLES), problems);
        }
        return problems;
    }

    private void checkTables(Connection connection, String names, List<String> problems) throws SQLException {
        String publication = settings.getOrDefault("publication.name", "dbz_publication");
        Map<String, Table> tables = new TreeMap<>();
        rows(connection, TABLES, publication).forEach(row -> tables.put(row.get(0), Table.of(row)));
        if (!names.isEmpty()) {
            List<String> wanted = List.of(names.split(","));
            problems.addAll(SourceDatabase.missing(wanted, tables.keySet()));
            tables.keySet().retainAll(wanted);
        } else if (tables.isEmpty()) {
            problems.add("the database has no table");
        }
        String user = settings.get("database.user");
        for (Table table : tables.values()) {
            if (!table.readable) {
                problems.add(user + " may not read " + table.quoted + "; grant SELECT on it, and USAGE on its schema");
            }
            if (!table.hasIdentity && !table.published) {
                problems.add(table.quoted + " has no primary key, so PostgreSQL would refuse to update or delete its"
                        + " rows once it is published; add one, or run ALTER TABLE " + table.quoted
                        + " REPLICA IDENTITY FULL");
            }
        }
        List<Table> unpublished =
                tables.values().stream().filter(table -> !table.published).toList();
        List<String> row = rows(connection, PUBLICATION, publication).get(0);
        boolean willPublish = isTrue(row, 1)
                && !"disabled".equals(settings.get("publication.autocreate.mode"))
                && unpublished.stream().allMatch(Table::owned);
        if (!unpublished.isEmpty() && !willPublish) {
            problems.add(user + " can't publish the changes; run as a superuser: "
                    + (isTrue(row, 0) ? "ALTER PUBLICATION %s ADD" : "CREATE PUBLICATION %s FOR").formatted(row.get(2))
                    + " TABLE " + unpublished.stream().map(Table::quoted).collect(Collectors.joining(", ")));
        }
    }

    private static boolean isTrue(List<String> row, int column) {
        return "t".equals(row.get(column)) || "true".equals(row.get(column));
    }
}
