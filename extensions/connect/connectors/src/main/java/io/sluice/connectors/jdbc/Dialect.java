/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Settings;
import io.sluice.connectors.WrongSetting;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** What differs between the databases. */
sealed interface Dialect permits PostgresDialect, MySqlDialect {
    int CONNECT_SECONDS = 10;

    /** Below the five minutes after which the consumer loses its partitions. */
    int RESPONSE_SECONDS = 120;

    /** The database ends the session of a frozen task after this time, so that its successor gets the locks. */
    int IDLE_SECONDS = 30;

    /** While an ALTER TABLE waits for its lock, all readers of the table wait behind it. */
    int LOCK_SECONDS = 10;

    static Dialect of(String url) {
        if (url.matches("[^?]*//[^/?]*@.*")) {
            throw new WrongSetting(
                    Settings.URL, "Put the login into connection.user and connection.password, not before the host");
        } else if (url.startsWith("jdbc:postgresql:")) {
            return new PostgresDialect();
        } else if (url.startsWith("jdbc:mysql:")) {
            return new MySqlDialect();
        }
        throw new WrongSetting(Settings.URL, "The address must begin with jdbc:postgresql:// or jdbc:mysql://");
    }

    /** The name of this database in Debezium's envelope. */
    String origin();

    /** Defaults, which the parameters of the URL may change. */
    Map<String, String> driverProperties();

    List<String> sessionSetup();

    /** The first statement of a transaction, or the empty string. */
    String transactionSetup();

    String quote(String name);

    /** Takes a schema (or null) and a table. Returns each column's name, type, "is key" and "is generated". */
    String columnsQuery();

    /** Takes a schema (or null) and a table. Returns both as the catalog has them, and the table's comment. */
    String tableQuery();

    /** Takes a schema and a table. Returns the NOT NULL columns outside the primary key. */
    String notNullQuery();

    /** Returns the session's user as GRANT names it. */
    String userQuery();

    /** The clause of ALTER TABLE that changes a column's type, and nothing else. */
    String retype(Database database, TableName table, Column column, String type) throws SQLException;

    String allowNull(Database database, TableName table, String column) throws SQLException;

    /** The statement that gives a column's enum the label of a refused value. Null if that would not cure the error. */
    String addLabel(Database database, TableName table, Column column, String value) throws SQLException;

    /** The statement that adds a partition for the row of this error, or null if it is not known. */
    String addPartition(Database database, TableName table, String error) throws SQLException;

    /** Whether this is the value that the database could not read. */
    boolean isCause(Database database, Column column, Object value, String error) throws SQLException;

    /** The conditions under which a column has a value, whatever its collation is. Each takes it as a parameter. */
    List<String> equality(Column column);

    /**
     * An expression with one parameter. It has the same result for all values that are equal in this column of a key.
     * Null if there is none. It may roll back.
     */
    String fold(Database database, TableName table, Column column) throws SQLException;

    /** What follows an UPDATE or a DELETE of a quoted table to limit it to one of the rows that meet a condition. */
    String whereOne(String table, String condition);

    /** Takes a lock of this number, and limits the wait for further locks. */
    void lock(Database database, int number) throws SQLException;

    /** Follows the commit. */
    void unlock(Database database) throws SQLException;

    /** What stands between the columns of an INSERT and its VALUES. */
    String insertOption();

    /** What follows an INSERT to make it update the row with the same key. The names are quoted. */
    String onConflict(List<String> keys, List<String> others);

    /** Binds a result of {@link Conversion}. */
    void bind(PreparedStatement statement, int index, Column column, Object value) throws SQLException;

    /** Chooses between the names that the two databases have for a type. */
    String type(String postgres, String mysql);
}
