/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.connectors.Json;
import io.sluice.connectors.SourceTable;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The table {@code sluice_tables}, which says for each source where its rows go, and which fields they had last. All
 * tasks share it, and it outlives them. If it is optional, a sink that may not use it goes on without.
 */
final class Routes {
    private static final String TABLE = "sluice_tables";
    private static final String ROW = " WHERE connector = ? AND topic = ? AND id = ?";

    /** The target is {@code SCHEMA.TABLE}. */
    record Route(String connector, SourceTable source, String target) {}

    /** The fields of a source at the time when Debezium read one of its rows. */
    record Fields(Set<String> names, long micros) {}

    private final Database database;
    private final String connector;
    private final boolean available;

    Routes(Database database, String connector, boolean optional) throws SQLException {
        this.database = database;
        this.connector = connector;
        String definition = ("connector %1$s, topic %1$s, id char(36), routed_topic %2$s, source_schema %2$s,"
                        + " source_table %2$s, target %1$s, field_names %2$s, fields_micros bigint,"
                        + " PRIMARY KEY (connector, topic, id), UNIQUE (target, connector, id)")
                .formatted(TableDefinition.keyText(database.dialect()), TableDefinition.text(database.dialect()));
        available = database.provide(TABLE, definition, optional);
    }

    boolean isAvailable() {
        return available;
    }

    List<Route> from(String topic) throws SQLException {
        return select("connector = ? AND topic = ?", connector, topic);
    }

    /** The routes of all connectors to this table, except that of the source. */
    List<Route> others(SourceTable source, TableName target) throws SQLException {
        return select("target = ? AND NOT (connector = ? AND id = ?)", target.toString(), connector, id(source));
    }

    /** The topics of this connector's other routes to the table. */
    List<String> otherTopics(SourceTable source, TableName target) throws SQLException {
        return others(source, target).stream()
                .filter(other -> other.connector().equals(connector))
                .map(other -> other.source().topic())
                .toList();
    }

    /** The topics that this connector has written, but that have no route. */
    List<String> unroutedTopics() throws SQLException {
        String sql = """
                SELECT DISTINCT topic FROM sluice_offsets
                WHERE connector = ? AND next_offset > 0 AND topic NOT LIKE 'dead-letters.%'
                    AND topic NOT IN (SELECT topic FROM sluice_tables WHERE connector = ?)""";
        return query(sql, connector, connector).map(row -> row.get(0)).toList();
    }

    /** A different source of this table. Another connector may well have the same rows in another topic. */
    Optional<Route> rival(SourceTable source, TableName target) throws SQLException {
        return others(source, target).stream()
                .filter(other -> other.source().differsFrom(source)
                        || (other.connector().equals(connector)
                                && !other.source().topic().equals(source.topic())))
                .findFirst();
    }

    void add(SourceTable source, TableName target) throws SQLException {
        update(
                "INSERT INTO sluice_tables (connector, topic, id, routed_topic, source_schema, source_table, target)"
                        + " VALUES (?, ?, ?, ?, ?, ?, ?)"
                        + database.dialect().onConflict(List.of("connector", "topic", "id"), List.of("target")),
                connector,
                source.topic(),
                id(source),
                source.routed(),
                source.schema(),
                source.table(),
                target.toString());
    }

    Optional<Fields> fields(SourceTable source) throws SQLException {
        String sql = "SELECT field_names, fields_micros FROM sluice_tables" + ROW + " AND field_names IS NOT NULL";
        return query(sql, connector, source.topic(), id(source)).findFirst().map(row -> {
            var names = new TreeSet<String>();
            ((List<?>) Json.read(row.get(0))).forEach(name -> names.add(name.toString()));
            return new Fields(names, Long.parseLong(row.get(1)));
        });
    }

    void store(SourceTable source, Fields fields) throws SQLException {
        String sql = "UPDATE sluice_tables SET field_names = ?, fields_micros = ?" + ROW;
        update(sql, Json.write(fields.names()), fields.micros(), connector, source.topic(), id(source));
    }

    void clear() throws SQLException {
        update("DELETE FROM sluice_tables WHERE connector = ?", connector);
    }

    private List<Route> select(String condition, Object... values) throws SQLException {
        String sql = "SELECT connector, topic, routed_topic, source_schema, source_table, target FROM sluice_tables";
        return query(sql + " WHERE " + condition, values)
                .map(row -> new Route(
                        row.get(0), new SourceTable(row.get(1), row.get(2), row.get(3), row.get(4)), row.get(5)))
                .toList();
    }

    private Stream<List<String>> query(String sql, Object... values) throws SQLException {
        return available ? database.query(sql, values).stream() : Stream.empty();
    }

    private void update(String sql, Object... values) throws SQLException {
        if (available) {
            database.update(sql, values);
        }
    }

    /** The names together are too long for a key of MySQL. */
    private static String id(SourceTable source) {
        String names = String.join("\0", source.topic(), source.routed(), source.schema(), source.table());
        return UUID.nameUUIDFromBytes(names.getBytes(UTF_8)).toString();
    }
}
