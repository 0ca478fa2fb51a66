/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

/** The name of a table. Without a schema (null), the database looks where it always does. */
record TableName(String schema, String table) {
    static TableName parse(String name) {
        int dot = name.indexOf('.');
        return new TableName(dot < 0 ? null : name.substring(0, dot), name.substring(dot + 1));
    }

    String quoted(Dialect dialect) {
        return (schema == null ? "" : dialect.quote(schema) + ".") + dialect.quote(table);
    }

    @Override
    public String toString() {
        return schema == null ? table : schema + "." + table;
    }
}
