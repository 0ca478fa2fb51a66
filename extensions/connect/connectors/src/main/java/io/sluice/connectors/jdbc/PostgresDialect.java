/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static java.util.stream.Collectors.joining;

import io.sluice.connectors.Json;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Types;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** PostgreSQL. Every parameter is text without a type, which the server reads as the type of its column. */
final class PostgresDialect implements Dialect {
    @Override
    public String origin() {
        return "postgresql";
    }

    @Override
    public Map<String, String> driverProperties() {
        return Map.of(
                "ApplicationName",
                "sluice",
                "reWriteBatchedInserts",
                "true",
                "loginTimeout",
                Integer.toString(CONNECT_SECONDS),
                "socketTimeout",
                Integer.toString(RESPONSE_SECONDS));
    }

    @Override
    public List<String> sessionSetup() {
        return List.of();
    }

    /** A deferred constraint would fail at the commit, where no record can be blamed. */
    @Override
    public String transactionSetup() {
        return "SET CONSTRAINTS ALL IMMEDIATE; SET LOCAL TIME ZONE 'UTC';"
                + " SET LOCAL idle_in_transaction_session_timeout = '" + IDLE_SECONDS + "s'";
    }

    @Override
    public String quote(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    @Override
    public String columnsQuery() {
        return """
                SELECT a.attname,
                       (WITH RECURSIVE base (id, modifier, depth) AS (
                            SELECT a.atttypid, a.atttypmod, 0
                            UNION ALL
                            SELECT t.typbasetype, t.typtypmod, depth + 1
                            FROM base JOIN pg_type t ON t.oid = base.id AND t.typtype = 'd')
                        SELECT format_type(id, modifier) FROM base ORDER BY depth DESC LIMIT 1)
                           || CASE a.attidentity WHEN 'a' THEN ' always as identity' ELSE '' END,
                       coalesce(a.attnum = ANY (k.conkey), false),
                       a.attgenerated <> ''
                FROM pg_attribute a
                LEFT JOIN pg_constraint k ON k.conrelid = a.attrelid AND k.contype = 'p'
                WHERE a.attrelid = to_regclass(concat_ws('.', quote_ident(?), quote_ident(?)))
                  AND a.attnum > 0 AND NOT a.attisdropped
                ORDER BY a.attnum""";
    }

    @Override
    public String tableQuery() {
        return """
                SELECT n.nspname, c.relname, obj_description(c.oid, 'pg_class')
                FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
                WHERE c.oid = to_regclass(concat_ws('.', quote_ident(?), quote_ident(?)))""";
    }

    @Override
    public String notNullQuery() {
        return """
                SELECT a.attname
                FROM pg_attribute a LEFT JOIN pg_constraint k ON k.conrelid = a.attrelid AND k.contype = 'p'
                WHERE a.attrelid = to_regclass(concat_ws('.', quote_ident(?), quote_ident(?)))
                  AND a.attnum > 0 AND a.attnotnull AND a.attgenerated = ''
                  AND (a.attnum = ANY (k.conkey)) IS NOT TRUE""";
    }

    @Override
    public String userQuery() {
        return "SELECT quote_ident(current_user)";
    }

    @Override
    public String retype(Database database, TableName table, Column column, String type) {
        return "ALTER COLUMN " + quote(column.name()) + " TYPE " + type;
    }

    @Override
    public String allowNull(Database database, TableName table, String column) {
        return "ALTER COLUMN " + quote(column) + " DROP NOT NULL";
    }

    @Override
    public String addLabel(Database database, TableName table, Column column, String value) throws SQLException {
        String sql = """
                SELECT format('ALTER TYPE %s ADD VALUE %L', enumtypid::regtype, given)
                FROM pg_enum, CAST(? AS text) given
                WHERE enumtypid = to_regtype(?) AND given = given::name::text
                GROUP BY enumtypid, given HAVING NOT bool_or(enumlabel::text = given)""";
        // The query itself would fail at a zero byte.
        List<List<String>> rows = value.contains("\0")
                ? List.of()
                : database.query(sql, value, column.type().replaceFirst("\\[]$", ""));
        return rows.isEmpty() ? null : rows.get(0).get(0);
    }

    /** A table that is partitioned by hash can have no default partition. */
    @Override
    public String addPartition(Database database, TableName table, String error) throws SQLException {
        String sql = "SELECT 1 FROM pg_partitioned_table WHERE partrelid = to_regclass(?) AND partstrat <> 'h'";
        var rest = new TableName(table.schema(), table.table() + "_default");
        return database.query(sql, table.quoted(this)).isEmpty()
                ? null
                : "CREATE TABLE " + rest.quoted(this) + " PARTITION OF " + table.quoted(this) + " DEFAULT";
    }

    /** The error names no column, so the value is tried alone. */
    @Override
    public boolean isCause(Database database, Column column, Object value, String error) throws SQLException {
        Connection connection = database.connection();
        Savepoint before = connection.setSavepoint();
        try (PreparedStatement query = connection.prepareStatement("SELECT " + parameter(column) + " IS NULL")) {
            bind(query, 1, column, value);
            query.execute();
            return false;
        } catch (SQLException e) {
            connection.rollback(before);
            return SqlErrors.reason(e).equals(error);
        } finally {
            connection.releaseSavepoint(before);
        }
    }

    /** Only the operator can use an index. But json has none, and that of box compares areas. */
    @Override
    public List<String> equality(Column column) {
        String name = quote(column.name());
        String sameText = name + "::text = " + parameter(column) + "::text COLLATE \"C\"";
        if (column.array()) {
            return List.of(sameText);
        }
        return switch (column.kind()) {
            case INTEGER, DECIMAL, FLOAT, DATE, TIME, TIMESTAMP, BINARY -> List.of(name + " = " + parameter(column));
            case TEXT -> List.of(name + " = ?", sameText);
            default -> List.of(column.type().equals("uuid") ? name + " = ?" : sameText);
        };
    }

    /** The hash of an array uses that of any element's type. A unique index may have a collation of its own. */
    @Override
    public String fold(Database database, TableName table, Column column) throws SQLException {
        String sql = """
                SELECT format(' COLLATE %s.%I', c.collnamespace::regnamespace, c.collname)
                FROM pg_attribute a JOIN pg_collation c ON c.oid = ANY (a.attcollation || ARRAY(
                    SELECT k.id FROM pg_index i, unnest(i.indkey::int2[], i.indcollation::oid[]) k (number, id)
                    WHERE i.indrelid = a.attrelid AND i.indisunique AND k.number = a.attnum))
                WHERE a.attrelid = to_regclass(?) AND a.attname = ? AND NOT c.collisdeterministic""";
        try {
            List<List<String>> collations = database.query(sql, table.quoted(this), column.name());
            String collation = collations.isEmpty() ? "" : collations.get(0).get(0);
            String hash = "hash_array_extended(ARRAY[" + parameter(column) + collation + "], 0)";
            // This fails for a type without a hash, such as money.
            database.query("SELECT " + hash, (Object) null);
            return collations.size() > 1 ? null : hash;
        } catch (SQLException e) {
            if (!SqlErrors.isUnsupported(e)) {
                throw e;
            }
            database.connection().rollback();
            return null;
        }
    }

    /** Each partition numbers its own rows. */
    @Override
    public String whereOne(String table, String condition) {
        return " WHERE (tableoid, ctid) = (SELECT tableoid, ctid FROM " + table + " WHERE " + condition
                + " LIMIT 1 FOR UPDATE)";
    }

    @Override
    public void lock(Database database, int number) throws SQLException {
        database.execute("SET LOCAL lock_timeout = '" + LOCK_SECONDS + "s'");
        database.query("SELECT pg_advisory_xact_lock(?, ?)", "sluice".hashCode(), number);
    }

    /** The commit has released the lock. */
    @Override
    public void unlock(Database database) {}

    /** The copy of an identity column keeps the numbers of the source. */
    @Override
    public String insertOption() {
        return " OVERRIDING SYSTEM VALUE";
    }

    @Override
    public String onConflict(List<String> keys, List<String> others) {
        String action = others.isEmpty()
                ? "NOTHING"
                : others.stream().map(name -> name + " = EXCLUDED." + name).collect(joining(", ", "UPDATE SET ", ""));
        return " ON CONFLICT (" + String.join(", ", keys) + ") DO " + action;
    }

    @Override
    public void bind(PreparedStatement statement, int index, Column column, Object value) throws SQLException {
        statement.setObject(index, value == null ? null : text(column, value), Types.OTHER);
    }

    @Override
    public String type(String postgres, String mysql) {
        return postgres;
    }

    static String text(Column column, Object value) {
        if (value instanceof byte[] bytes) {
            return "\\x" + HexFormat.of().formatHex(bytes);
        } else if (value instanceof BigInteger bits) {
            String digits = bits.toString(2);
            return "0".repeat(Math.max(0, column.precision() - digits.length())) + digits;
        } else if (value instanceof List<?> items) {
            return items.stream().map(item -> element(column, item)).collect(joining(",", "{", "}"));
        }
        return Json.text(value);
    }

    /** The catalog has quoted the name of the type. */
    private static String parameter(Column column) {
        return "CAST(? AS " + (column.identity() ? "bigint" : column.type()) + ")";
    }

    private static String element(Column column, Object item) {
        if (item == null) {
            return "NULL";
        }
        String text = text(column, item);
        return item instanceof List ? text : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
