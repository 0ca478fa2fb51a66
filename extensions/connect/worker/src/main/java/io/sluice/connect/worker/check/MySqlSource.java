/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import static io.sluice.connect.worker.check.SourceDatabase.rows;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;

/** Whether MySQL has the tables. Debezium itself checks the binary log when its task starts. */
record MySqlSource(Map<String, String> settings) implements SourceDatabase {
    private static final String TABLES = """
            SELECT CONCAT(table_schema, '.', table_name) FROM information_schema.tables
            WHERE table_type = 'BASE TABLE'""";

    /** Debezium's names for TLS, and the driver's. The password must not travel less safely than the user has asked. */
    private static final Map<String, String> TLS = Map.of(
            "ssl.mode", "sslMode",
            "ssl.truststore", "trustCertificateKeyStoreUrl",
            "ssl.truststore.password", "trustCertificateKeyStorePassword",
            "ssl.keystore", "clientCertificateKeyStoreUrl",
            "ssl.keystore.password", "clientCertificateKeyStorePassword");

    @Override
    public String driver() {
        return "com.mysql.cj.jdbc.Driver";
    }

    @Override
    public Connection connect(Driver driver, Properties properties) throws SQLException {
        TLS.forEach((theirs, own) -> {
            if (properties.remove(theirs) instanceof String value) {
                properties.put(own, (own.endsWith("Url") ? "file:" : "") + value);
            }
        });
        properties.put("connectTimeout", Integer.toString(CONNECT_SECONDS * 1000));
        properties.put("socketTimeout", Integer.toString(QUERY_SECONDS * 1000));
        properties.remove("protocol"); // Debezium's is the scheme, and the driver's is the kind of socket
        String url = "jdbc:mysql://%s:%s/"
                .formatted(
                        properties.remove("hostname"), Objects.requireNonNullElse(properties.remove("port"), "3306"));
        return driver.connect(url, properties);
    }

    @Override
    public List<String> problems(Connection connection) throws SQLException {
        String names = settings.get(DatabaseCheck.TABLES);
        if (names == null) {
            return List.of();
        }
        List<String> tables =
                rows(connection, TABLES).stream().map(row -> row.get(0)).toList();
        // MySQL hides the tables for which a user has no right.
        String hidden = ", or " + settings.get("database.user") + " may not read it";
        if (!names.isEmpty()) {
            return SourceDatabase.missing(List.of(names.split(",")), tables).stream()
                    .map(line -> line + hidden)
                    .toList();
        }
        String databases = settings.getOrDefault("database.include.list", ".*").replace(',', '|');
        return tables.stream().anyMatch(table -> table.matches("(?i)(" + databases + ")\\..*"))
                ? List.of()
                : List.of("the database has no table or does not exist" + hidden);
    }
}
