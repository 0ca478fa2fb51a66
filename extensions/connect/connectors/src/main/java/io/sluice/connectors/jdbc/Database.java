/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Settings;
import io.sluice.connectors.WrongSetting;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.ServiceLoader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A connection without auto-commit, and the dialect that it speaks. */
record Database(Connection connection, Dialect dialect) implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Database.class);

    static Database connect(Settings settings) throws SQLException {
        Dialect dialect = Dialect.of(settings.url());
        var properties = new Properties();
        properties.putAll(dialect.driverProperties());
        if (!settings.user().isEmpty()) {
            properties.put("user", settings.user());
        }
        if (!settings.password().isEmpty()) {
            properties.put("password", settings.password());
        }
        var database = new Database(driver(settings.url()).connect(settings.url(), properties), dialect);
        try {
            for (String statement : dialect.sessionSetup()) {
                database.execute(statement);
            }
            // With repeatable reads, MySQL would also lock the gaps beside the rows of other tasks.
            database.connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            database.connection.setAutoCommit(false);
            return database;
        } catch (SQLException e) {
            database.close();
            throw e;
        }
    }

    /** DriverManager knows only the drivers of the plugin that used it first, and prints the URL in its errors. */
    private static Driver driver(String url) throws SQLException {
        for (Driver driver : ServiceLoader.load(Driver.class, Database.class.getClassLoader())) {
            if (driver.acceptsURL(url)) {
                return driver;
            }
        }
        throw new WrongSetting(
                Settings.URL, "No driver accepts the address. Check its form, or run: sluice connect install jdbc");
    }

    boolean isAlive() throws SQLException {
        return connection.isValid(Dialect.CONNECT_SECONDS);
    }

    void begin() throws SQLException {
        if (!dialect.transactionSetup().isEmpty()) {
            execute(dialect.transactionSetup());
        }
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(sql);
        }
    }

    /** Returns null if there is no such table. Call it between transactions. */
    Table describe(TableName name) throws SQLException {
        var columns = new ArrayList<Column>();
        try (PreparedStatement query = connection.prepareStatement(dialect.columnsQuery())) {
            query.setString(1, name.schema());
            query.setString(2, name.table());
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    columns.add(
                            Column.of(rows.getString(1), rows.getString(2), rows.getBoolean(3), rows.getBoolean(4)));
                }
            }
        }
        connection.commit();
        return columns.isEmpty() ? null : new Table(name, List.copyOf(columns), dialect);
    }

    /** Creates a table, unless another task is faster. Call it between transactions. */
    Table create(TableName name, String definition) throws SQLException {
        try {
            execute("CREATE TABLE " + name.quoted(dialect) + " (" + definition + ")");
            connection.commit();
        } catch (SQLException e) {
            connection.rollback();
            if (describe(name) == null) {
                throw e;
            }
        }
        return describe(name);
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            LOG.debug("The connection was already broken", e);
        }
    }
}
