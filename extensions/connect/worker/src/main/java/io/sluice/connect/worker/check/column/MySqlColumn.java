/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check.column;

import static io.sluice.connect.worker.check.column.SourceSettings.when;

import io.sluice.connect.worker.check.column.ColumnCheck.Finding;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A column of MySQL. A type that is not listed here counts as one that may not arrive.
 *
 * @param declared the whole type, such as {@code bigint unsigned}
 * @param digits those of a second
 * @param counter whether it is AUTO_INCREMENT
 * @param zeroDates whether the server's mode allows a zero for a month or a day
 * @param cascades whether a foreign key changes it, or deletes its row
 */
record MySqlColumn(
        String base,
        String declared,
        String charset,
        int digits,
        boolean counter,
        boolean zeroDates,
        boolean cascades) {
    static final String QUERY = """
            SELECT CONCAT(table_schema, '.', table_name) AS relation, column_name AS name, data_type AS base,
                column_type AS declared, COALESCE(character_set_name, '') AS encoding, datetime_precision AS digits,
                extra LIKE '%auto_increment%' AS counter,
                is_nullable = 'YES' AND column_default IS NOT NULL AS optional_default,
                @@GLOBAL.sql_mode NOT LIKE '%STRICT%NO_ZERO_IN_DATE%NO_ZERO_DATE%' AS zero_dates,
                CAST(CONCAT_WS('.', table_schema, table_name, LOWER(column_name)) AS CHAR(200)) IN (
                    SELECT CAST(CONCAT_WS('.', k.table_schema, k.table_name, LOWER(k.column_name)) AS CHAR(200))
                    FROM information_schema.referential_constraints r
                    JOIN information_schema.key_column_usage k USING (constraint_schema, table_name, constraint_name)
                    WHERE r.delete_rule IN ('CASCADE', 'SET NULL') OR r.update_rule IN ('CASCADE', 'SET NULL')
                ) AS cascades
            FROM information_schema.columns
            WHERE table_schema NOT IN ('information_schema', 'performance_schema', 'mysql', 'sys')
            ORDER BY relation, ordinal_position""";

    private static final Set<String> CHARSETS = Set.of("utf8mb4", "utf8mb3", "utf8", "utf16", "ascii", "latin1");
    private static final Set<String> DATES = Set.of("date", "datetime", "timestamp");
    private static final String ZEROS =
            "a date with a zero month or day becomes NULL or 1970-01-01; correct such dates";
    private static final String UNSIGNED_MODE = "bigint.unsigned.handling.mode";

    static MySqlColumn of(ResultSet row) throws SQLException {
        return new MySqlColumn(
                row.getString("base"),
                row.getString("declared"),
                row.getString("encoding"),
                row.getInt("digits"),
                row.getBoolean("counter"),
                row.getBoolean("zero_dates"),
                row.getBoolean("cascades"));
    }

    List<Finding> findings(SourceSettings settings) {
        var findings = new ArrayList<Finding>();
        loss(settings).map(Finding::warning).ifPresent(findings::add);
        rareLoss(settings).map(Finding::note).ifPresent(findings::add);
        if (DATES.contains(base)) {
            // A strict server still has the dates that an earlier mode or a session has allowed.
            findings.add(
                    zeroDates
                            ? Finding.warning(ZEROS
                                    + ", and add STRICT_TRANS_TABLES, NO_ZERO_IN_DATE and NO_ZERO_DATE to sql_mode")
                            : Finding.note(ZEROS));
        }
        if (cascades && settings.readsChanges()) {
            findings.add(Finding.warning("a copy may miss what the foreign key's CASCADE or SET NULL does, because"
                    + " InnoDB does not log it; change these rows with statements of their own, and use RESTRICT"));
        }
        return findings;
    }

    private Optional<String> rareLoss(SourceSettings settings) {
        return switch (base) {
            case "float", "double" -> settings.negativeZero();
            case "datetime" ->
                Optional.of("the snapshot moves 5 to 14 October 1582 by ten days; if they can occur, use DATE or text");
            case "bigint" ->
                when(
                        declared.contains("unsigned")
                                && !settings.is(UNSIGNED_MODE, "precise")
                                && unsigned(settings).isEmpty(),
                        "numbers from 2^63 on become negative, except in an unsigned column of MySQL; if they can occur,"
                                + " use Avro with " + UNSIGNED_MODE + "=precise");
            default -> Optional.empty();
        };
    }

    private Optional<String> loss(SourceSettings settings) {
        return switch (base) {
            case "tinyint", "smallint", "mediumint", "int", "double", "bit" -> Optional.empty();
            case "year" -> Optional.of("the year 0000 becomes 1900 or 2000; use NULL or SMALLINT for it");
            case "json" ->
                Optional.of("inside JSON, a fraction may change in its last digits, and decimals, dates and bytes lose"
                        + " their types; store such values as strings");
            case "geometry", "point", "linestring", "polygon" -> Optional.empty();
            case "geomcollection", "multipoint", "multilinestring", "multipolygon" -> Optional.empty();
            case "bigint" -> declared.contains("unsigned") ? unsigned(settings) : Optional.empty();
            case "decimal" -> settings.decimals();
            case "float" -> Optional.of("the snapshot keeps only six digits of a FLOAT; use DOUBLE");
            case "binary", "varbinary", "tinyblob", "blob", "mediumblob", "longblob" -> settings.bytes();
            case "char", "varchar", "tinytext", "text", "mediumtext", "longtext" ->
                when(!CHARSETS.contains(charset), "some characters of " + charset + " may not arrive; use utf8mb4");
            case "enum", "set" ->
                when(declared.contains("\\"), "a label with a backslash or a line break may change; use VARCHAR");
            case "time" -> settings.times(6);
            case "timestamp" -> settings.times(0);
            case "date", "datetime" -> settings.times(digits).or(() -> earlyYears(settings));
            default -> SourceSettings.unknown(declared);
        };
    }

    /** Without schemas, the user creates the target, and the sink restores the number for an unsigned column. */
    private Optional<String> unsigned(SourceSettings settings) {
        if (settings.is(UNSIGNED_MODE, "precise")) {
            return when(!settings.hasSchemas(), "JSON gets base64; remove bigint.unsigned.handling.mode");
        }
        return when(
                settings.hasSchemas() && !counter,
                "numbers from 2^63 on become negative; set bigint.unsigned.handling.mode=precise");
    }

    private static Optional<String> earlyYears(SourceSettings settings) {
        return when(
                !settings.is("enable.time.adjuster", "false"),
                "years below 100 move to between 1970 and 2069; set enable.time.adjuster=false");
    }
}
