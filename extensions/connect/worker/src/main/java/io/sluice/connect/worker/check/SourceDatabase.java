/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import io.sluice.connect.worker.check.column.ColumnCheck;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/** A connection to a database that Debezium reads. Names from users are compared in Java, or are parameters. */
interface SourceDatabase extends AutoCloseable {
    int CONNECT_SECONDS = 20;
    int QUERY_SECONDS = 60;

    /**
     * A replication slot, and how much of the log the database keeps for it.
     *
     * @param confirmedLsn the database sends no transaction again that was committed before this position
     */
    record Slot(String name, long retainedBytes, boolean lost, boolean inUse, long confirmedLsn) {}

    /** Connects with the plugin's driver. */
    static SourceDatabase open(DebeziumSettings settings, ClassLoader plugin) throws SQLException {
        // Debezium passes these on to the driver in the same way.
        Properties properties = new Properties();
        for (String prefix : List.of("database.", "driver.")) {
            settings.all().forEach((key, value) -> {
                if (key.startsWith(prefix) && value != null) {
                    properties.put(key.substring(prefix.length()), value);
                }
            });
        }
        return settings.isPostgres()
                ? PostgresSource.open(settings, plugin, properties)
                : MySqlSource.open(settings, plugin, properties);
    }

    static Connection connect(ClassLoader plugin, String driver, String url, Properties properties)
            throws SQLException {
        try {
            Connection connection = plugin.loadClass(driver)
                    .asSubclass(Driver.class)
                    .getConstructor()
                    .newInstance()
                    .connect(url, properties);
            if (connection == null) {
                throw new SQLException("the driver can't read the address");
            }
            return connection;
        } catch (ReflectiveOperationException e) {
            throw new SQLException("the plugin lacks the driver " + driver, e);
        }
    }

    Connection connection();

    Plan plan() throws SQLException;

    List<ColumnCheck.Finding> checkColumns(List<String> tables) throws SQLException;

    default List<Finding> checkServer() throws SQLException {
        return List.of();
    }

    default Optional<Slot> slot() throws SQLException {
        return Optional.empty();
    }

    /** The open transactions that may have changed these tables before they were published. */
    default Set<String> writers(List<Table> tables) throws SQLException {
        return Set.of();
    }

    /** Runs each element of {@link Plan#statements} in a transaction of its own. */
    default void execute(List<String> statements) throws SQLException {}

    @Override
    default void close() throws SQLException {
        connection().close();
    }

    /** The rows of a query, as text. */
    static List<List<String>> rows(Connection connection, String sql, String... parameters) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setQueryTimeout(QUERY_SECONDS);
            for (int i = 0; i < parameters.length; i++) {
                query.setString(i + 1, parameters[i]);
            }
            List<List<String>> rows = new ArrayList<>();
            try (ResultSet result = query.executeQuery()) {
                while (result.next()) {
                    List<String> row = new ArrayList<>();
                    for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                        row.add(result.getString(column));
                    }
                    rows.add(row);
                }
            }
            return rows;
        }
    }
}
