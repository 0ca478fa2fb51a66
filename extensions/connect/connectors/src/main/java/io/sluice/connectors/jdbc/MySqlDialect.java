/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static java.util.stream.Collectors.joining;

import io.sluice.connectors.Messages;
import io.sluice.connectors.TableProblem;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.RetriableException;

/** MySQL 8. */
final class MySqlDialect implements Dialect {
    /** "Subquery returns more than 1 row": see {@link #onConflict}. */
    static final int OTHER_UNIQUE_KEY = 1242;

    @Override
    public String origin() {
        return "mysql";
    }

    @Override
    public Map<String, String> driverProperties() {
        return Map.of(
                "rewriteBatchedStatements",
                "true",
                "useLocalSessionState",
                "true",
                "connectTimeout",
                Integer.toString(CONNECT_SECONDS * 1000),
                "socketTimeout",
                Integer.toString(RESPONSE_SECONDS * 1000));
    }

    /** Without a strict mode, MySQL changes a value that does not fit. It would also replace the id 0. */
    @Override
    public List<String> sessionSetup() {
        return List.of("SET time_zone = '+00:00', wait_timeout = " + IDLE_SECONDS
                + ", sql_mode = CONCAT_WS(',', NULLIF(@@sql_mode, ''), 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO')");
    }

    @Override
    public String transactionSetup() {
        return "";
    }

    /** The driver takes a backslash in a name for an escape. It would then put values at the wrong question marks. */
    @Override
    public String quote(String name) {
        if (name.contains("\\")) {
            throw new TableProblem("MySQL's driver cannot use the name \"" + name + "\", because it has a backslash");
        }
        return '`' + name.replace("`", "``") + '`';
    }

    @Override
    public String columnsQuery() {
        return """
                SELECT column_name, column_type, column_key = 'PRI', generation_expression <> ''
                FROM information_schema.columns
                WHERE table_schema = COALESCE(?, DATABASE()) AND table_name = ?
                ORDER BY ordinal_position""";
    }

    @Override
    public String tableQuery() {
        return """
                SELECT table_schema, table_name, table_comment FROM information_schema.tables
                WHERE table_schema = COALESCE(?, DATABASE()) AND table_name = ?""";
    }

    @Override
    public String notNullQuery() {
        return """
                SELECT column_name FROM information_schema.columns
                WHERE table_schema = ? AND table_name = ?
                  AND is_nullable = 'NO' AND column_key <> 'PRI' AND generation_expression = ''
                """;
    }

    @Override
    public String userQuery() {
        return "SELECT CONCAT(QUOTE(REGEXP_REPLACE(CURRENT_USER(), '@[^@]*$', '')), '@',"
                + " QUOTE(SUBSTRING_INDEX(CURRENT_USER(), '@', -1)))";
    }

    /** The default of a long type must be an expression, and CURRENT_TIMESTAMP must have the column's digits. */
    @Override
    public String retype(Database database, TableName table, Column column, String type) throws SQLException {
        String rest = definition(database, table, column.name())
                .replaceFirst("^(?:'[^']*+'|\\S)++( unsigned)?( zerofill)?", "")
                .replaceAll("(DEFAULT|ON UPDATE) CURRENT_TIMESTAMP(\\(\\d\\))?", "$1 CURRENT_TIMESTAMP(6)");
        return "MODIFY " + quote(column.name()) + " " + type
                + (type.startsWith("long")
                        ? rest.replaceFirst("DEFAULT ((?:'[^']*+')++|0x\\w+)", "DEFAULT ($1)")
                        : rest);
    }

    @Override
    public String allowNull(Database database, TableName table, String column) throws SQLException {
        String definition = definition(database, table, column);
        return "MODIFY " + quote(column) + " "
                + definition.replaceFirst("^((?:[^' ]++|'[^']*+'| )*?) NOT NULL", "$1 NULL");
    }

    @Override
    public String addLabel(Database database, TableName table, Column column, String value) throws SQLException {
        String type = withLabels(column.type(), value);
        return type == null ? null : "ALTER TABLE " + table.quoted(this) + " " + retype(database, table, column, type);
    }

    @Override
    public String addPartition(Database database, TableName table, String error) throws SQLException {
        String sql = """
                SELECT partition_method, partition_expression FROM information_schema.partitions
                WHERE table_schema = ? AND table_name = ? LIMIT 1""";
        List<List<String>> rows = database.query(sql, table.schema(), table.table());
        String method = rows.isEmpty() ? "" : String.valueOf(rows.get(0).get(0));
        String value = error.substring(error.lastIndexOf(' ') + 1);
        String add = "ALTER TABLE " + table.quoted(this) + " ADD PARTITION (PARTITION ";
        if (method.equals("LIST") && value.matches("-?\\d+|NULL")) {
            return add + quote("value_" + value) + " VALUES IN (" + value + "))";
        }
        return method.startsWith("RANGE") && !rows.get(0).get(1).contains(",")
                ? add + "rest VALUES LESS THAN (MAXVALUE))"
                : null;
    }

    /** The column is the last name in the error. That for JSON puts the table before it. */
    @Override
    public boolean isCause(Database database, Column column, Object value, String error) {
        return error.matches(".*['.]" + Pattern.quote(Messages.oneLine(column.name())) + "'[^']*");
    }

    @Override
    public List<String> equality(Column column) {
        String name = quote(column.name());
        String text = column.type().startsWith("char") ? "RTRIM(?)" : "?";
        return switch (column.kind()) {
            case TEXT ->
                List.of(
                        name + " = " + text,
                        "CAST(CONVERT(" + name + " USING utf8mb4) AS BINARY) = CAST(" + text + " AS BINARY)");
            case FLOAT -> List.of(name + (column.type().startsWith("float") ? " = CAST(? AS FLOAT)" : " = ?"));
            case JSON -> List.of(name + " = CAST(? AS JSON)");
            default -> List.of(name + " = ?");
        };
    }

    @Override
    public String fold(Database database, TableName table, Column column) throws SQLException {
        String type = column.type().replaceFirst(" .*", "").replace("timestamp", "datetime");
        return switch (column.kind()) {
            case TEXT -> weights(database, table, column);
            case BINARY -> type.startsWith("binary") ? "HEX(CAST(? AS " + type + "))" : "HEX(?)";
            case DECIMAL, DATE, TIME, TIMESTAMP -> "CAST(CAST(? AS " + type + ") AS CHAR)";
            default -> null;
        };
    }

    /** Many collations ignore spaces at the end, and also the characters that have the weight of a space. */
    private String weights(Database database, TableName table, Column column) throws SQLException {
        String sql = """
                SELECT character_set_name, collation_name FROM information_schema.columns
                WHERE table_schema = COALESCE(?, DATABASE()) AND table_name = ? AND column_name = ?""";
        List<List<String>> rows = database.query(sql, table.schema(), table.table(), column.name());
        if (rows.size() != 1) {
            return null;
        }
        String rest = " USING " + quote(rows.get(0).get(0)) + ") COLLATE "
                + quote(rows.get(0).get(1)) + ")";
        // These collations do not pad, but a CHAR column stores no spaces at the end.
        boolean keepsSpaces =
                rows.get(0).get(1).contains("_0900_") && !column.type().startsWith("char");
        return "HEX(TRIM(TRAILING WEIGHT_STRING(CONVERT(' '" + rest + " FROM WEIGHT_STRING(CONVERT("
                + (keepsSpaces ? "?" : "RTRIM(?)") + rest + "))";
    }

    @Override
    public String whereOne(String table, String condition) {
        return " WHERE " + condition + " LIMIT 1";
    }

    /** Null unless an ENUM or a SET lacks a label. Debezium and the catalog garble some characters, which rules it out. */
    static String withLabels(String type, String value) {
        boolean hasLabels = type.startsWith("set(") || (type.startsWith("enum(") && !value.contains(","));
        if (!hasLabels || type.contains("?") || !value.matches("[^'\"\\\\?]+")) {
            return null;
        }
        String added = Stream.of(value.split(",", -1))
                .map(label -> "'" + label + "'")
                .filter(label -> !type.contains(label))
                .collect(joining(","));
        return added.isEmpty() ? null : type.substring(0, type.length() - 1) + "," + added + ")";
    }

    /** MODIFY drops every attribute that it does not repeat. */
    private String definition(Database database, TableName table, String column) throws SQLException {
        String start = "  " + quote(column) + " ";
        return database.query("SHOW CREATE TABLE " + table.quoted(this))
                .get(0)
                .get(1)
                .lines()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()).replaceFirst(",$", ""))
                .findFirst()
                .orElseThrow(() -> new TableProblem(
                        "Give the column " + table + "." + column + " the definition that it has in the source"));
    }

    @Override
    public void lock(Database database, int number) throws SQLException {
        database.execute("SET lock_wait_timeout = " + LOCK_SECONDS);
        if (!"1"
                .equals(database.query("SELECT GET_LOCK(?, ?)", "sluice" + number, LOCK_SECONDS)
                        .get(0)
                        .get(0))) {
            throw new RetriableException("Another task is altering the table");
        }
    }

    @Override
    public void unlock(Database database) throws SQLException {
        database.execute("DO RELEASE_ALL_LOCKS()");
        database.execute("SET lock_wait_timeout = DEFAULT");
    }

    @Override
    public String insertOption() {
        return "";
    }

    /**
     * MySQL also takes this branch for a conflict in any other unique index, and would then overwrite the wrong row.
     * An expression cannot signal an error, so a subquery with two rows does it.
     */
    @Override
    public String onConflict(List<String> keys, List<String> others) {
        String sameKey =
                keys.stream().map(name -> name + " = VALUES(" + name + ")").collect(joining(" AND "));
        String guard =
                "%1$s = IF(%2$s, VALUES(%1$s), (SELECT NULL UNION ALL SELECT NULL))".formatted(keys.get(0), sameKey);
        return Stream.concat(Stream.of(guard), others.stream().map(name -> name + " = VALUES(" + name + ")"))
                .collect(joining(", ", " ON DUPLICATE KEY UPDATE ", ""));
    }

    @Override
    public void bind(PreparedStatement statement, int index, Column column, Object value) throws SQLException {
        statement.setObject(index, value instanceof BigInteger bits ? new BigDecimal(bits) : value);
    }

    @Override
    public String type(String postgres, String mysql) {
        return mysql;
    }
}
