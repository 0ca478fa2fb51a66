/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static java.util.stream.Collectors.joining;

import io.sluice.system.clients.Postgres;
import java.util.List;
import java.util.stream.Stream;

/** Each place is a database. */
final class PostgresServer implements Server {
    private final HardValues values = HardValues.postgres();
    private final Postgres postgres;

    PostgresServer(Postgres postgres) {
        this.postgres = postgres;
        postgres.sql("postgres", "ALTER USER postgres PASSWORD '" + PASSWORD + "'");
        postgres.sql("template1", values.setup() + HardValues.resource("postgres-oracle.sql") + "CREATE SCHEMA eu;");
        PLACES.forEach(place -> postgres.sql("postgres", "CREATE DATABASE " + place));
    }

    @Override
    public HardValues values() {
        return values;
    }

    /** No column can have a pseudo-type. The row types of tables and views are composites like any other. */
    @Override
    public List<String> typesWithoutValues() {
        String known = Stream.concat(values.types().stream().map(HardType::sql), values.omitted().stream())
                .collect(joining("', '", "'", "'"));
        return postgres.sql("template1", """
                BEGIN;
                SELECT format('CREATE EXTENSION IF NOT EXISTS %%I CASCADE', name) FROM pg_available_extensions \\gexec
                SELECT t.oid::regtype FROM pg_type t LEFT JOIN pg_class c ON c.oid = t.typrelid
                WHERE t.typtype <> 'p' AND coalesce(c.relkind, 'c') = 'c'
                    AND t.oid NOT IN (SELECT typarray FROM pg_type) AND t.oid <> ALL (ARRAY[%s]::regtype[]);
                ROLLBACK;""".formatted(known));
    }

    @Override
    public List<String> sql(String place, String script) {
        return postgres.sql(place, script);
    }

    @Override
    public String url(String place) {
        return "postgres://postgres@127.0.0.1:" + postgres.port() + "/" + place;
    }

    @Override
    public List<String> sinkSettings(String place) {
        return List.of();
    }

    @Override
    public String schema(String place, String schema) {
        return schema;
    }

    @Override
    public String create(String place, Table table) {
        String storage = table.columns.stream()
                .filter(column -> column.type().isArray())
                .map(column -> ", ALTER " + column.name() + " SET STORAGE EXTERNAL")
                .collect(joining());
        return "CREATE TABLE %1$s (%2$s); ALTER TABLE %1$s REPLICA IDENTITY %3$s%4$s;"
                .formatted(table.qualified(), table.definition(), table.fullIdentity ? "FULL" : "DEFAULT", storage);
    }

    @Override
    public String retype(Table.Column column) {
        return "ALTER %1$s TYPE %2$s USING %1$s::%2$s"
                .formatted(column.name(), column.type().sql());
    }

    @Override
    public String timestamp() {
        return "timestamp";
    }

    @Override
    public String canonical(Table.Column column, String stored) {
        return "encode(convert_to(canonical(%s, '%s'), 'UTF8'), 'hex')"
                .formatted(column.name(), column.type().sql());
    }

    @Override
    public void close() {
        postgres.close();
    }
}
