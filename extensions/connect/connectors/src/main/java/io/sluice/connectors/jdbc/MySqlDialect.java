/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static java.util.stream.Collectors.joining;

import io.sluice.connectors.Refusal;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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
            throw new Refusal("MySQL's driver cannot use the name \"" + name + "\", because it has a backslash");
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
