/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Messages;
import io.sluice.connectors.Settings;
import io.sluice.connectors.TableProblem;
import io.sluice.connectors.WrongSetting;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A connection without auto-commit, and the dialect that it speaks. */
record Database(Connection connection, Dialect dialect) implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Database.class);

    /** The comment of a table that sinks may alter. Unlike a row elsewhere, it ends with its table. */
    private static final String CREATED = "Created by Sluice";

    static Database connect(Settings settings) throws SQLException {
        Dialect dialect = Dialect.of(settings.url());
        var properties = new Properties();
        properties.putAll(dialect.driverProperties());
        properties.putAll(OtherSinks.driverProperties(settings));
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

    List<List<String>> query(String sql, Object... values) throws SQLException {
        var result = new ArrayList<List<String>>();
        try (PreparedStatement query = connection.prepareStatement(sql);
                ResultSet rows = bind(query, values).executeQuery()) {
            while (rows.next()) {
                var row = new ArrayList<String>();
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    row.add(rows.getString(i));
                }
                result.add(row);
            }
        }
        return result;
    }

    void update(String sql, Object... values) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(sql)) {
            bind(update, values).executeUpdate();
        }
    }

    void updateAll(String sql, List<List<Object>> rows) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(sql)) {
            for (List<Object> row : rows) {
                bind(update, row.toArray()).addBatch();
            }
            update.executeBatch();
        }
    }

    private static PreparedStatement bind(PreparedStatement statement, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }

    /** PostgreSQL's prepared statements keep the types that their columns had at first. */
    void forgetStatements() throws SQLException {
        if (dialect instanceof PostgresDialect) {
            execute("DEALLOCATE ALL");
        }
    }

    /** Keeps other tasks from claiming or altering this table. After a failure, closing the connection unlocks it. */
    void lock(TableName table) throws SQLException {
        begin();
        dialect.lock(this, table.toString().hashCode());
    }

    void commitAndUnlock() throws SQLException {
        connection.commit();
        dialect.unlock(this);
    }

    /** The full name of a table as the catalog has it, or null if there is no such table. */
    TableName resolve(TableName name) throws SQLException {
        List<List<String>> rows = query(dialect.tableQuery(), name.schema(), name.table());
        return rows.isEmpty()
                ? null
                : new TableName(rows.get(0).get(0), rows.get(0).get(1));
    }

    boolean wasCreatedBySink(TableName name) throws SQLException {
        return query(dialect.tableQuery(), name.schema(), name.table()).stream()
                .anyMatch(row -> String.valueOf(row.get(2)).startsWith(CREATED));
    }

    /** Returns null if there is no such table. Call it between transactions. */
    Table describe(TableName name) throws SQLException {
        List<Column> columns = columns(name);
        connection.commit();
        return columns.isEmpty() ? null : new Table(name, columns, dialect);
    }

    private List<Column> columns(TableName name) throws SQLException {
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
        return columns;
    }

    String creation(TableName name, String definition) {
        return "CREATE TABLE " + name.quoted(dialect) + " (" + definition + ")";
    }

    /** Creates a table, unless another task is faster. Call it between transactions. */
    void create(TableName name, String definition) throws SQLException {
        String comment = dialect.type("; COMMENT ON TABLE " + name.quoted(dialect) + " IS", " COMMENT");
        try {
            execute(creation(name, definition) + comment + " '" + CREATED + "'");
            connection.commit();
        } catch (SQLException e) {
            connection.rollback();
            if (describe(name) == null) {
                throw SqlErrors.failure(e, "The table " + name + " cannot be created", creation(name, definition));
            }
        }
    }

    /** Provides a table for the sink's own use. Returns false if it is optional, and the user lacks the rights. */
    boolean provide(String table, String definition, boolean optional) throws SQLException {
        var name = new TableName(null, table);
        try {
            if (resolve(name) == null) {
                create(name, definition);
            }
            requireRights(name);
            return true;
        } catch (TableProblem e) {
            if (!optional) {
                throw e;
            }
            connection.rollback();
            return false;
        }
    }

    private void requireRights(TableName name) throws SQLException {
        try {
            execute("DELETE FROM " + name.quoted(dialect) + " WHERE connector IS NULL");
            connection.commit();
        } catch (SQLException e) {
            throw failure(e, name);
        }
    }

    /** For a statement that has failed on this table. It ends the transaction. */
    ConnectException failure(SQLException e, TableName name) throws SQLException {
        if (!SqlErrors.isDenied(e)) {
            return SqlErrors.failure(e);
        }
        connection.rollback();
        return new TableProblem(
                "The sink may not write the table " + name + ": " + SqlErrors.reason(e),
                "GRANT SELECT, INSERT, UPDATE, DELETE ON " + name.quoted(dialect) + " TO "
                        + query(dialect.userQuery()).get(0).get(0));
    }

    /** Does nothing if the table has changed since it was read: the statement could undo another task's widening. */
    void alter(Table table, String statement, String reason) throws SQLException {
        lock(table.name());
        if (types(columns(table.name())).equals(types(table.columns()))) {
            LOG.info("{}", Messages.oneLine(statement));
            int timeoutMs = connection.getNetworkTimeout();
            // The rewrite of a large table would otherwise time out, and begin again for ever.
            connection.setNetworkTimeout(Runnable::run, 0);
            try {
                execute(statement);
            } catch (SQLException e) {
                throw SqlErrors.failure(e, reason, statement);
            }
            connection.setNetworkTimeout(Runnable::run, timeoutMs);
            if (types(columns(table.name())).equals(types(table.columns()))) {
                throw new TableProblem(reason + ", and altering it has no effect");
            }
        }
        commitAndUnlock();
    }

    private static Map<String, String> types(List<Column> columns) {
        return columns.stream().collect(Collectors.toMap(Column::name, Column::type));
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
