/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Properties;

/** One kind of database that Debezium reads. Names from users are compared in Java, or are parameters of a query. */
interface SourceDatabase {
    int CONNECT_SECONDS = 5;
    int QUERY_SECONDS = 20;

    /** The class of its driver. */
    String driver();

    /** @param properties Debezium's settings for the connection, without their prefix */
    Connection connect(Driver driver, Properties properties) throws SQLException;

    /** One line each. */
    List<String> problems(Connection connection) throws SQLException;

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

    /** One line for each name that no table has. */
    static List<String> missing(List<String> wanted, Collection<String> existing) {
        return wanted.stream()
                .filter(name -> !existing.contains(name))
                .map(name -> "the table " + name + " does not exist"
                        + existing.stream()
                                .filter(name::equalsIgnoreCase)
                                .findFirst()
                                .map(other -> " (did you mean " + other + "?)")
                                .orElse(""))
                .toList();
    }
}
