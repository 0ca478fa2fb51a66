/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The table {@code sluice_refused}, which has the records that the sink has passed without writing them. A dead letter
 * does not prove that: it stays if its transaction fails, or if the sink reads the record again.
 */
final class RefusedOffsets {
    private static final List<String> COLUMNS = List.of("connector", "topic", "topic_partition", "record_offset");
    private static final String FROM =
            " FROM sluice_refused WHERE connector = ? AND topic = ? AND topic_partition = ? AND record_offset >= ?";

    private final Database database;
    private final String connector;
    private final boolean available;

    /** A sink that may not use the table goes on without it. */
    RefusedOffsets(Database database, String connector, boolean hasDeadLetters) throws SQLException {
        this.database = database;
        this.connector = connector;
        String definition =
                "connector %1$s, topic %1$s, topic_partition integer, record_offset bigint, PRIMARY KEY (%2$s)"
                        .formatted(TableDefinition.keyText(database.dialect()), String.join(", ", COLUMNS));
        available = hasDeadLetters && database.provide("sluice_refused", definition, true);
    }

    /** Belongs into the transaction that moves the offsets past these records. */
    void add(List<SinkRecord> records) throws SQLException {
        if (!records.isEmpty()) {
            update(
                    "INSERT INTO sluice_refused (" + String.join(", ", COLUMNS) + ") VALUES (?, ?, ?, ?)"
                            + database.dialect().onConflict(COLUMNS, List.of()),
                    records.stream()
                            .map(one -> List.of(
                                    connector,
                                    one.originalTopic(),
                                    one.originalKafkaPartition(),
                                    one.originalKafkaOffset())));
        }
    }

    /** Forgets what the sink is going to read again, and commits. */
    void rewind(Collection<TopicPartition> partitions, Map<TopicPartition, Long> positions) throws SQLException {
        update(
                "DELETE" + FROM,
                partitions.stream()
                        .map(one -> List.of(connector, one.topic(), one.partition(), positions.getOrDefault(one, 0L))));
        database.connection().commit();
    }

    Set<Long> between(TopicPartition partition, long first, long last) throws SQLException {
        if (!available) {
            return Set.of();
        }
        String sql = "SELECT record_offset" + FROM + " AND record_offset <= ?";
        List<List<String>> rows = database.query(sql, connector, partition.topic(), partition.partition(), first, last);
        database.connection().commit();
        return rows.stream().map(row -> Long.valueOf(row.get(0))).collect(Collectors.toSet());
    }

    void clear() throws SQLException {
        update("DELETE FROM sluice_refused WHERE connector = ?", Stream.of(List.of(connector)));
        database.connection().commit();
    }

    private void update(String sql, Stream<List<Object>> rows) throws SQLException {
        if (available) {
            database.updateAll(sql, rows.toList());
        }
    }
}
