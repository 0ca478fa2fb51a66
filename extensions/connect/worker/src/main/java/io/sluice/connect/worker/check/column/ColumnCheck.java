/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check.column;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the columns of tables, which are named as {@code SCHEMA.TABLE}, under the settings of a Debezium source. */
public final class ColumnCheck {
    private static final int QUERY_SECONDS = 20;

    /**
     * The line names the columns of one table that have the same fault, then the fault and the remedy.
     *
     * @param rare whether it is about a rare value of an ordinary type. One such line has the columns of all tables
     */
    public record Finding(String line, boolean refuses, boolean rare) {
        public Finding(String line, boolean refuses) {
            this(line, refuses, false);
        }

        static Finding note(String line) {
            return new Finding(line, false, true);
        }

        static Finding warning(String line) {
            return new Finding(line, false);
        }
    }

    private interface Rules {
        List<Finding> apply(ResultSet column, SourceSettings settings) throws SQLException;
    }

    private record Group(String table, Finding finding) {
        Finding naming(List<String> columns) {
            return new Finding(String.join(", ", columns) + ": " + finding.line(), finding.refuses(), finding.rare());
        }
    }

    private ColumnCheck() {}

    public static List<Finding> postgres(Connection connection, Map<String, String> settings, Collection<String> tables)
            throws SQLException {
        Rules rules = (row, source) -> PostgresColumn.of(row).findings(source);
        return check(connection, PostgresColumn.QUERY, rules, new SourceSettings(settings), Set.copyOf(tables));
    }

    public static List<Finding> mysql(Connection connection, Map<String, String> settings, Collection<String> tables)
            throws SQLException {
        Rules rules = (row, source) -> MySqlColumn.of(row).findings(source);
        return check(connection, MySqlColumn.QUERY, rules, new SourceSettings(settings), Set.copyOf(tables));
    }

    private static List<Finding> check(
            Connection connection, String sql, Rules rules, SourceSettings settings, Set<String> tables)
            throws SQLException {
        var groups = new LinkedHashMap<Group, List<String>>();
        try (Statement query = connection.createStatement()) {
            query.setQueryTimeout(QUERY_SECONDS);
            try (ResultSet row = query.executeQuery(sql)) {
                while (row.next()) {
                    String table = row.getString("relation");
                    String column = table + "." + row.getString("name");
                    if (tables.contains(table) && settings.includes(column)) {
                        var findings = new ArrayList<>(rules.apply(row, settings));
                        if (row.getBoolean("optional_default")) {
                            settings.nulls().map(Finding::warning).ifPresent(findings::add);
                        }
                        for (Finding finding : findings) {
                            groups.computeIfAbsent(
                                            new Group(finding.rare() ? "" : table, finding), group -> new ArrayList<>())
                                    .add(column);
                        }
                    }
                }
            }
        }
        return groups.entrySet().stream()
                .map(group -> group.getKey().naming(group.getValue()))
                .toList();
    }
}
