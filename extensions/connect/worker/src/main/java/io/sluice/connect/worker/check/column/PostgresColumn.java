/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check.column;

import static io.sluice.connect.worker.check.column.SourceSettings.LEAVE_OUT;
import static io.sluice.connect.worker.check.column.SourceSettings.when;

import io.sluice.connect.worker.check.column.ColumnCheck.Finding;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A column of PostgreSQL.
 *
 * @param anyShape whether it is an array that no constraint keeps flat. PostgreSQL ignores the declared dimensions
 * @param fullIdentity the statements that give its table and the partitions a full replica identity; null if they have it
 * @param allowsFullIdentity false if PostgreSQL would then refuse updates, as version 18 does beside a generated column
 */
record PostgresColumn(
        PostgresType type,
        boolean anyShape,
        boolean generated,
        boolean deferrableKey,
        boolean toastable,
        String fullIdentity,
        boolean allowsFullIdentity) {
    static final String QUERY = """
            WITH RECURSIVE domains AS (
                SELECT oid, typbasetype AS base, typtypmod AS modifier
                FROM pg_type WHERE typtype = 'd'
                UNION ALL
                SELECT d.oid, t.typbasetype, t.typtypmod
                FROM domains d JOIN pg_type t ON t.oid = d.base AND t.typtype = 'd'),
            tables AS (
                SELECT c.oid, n.nspname || '.' || c.relname AS relation,
                    (SELECT string_agg(format('ALTER TABLE %s.%I REPLICA IDENTITY FULL',
                                              p.relnamespace::regnamespace, p.relname), '; ' ORDER BY p.oid)
                     FROM pg_class p
                     WHERE p.oid = ANY (c.oid || ARRAY(
                             SELECT relid::oid FROM pg_partition_tree(c.oid) WHERE c.relkind = 'p' AND isleaf))
                         AND p.relreplident <> 'f') AS full_identity,
                    current_setting('server_version_num')::int < 180000 OR NOT EXISTS (SELECT FROM pg_attribute
                        WHERE attrelid = c.oid AND attgenerated <> '' AND NOT attisdropped) AS allows_full_identity
                FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
                WHERE c.relkind IN ('r', 'p') AND n.nspname !~ '^pg_' OFFSET 0)
            SELECT c.relation, a.attname AS name, c.full_identity, c.allows_full_identity,
                format_type(a.atttypid, a.atttypmod) AS declared,
                COALESCE(e.typname, t.typname) AS base, COALESCE(e.typtype, t.typtype) AS kind,
                COALESCE(d.modifier, a.atttypmod) AS modifier, d.oid IS NOT NULL AS is_domain,
                e.oid IS NOT NULL AS is_array,
                t.typname = 'money' AND (-1234.5)::money::text !~ '^-.1,234[.]50$' AS is_local_money,
                e.oid IS NOT NULL AND NOT EXISTS (
                    SELECT FROM pg_constraint s WHERE s.conrelid = c.oid AND s.conkey = ARRAY[a.attnum]
                        AND s.convalidated
                    HAVING bool_or(pg_get_constraintdef(s.oid) ~ 'array_ndims[^=<>]*= 1[)]')
                        AND bool_or(pg_get_constraintdef(s.oid) ~ 'array_lower[^=<>]*= 1[)]')) AS any_shape,
                a.attgenerated <> '' AS is_generated, a.atthasdef AND NOT a.attnotnull AS optional_default,
                a.attnum = ANY (k.conkey) AS deferrable_key, t.typstorage <> 'p' AS toastable
            FROM tables c
            JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
            LEFT JOIN domains d ON d.oid = a.atttypid
            JOIN pg_type t ON t.oid = COALESCE(d.base, a.atttypid) AND t.typtype <> 'd'
            LEFT JOIN pg_type e ON e.oid = t.typelem AND e.typarray = t.oid
            LEFT JOIN pg_constraint k ON k.conrelid = c.oid AND k.contype = 'p' AND k.condeferrable
            ORDER BY c.relation, a.attnum""";

    private static final String PLACEHOLDER = "__debezium_unavailable_value";

    static PostgresColumn of(ResultSet row) throws SQLException {
        String base = switch (row.getString("kind")) {
            case "e" -> PostgresType.ENUM;
            case "c", "m" -> PostgresType.COMPOUND;
            case "d" -> "a domain";
            case "r" -> PostgresType.range(row.getString("base"));
            default -> row.getBoolean("is_local_money") ? "money in a local format" : row.getString("base");
        };
        var type = new PostgresType(
                row.getString("declared"),
                base,
                row.getInt("modifier"),
                row.getBoolean("is_array"),
                row.getBoolean("is_domain"));
        return new PostgresColumn(
                type,
                row.getBoolean("any_shape"),
                row.getBoolean("is_generated"),
                row.getBoolean("deferrable_key"),
                row.getBoolean("toastable"),
                row.getString("full_identity"),
                row.getBoolean("allows_full_identity"));
    }

    List<Finding> findings(SourceSettings settings) {
        if (type.base().equals("refcursor") && !type.array()) {
            return List.of(new Finding("a refcursor makes Debezium repeat the snapshot for ever; " + LEAVE_OUT, true));
        }
        var findings = new ArrayList<Finding>();
        type.loss(settings).map(Finding::warning).ifPresent(findings::add);
        type.rareLoss(settings).map(Finding::note).ifPresent(findings::add);
        if (anyShape) {
            findings.add(Finding.warning(type.lossOfShape(settings)
                    + "; use jsonb, or add CHECK (array_ndims(COLUMN) = 1 AND array_lower(COLUMN, 1) = 1)"));
        }
        if (settings.readsChanges()) {
            lossInChanges(settings).map(Finding::warning).ifPresent(findings::add);
            if (fullIdentity != null && !generated && type.lacksPlaceholder(settings)) {
                String remedy = allowsFullIdentity
                        ? "run " + fullIdentity
                        : "a generated column rules out a full replica identity, so drop that, or " + LEAVE_OUT;
                findings.add(
                        new Finding("Debezium loses a large value when an update leaves it alone; " + remedy, true));
            }
        }
        return findings;
    }

    private Optional<String> lossInChanges(SourceSettings settings) {
        if (generated) {
            return Optional.of("changes lack a generated column; generate it in the target, and " + LEAVE_OUT);
        } else if (deferrableKey) {
            return Optional.of("a copy loses rows when they take each other's keys, as in SET id = id + 1;"
                    + " make the primary key NOT DEFERRABLE");
        }
        return when(
                fullIdentity != null
                        && toastable
                        && !settings.get("unavailable.value.placeholder", PLACEHOLDER)
                                .equals(PLACEHOLDER),
                "sinks write the placeholder over a large value; remove unavailable.value.placeholder");
    }
}
