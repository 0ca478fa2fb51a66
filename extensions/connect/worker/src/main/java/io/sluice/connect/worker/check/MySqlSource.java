/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import static io.sluice.connect.worker.check.SourceDatabase.rows;

import io.sluice.connect.worker.check.Table.Trait;
import io.sluice.connect.worker.check.column.ColumnCheck;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;

/** The catalog of MySQL. Debezium itself checks the format of the binary log when its task starts. */
record MySqlSource(DebeziumSettings settings, Connection connection) implements SourceDatabase {
    private static final String TABLES = """
            SELECT table_schema, CONCAT(table_schema, '.', table_name), (table_schema, table_name) IN
                (SELECT table_schema, table_name FROM information_schema.statistics WHERE non_unique = 0
                    GROUP BY table_schema, table_name, index_name
                    HAVING SUM(nullable = 'YES' OR column_name IS NULL) = 0)
            FROM information_schema.tables WHERE table_type = 'BASE TABLE' ORDER BY 2""";

    private static final String JSON_TABLES = """
            SELECT DISTINCT table_schema, CONCAT(table_schema, '.', table_name)
            FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
            WHERE data_type = 'json' AND table_type = 'BASE TABLE' ORDER BY 2""";

    /** Debezium's names for TLS, and the driver's. The password must not travel less safely than the user has asked. */
    private static final Map<String, String> TLS = Map.of(
            "ssl.mode", "sslMode",
            "ssl.truststore", "trustCertificateKeyStoreUrl",
            "ssl.truststore.password", "trustCertificateKeyStorePassword",
            "ssl.keystore", "clientCertificateKeyStoreUrl",
            "ssl.keystore.password", "clientCertificateKeyStorePassword");

    static MySqlSource open(DebeziumSettings settings, ClassLoader plugin, Properties properties) throws SQLException {
        TLS.forEach((theirs, own) -> {
            if (properties.remove(theirs) instanceof String value) {
                properties.put(own, (own.endsWith("Url") ? "file:" : "") + value);
            }
        });
        properties.put("connectTimeout", Integer.toString(CONNECT_SECONDS * 1000));
        properties.put("socketTimeout", Integer.toString(QUERY_SECONDS * 1000));
        properties.remove("protocol"); // Debezium's is the scheme, and the driver's is the kind of socket
        String url = "%s://%s:%s/"
                .formatted(
                        settings.get("database.protocol", "jdbc:mysql"),
                        properties.remove("hostname"),
                        Objects.requireNonNullElse(properties.remove("port"), "3306"));
        String driver = settings.get("database.jdbc.driver", "com.mysql.cj.jdbc.Driver");
        return new MySqlSource(settings, SourceDatabase.connect(plugin, driver, url, properties));
    }

    @Override
    public Plan plan() throws SQLException {
        List<Table> tables = rows(connection, TABLES).stream()
                .map(row -> new Table(
                        row.get(0),
                        row.get(1),
                        row.get(1),
                        null,
                        "1".equals(row.get(2)) ? Set.of() : Set.of(Trait.NO_KEY)))
                .toList();
        return Plan.withoutPublication(settings, tables);
    }

    @Override
    public List<ColumnCheck.Finding> checkColumns(List<String> tables) throws SQLException {
        return ColumnCheck.mysql(connection, settings.all(), tables);
    }

    /** Debezium skips a partial update of a JSON value without a word, and the other columns of that update too. */
    @Override
    public List<Finding> checkServer() throws SQLException {
        boolean logsParts = rows(connection, "SHOW GLOBAL VARIABLES LIKE 'binlog_row_value_options'").stream()
                .anyMatch(row -> row.get(1).contains("PARTIAL_JSON"));
        if (!logsParts || !settings.streams()) {
            return List.of();
        }
        List<Table> tables = rows(connection, JSON_TABLES).stream()
                .map(row -> new Table(row.get(0), row.get(1), row.get(1), null, Set.of()))
                .filter(settings.tableFilter())
                .toList();
        return tables.isEmpty()
                ? List.of()
                : List.of(new Finding(
                        Finding.Refuses.ALWAYS,
                        tables,
                        "MySQL has binlog_row_value_options=PARTIAL_JSON, which hides updates of "
                                + Finding.names(tables) + "; run SET PERSIST binlog_row_value_options = '',"
                                + " and let your application connect again"));
    }
}
