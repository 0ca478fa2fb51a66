/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.DataContext;
import org.apache.calcite.jdbc.CalciteConnection;
import org.apache.calcite.linq4j.Enumerable;
import org.apache.calcite.linq4j.Linq4j;
import org.apache.calcite.plan.RelOptPlanner;
import org.apache.calcite.rel.rules.CoreRules;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.runtime.Hook;
import org.apache.calcite.schema.ScannableTable;
import org.apache.calcite.schema.SchemaPlus;
import org.apache.calcite.schema.impl.AbstractTable;
import org.apache.calcite.schema.impl.ScalarFunctionImpl;
import org.apache.calcite.sql.type.SqlTypeName;

/** Answers a query in standard SQL with Apache Calcite, which shares no code with our engine. */
public final class Batch {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> COLUMNS = List.of("id", "seq", "g", "a", "b", "ts", "next_ts");
    private static final int WINDOWS_PER_ROW_MAX = 6;

    static {
        // Calcite's simplifier asserts that a type allows null, which it does not always. Its results are compared
        // anyway
        Batch.class.getClassLoader().setPackageAssertionStatus("org.apache.calcite", false);
    }

    private Batch() {}

    /** Stands in for {@code COALESCE}. Calcite simplifies some conditions with that one into others that hold for nulls. */
    public static Integer orElse(Integer value, Integer fallback) {
        return value == null ? fallback : value;
    }

    public static List<JsonNode> rows(String query, Data data) throws SQLException {
        // this rule takes some conditions with CASE for false on nulls, and then drops rows of an outer join
        Consumer<RelOptPlanner> rules = planner -> planner.removeRule(CoreRules.FILTER_INTO_JOIN);
        Hook.Closeable hook = Hook.PLANNER.addThread(rules);
        try (hook;
                Connection connection = DriverManager.getConnection("jdbc:calcite:caseSensitive=false")) {
            SchemaPlus schema = connection.unwrap(CalciteConnection.class).getRootSchema();
            Stream.of("s", "r", "t", "u").forEach(name -> schema.add(name, new Table(COLUMNS, data.batch(name))));
            schema.add("t_versions", new Table(COLUMNS, data.versions("t")));
            schema.add("OR_ELSE", ScalarFunctionImpl.create(Batch.class, "orElse"));
            schema.add(
                    "hops",
                    new Table(
                            List.of("back"),
                            IntStream.range(0, WINDOWS_PER_ROW_MAX)
                                    .mapToObj(back -> new Object[] {back})
                                    .toList()));
            try (PreparedStatement statement = connection.prepareStatement(query);
                    ResultSet result = statement.executeQuery()) {
                List<JsonNode> rows = new ArrayList<>();
                while (result.next()) {
                    List<Object> row = new ArrayList<>();
                    for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                        row.add(result.getObject(i));
                    }
                    rows.add(JSON.valueToTree(row));
                }
                return rows;
            }
        }
    }

    private static final class Table extends AbstractTable implements ScannableTable {
        private final List<String> columns;
        private final List<Object[]> rows;

        Table(List<String> columns, List<Object[]> rows) {
            this.columns = columns;
            this.rows = rows;
        }

        @Override
        public RelDataType getRowType(RelDataTypeFactory types) {
            RelDataTypeFactory.Builder row = types.builder();
            for (String column : columns) {
                row.add(
                                column,
                                column.equals("g")
                                        ? SqlTypeName.VARCHAR
                                        : column.endsWith("ts") ? SqlTypeName.BIGINT : SqlTypeName.INTEGER)
                        .nullable(true);
            }
            return row.build();
        }

        @Override
        public Enumerable<Object[]> scan(DataContext context) {
            return Linq4j.asEnumerable(rows);
        }
    }
}
