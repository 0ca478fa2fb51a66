/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import static io.sluice.connect.worker.check.SourceDatabase.rows;

import io.sluice.connect.worker.check.Finding.Refuses;
import io.sluice.connect.worker.check.Table.Trait;
import io.sluice.connect.worker.check.column.ColumnCheck;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;

/** The catalog of PostgreSQL. Columns that older versions lack are read through {@code to_jsonb}. */
record PostgresSource(DebeziumSettings settings, Connection connection) implements SourceDatabase {
    /** The application's queries queue behind a statement that waits for its lock. */
    private static final String LOCK_TIMEOUT = "SET LOCAL lock_timeout = '5s'";

    private static final String TABLES = """
            WITH policy AS (SELECT polrelid, polpermissive, pg_get_expr(polqual, polrelid) = 'true' AS shows_all
                FROM pg_policy WHERE polcmd IN ('r', '*') AND EXISTS (SELECT FROM unnest(polroles) r
                    WHERE CASE r WHEN 0 THEN true ELSE pg_has_role(r, 'USAGE') END)),
            generated AS (SELECT attrelid, array_agg(attnum) AS columns FROM pg_attribute a
                WHERE current_setting('server_version_num')::int >= 180000 AND atthasdef AND NOT attisdropped
                    AND to_jsonb(a) ->> 'attgenerated' NOT IN ('', COALESCE(
                        (SELECT to_jsonb(b) ->> 'pubgencols' FROM pg_publication b WHERE pubname = ?), ''))
                GROUP BY attrelid)
            SELECT n.nspname, n.nspname || '.' || c.relname, format('%I.%I', n.nspname, c.relname),
                pn.nspname || '.' || p.relname,
                concat_ws(',',
                    CASE WHEN c.relkind = 'p' THEN 'PARTITIONED'
                        WHEN c.oid IN (SELECT inhparent FROM pg_inherits) THEN 'INHERITED' END,
                    CASE WHEN c.relpersistence = 'u' THEN 'UNLOGGED' END,
                    CASE WHEN NOT (has_schema_privilege(n.oid, 'USAGE') AND (has_table_privilege(c.oid, 'SELECT')
                        OR CAST(? AS boolean) AND has_any_column_privilege(c.oid, 'SELECT'))) THEN 'UNREADABLE' END,
                    CASE WHEN row_security_active(c.oid)
                        AND (c.oid NOT IN (SELECT polrelid FROM policy WHERE polpermissive AND shows_all)
                            OR c.oid IN (SELECT polrelid FROM policy WHERE NOT polpermissive AND NOT shows_all))
                        THEN 'ROW_SECURITY' END,
                    CASE WHEN NOT pg_has_role(c.relowner, 'USAGE') THEN 'NOT_OWNED' END,
                    CASE WHEN k.indrelid IS NULL THEN 'NO_KEY' WHEN NOT k.indimmediate THEN 'DEFERRABLE_KEY' END,
                    CASE WHEN g.attrelid IS NOT NULL THEN 'GENERATED' END,
                    CASE WHEN k.indkey::int2[] OPERATOR(pg_catalog.&&) g.columns THEN 'GENERATED_KEY' END,
                    CASE WHEN (c.relreplident = 'f' AND g.attrelid IS NULL
                        OR c.relreplident = 'd' AND k.indimmediate AND k.indisvalid
                            AND (k.indkey::int2[] OPERATOR(pg_catalog.&&) g.columns) IS NOT TRUE
                        OR c.relreplident = 'i' AND EXISTS (SELECT FROM pg_index x WHERE x.indrelid = c.oid
                            AND x.indisreplident AND x.indisvalid
                            AND (x.indkey::int2[] OPERATOR(pg_catalog.&&) g.columns) IS NOT TRUE))
                        IS NOT TRUE THEN 'NO_IDENTITY' END,
                    CASE WHEN c.relreplident = 'f' THEN 'FULL_IDENTITY' END,
                    CASE WHEN CAST(? AS boolean) AND format('%I.%I', n.nspname, c.relname) NOT IN
                        (SELECT format('%I.%I', schemaname, tablename) FROM pg_publication_tables WHERE pubname = ?)
                        THEN 'UNPUBLISHED' END,
                    CASE WHEN c.oid IN (SELECT prrelid FROM pg_publication_rel
                        JOIN pg_publication b ON b.oid = prpubid WHERE pubname = ?) THEN 'LISTED' END)
            FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
                LEFT JOIN pg_index k ON k.indrelid = c.oid AND k.indisprimary
                LEFT JOIN generated g ON g.attrelid = c.oid
                LEFT JOIN pg_inherits i ON i.inhrelid = c.oid AND c.relispartition
                LEFT JOIN pg_class p ON p.oid = i.inhparent
                LEFT JOIN pg_namespace pn ON pn.oid = p.relnamespace
            WHERE c.relkind IN ('r', 'p') AND n.nspname !~ '^pg_' AND n.nspname <> 'information_schema'
            ORDER BY n.nspname, c.relname""";

    private static final String PUBLICATION = """
            SELECT quote_ident(wanted), p.oid IS NOT NULL,
                COALESCE(pg_has_role(p.pubowner, 'USAGE'), has_database_privilege(current_database(), 'CREATE'))
                    AND NOT pg_is_in_recovery(),
                p.puballtables, to_jsonb(p) ->> 'pubviaroot', p.pubupdate OR p.pubdelete,
                obj_description(p.oid, 'pg_publication') = ?
            FROM CAST(? AS text) wanted LEFT JOIN pg_publication p ON p.pubname = wanted""";

    private static final String OMITTED = """
            SELECT quote_ident(pubname), string_agg(word, ' and ')
            FROM pg_publication, LATERAL (VALUES ('c', 'inserts', pubinsert), ('u', 'updates', pubupdate),
                ('d', 'deletes', pubdelete)) operation(code, word, published)
            WHERE pubname = ? AND NOT published AND strpos(?, code) = 0 GROUP BY pubname""";

    private static final String SLOT = """
            SELECT slot_name, GREATEST(0,
                    CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END
                    - restart_lsn),
                to_jsonb(s) ->> 'wal_status' = 'lost', active OR database IS DISTINCT FROM current_database(),
                COALESCE(confirmed_flush_lsn - '0/0'::pg_lsn, 0)
            FROM pg_replication_slots s WHERE slot_name = ?""";

    private static final String WRITERS = """
            WITH RECURSIVE written(writer, relation) AS (
                SELECT virtualtransaction, relation FROM pg_locks WHERE mode = 'RowExclusiveLock'
                    AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
                UNION SELECT writer, inhparent FROM written JOIN pg_inherits ON inhrelid = relation)
            SELECT writer, n.nspname || '.' || c.relname
            FROM written JOIN pg_class c ON c.oid = relation JOIN pg_namespace n ON n.oid = c.relnamespace""";

    static PostgresSource open(DebeziumSettings settings, ClassLoader plugin, Properties properties)
            throws SQLException {
        properties.putIfAbsent("loginTimeout", Integer.toString(CONNECT_SECONDS));
        // The server gets the time to cancel a query, which gives the better message.
        properties.putIfAbsent("socketTimeout", Integer.toString(QUERY_SECONDS + CONNECT_SECONDS));
        String url = "jdbc:postgresql://%s:%s/%s"
                .formatted(
                        properties.remove("hostname"),
                        Objects.requireNonNullElse(properties.remove("port"), "5432"),
                        properties.remove("dbname"));
        return new PostgresSource(settings, SourceDatabase.connect(plugin, "org.postgresql.Driver", url, properties));
    }

    @Override
    public Plan plan() throws SQLException {
        boolean omitsColumns = settings.has("column.include.list") || settings.has("column.exclude.list");
        String name = publicationName();
        List<Table> tables = rows(
                        connection, TABLES, name, String.valueOf(omitsColumns), String.valueOf(publishes()), name, name)
                .stream()
                .map(PostgresSource::table)
                .toList();
        if (!publishes()) {
            return Plan.withoutPublication(settings, tables);
        }
        List<String> row =
                rows(connection, PUBLICATION, Publication.SHARED_COMMENT, name).get(0);
        Publication publication = new Publication(
                row.get(0),
                isTrue(row, 1),
                isTrue(row, 2),
                isTrue(row, 3),
                isTrue(row, 4),
                isTrue(row, 5),
                isTrue(row, 6));
        return PublicationPlanner.plan(settings, publication, tables);
    }

    private boolean publishes() {
        return settings.streams() && settings.choice("plugin.name", "").equals("pgoutput");
    }

    /** Debezium does not quote the name, so PostgreSQL folds it. */
    private String publicationName() {
        return settings.choice("publication.name", "dbz_publication");
    }

    private static Table table(List<String> row) {
        return new Table(row.get(0), row.get(1), row.get(2), row.get(3), Trait.parse(row.get(4)));
    }

    @Override
    public List<ColumnCheck.Finding> checkColumns(List<String> tables) throws SQLException {
        if (connection.getMetaData().getDatabaseMajorVersion() < 12) {
            return List.of(new ColumnCheck.Finding("the columns were not checked; that needs PostgreSQL 12", false));
        }
        return ColumnCheck.postgres(connection, settings.all(), tables);
    }

    @Override
    public List<Finding> checkServer() throws SQLException {
        String level = rows(connection, "SHOW wal_level").get(0).get(0);
        return level.equals("logical") || !settings.streams()
                ? checkOperations()
                : List.of(Finding.of(
                        Refuses.IF_ASKED,
                        "PostgreSQL has wal_level=" + level
                                + "; run ALTER SYSTEM SET wal_level = logical, and restart it"));
    }

    private List<Finding> checkOperations() throws SQLException {
        if (!publishes()) {
            return List.of();
        }
        return rows(connection, OMITTED, publicationName(), settings.choice("skipped.operations", "")).stream()
                .map(row -> Finding.of(
                        Refuses.NEVER,
                        "the publication " + row.get(0) + " leaves out " + row.get(1)
                                + "; choose another with publication.name, or list them in skipped.operations"))
                .toList();
    }

    @Override
    public Optional<Slot> slot() throws SQLException {
        if (!settings.streams()) {
            return Optional.empty();
        }
        return rows(connection, SLOT, settings.get("slot.name", "debezium")).stream()
                .map(row -> new Slot(
                        row.get(0),
                        Long.parseLong(row.get(1)),
                        isTrue(row, 2),
                        isTrue(row, 3),
                        Long.parseUnsignedLong(row.get(4))))
                .findFirst();
    }

    @Override
    public Set<String> writers(List<Table> tables) throws SQLException {
        Set<String> names = tables.stream().map(Table::name).collect(Collectors.toSet());
        return rows(connection, WRITERS).stream()
                .filter(row -> names.contains(row.get(1)))
                .map(row -> row.get(0))
                .collect(Collectors.toSet());
    }

    @Override
    public void execute(List<String> statements) throws SQLException {
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(QUERY_SECONDS);
            for (String sql : statements) {
                statement.execute(LOCK_TIMEOUT + "; " + sql);
                connection.commit();
            }
        }
        connection.setAutoCommit(true);
    }

    private static boolean isTrue(List<String> row, int column) {
        return "t".equals(row.get(column)) || "true".equals(row.get(column));
    }
}
