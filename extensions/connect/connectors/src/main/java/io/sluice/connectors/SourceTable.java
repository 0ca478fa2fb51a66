/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

/**
 * Where rows come from. One topic may have several tables, because Debezium replaces most letters in a topic's name.
 *
 * @param routed the topic after the sink's transformations
 * @param schema for MySQL and MongoDB, the database
 * @param table empty without an envelope
 */
public record SourceTable(String topic, String routed, String schema, String table) {
    public static SourceTable of(Change change) {
        Change.Source source = change.source();
        String schema = source.schema().isEmpty() ? source.database() : source.schema();
        return new SourceTable(change.record().originalTopic(), change.record().topic(), schema, source.table());
    }

    /** Whether every row of this source has all of its columns. */
    public static boolean isRelational(Change change) {
        return !change.origin().isEmpty() && !change.origin().equals("mongodb");
    }

    public boolean isNamed() {
        return !table.isEmpty();
    }

    /** Whether the envelopes of both name different tables. */
    public boolean differsFrom(SourceTable other) {
        return isNamed() && other.isNamed() && !(schema.equals(other.schema) && table.equals(other.table));
    }

    @Override
    public String toString() {
        return isNamed() ? schema + "." + table + " (topic " + topic + ")" : "the topic " + topic;
    }
}
