/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Change;
import io.sluice.connectors.Settings;
import io.sluice.connectors.TopicIds;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The table {@code sluice_offsets}, which holds the next offset of each partition of each connector.
 *
 * <p>Every transaction begins with a compare-and-set of these rows. If a zombie task and its successor have the same
 * records, the row's lock lets one of them write. The other finds a higher offset and skips what lies below it. So does
 * a task that has not learned whether its last commit succeeded.
 *
 * <p>A row for {@code TOPIC#id} has a hash of the topic's id in place of the partition. A new column would need the right
 * to alter the table.
 */
final class Offsets {
    private static final TableName TABLE = new TableName(null, "sluice_offsets");
    private static final String ID = "#id";
    private static final String ROW = " WHERE connector = ? AND topic = ? AND topic_partition = ?";

    /** The row with the progress of a redelivery. No group has it, so a reset leaves it. */
    private static final String REDELIVERY = "dead-letters\\.[\\w-]{22}";

    /** All tasks lock rows in this order, so they cannot deadlock. */
    private static final Comparator<TopicPartition> ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private final String connector;
    private final TopicIds ids;

    /** The lowest offset that the consumer may deliver next. */
    private final Map<TopicPartition, Long> first = new HashMap<>();

    /** What this task believes the table holds. */
    private final Map<TopicPartition, Long> next = new HashMap<>();

    /** Offsets are valid in one cluster only, and connectors of the same name in two clusters may share a database. */
    Offsets(Settings settings) {
        Object cluster = settings.originals().get("sluice.cluster.id");
        this.connector = settings.connectorName() + (cluster == null ? "" : "@" + cluster);
        this.ids = new TopicIds(settings);
    }

    /** The name of the connector in the database. */
    String connector() {
        return connector;
    }

    /** Returns the offsets from which to read. A partition of which nothing was written begins where its group is. */
    Map<TopicPartition, Long> open(Database database, Collection<TopicPartition> partitions) throws SQLException {
        createTable(database);
        Map<TopicPartition, Long> stored = read(database);
        storeIds(database, stored.keySet(), ids.hashes(topics(partitions)));
        var positions = new HashMap<TopicPartition, Long>();
        for (TopicPartition partition : partitions.stream().sorted(ORDER).toList()) {
            long offset = stored.getOrDefault(partition, 0L);
            if (!stored.containsKey(partition)) {
                upsert(database, partition, 0, List.of());
            } else if (offset > 0) {
                positions.put(partition, offset);
            }
            first.put(partition, offset);
            next.put(partition, offset);
        }
        database.connection().commit();
        return positions;
    }

    List<SinkRecord> unwritten(Collection<SinkRecord> records) {
        return records.stream().filter(record -> !isWritten(record)).toList();
    }

    /** Locks and moves the offsets. Returns false if one is not the expected one; then roll back and reload. */
    boolean advance(Database database, List<SinkRecord> records) throws SQLException {
        String sql = "UPDATE sluice_offsets SET next_offset = ?" + ROW + " AND next_offset = ?";
        try (PreparedStatement update = database.connection().prepareStatement(sql)) {
            for (Map.Entry<TopicPartition, Long> end : ends(records).entrySet()) {
                update.setLong(1, end.getValue());
                bindRow(update, 2, end.getKey());
                update.setLong(5, next.get(end.getKey()));
                update.addBatch();
            }
            return Arrays.stream(update.executeBatch()).allMatch(count -> count == 1);
        }
    }

    void committed(List<SinkRecord> records) {
        Map<TopicPartition, Long> ends = ends(records);
        first.putAll(ends);
        next.putAll(ends);
    }

    void reload(Database database, Collection<SinkRecord> records) throws SQLException {
        Map<TopicPartition, Long> stored = read(database);
        database.connection().commit();
        Map<TopicPartition, Long> expected = Map.copyOf(next);
        for (TopicPartition partition : ends(records).keySet()) {
            long offset = stored.getOrDefault(partition, -1L);
            if (offset < next.put(partition, offset)) {
                throw new ConnectException("The offset of " + partition + " in sluice_offsets has gone back, as after"
                        + " a restore. The task continues from there when it restarts");
            }
        }
        if (next.equals(expected)) {
            throw new ConnectException("An UPDATE of sluice_offsets has no effect; check its triggers and policies");
        }
    }

    /**
     * Null removes an offset. Connect passes no partition at all for the reset of a group that has committed none.
     *
     * @return whether the connector has no offset left
     */
    boolean alter(Database database, Map<TopicPartition, Long> offsets) throws SQLException {
        createTable(database);
        Set<TopicPartition> stored = read(database).keySet();
        Set<TopicPartition> partitions = new TreeSet<>(ORDER);
        partitions.addAll(offsets.isEmpty() ? stored : offsets.keySet());
        // The group has forgotten a topic that was deleted, so Connect does not name its partitions.
        Set<String> replaced = replaced(stored, ids.hashes(topics(stored)));
        Set<String> named = topics(partitions);
        stored.stream()
                .filter(row ->
                        replaced.contains(topic(row)) || (row.topic().endsWith(ID) && named.contains(topic(row))))
                .forEach(partitions::add);
        for (TopicPartition partition : partitions) {
            if (offsets.get(partition) != null) {
                upsert(database, partition, offsets.get(partition), List.of("next_offset"));
                continue;
            }
            try (PreparedStatement delete =
                    database.connection().prepareStatement("DELETE FROM sluice_offsets" + ROW)) {
                bindRow(delete, 1, partition);
                delete.executeUpdate();
            }
        }
        boolean noneLeft = read(database).entrySet().stream()
                .allMatch(row -> row.getValue() == 0 || row.getKey().topic().matches(REDELIVERY));
        database.connection().commit();
        return noneLeft;
    }

    private void storeIds(Database database, Set<TopicPartition> stored, Map<String, Integer> hashes)
            throws SQLException {
        Set<String> replaced = replaced(stored, hashes);
        if (!replaced.isEmpty()) {
            throw new ConnectException("sluice_offsets has the offsets of an earlier topic named "
                    + String.join(", ", replaced) + ". If the topic was created again, reset the connector's offsets");
        }
        for (Map.Entry<String, Integer> hash : hashes.entrySet()) {
            upsert(database, new TopicPartition(hash.getKey() + ID, hash.getValue()), 0, List.of());
        }
    }

    private static Set<String> replaced(Set<TopicPartition> stored, Map<String, Integer> hashes) {
        return topics(stored.stream()
                .filter(row ->
                        row.topic().endsWith(ID) && row.partition() != hashes.getOrDefault(topic(row), row.partition()))
                .toList());
    }

    private static Set<String> topics(Collection<TopicPartition> rows) {
        return rows.stream().map(Offsets::topic).collect(Collectors.toSet());
    }

    private static String topic(TopicPartition row) {
        return row.topic().replace(ID, "");
    }

    private boolean isWritten(SinkRecord record) {
        TopicPartition partition = partition(record);
        if (record.originalKafkaOffset() < first.get(partition)) {
            // The consumer has started over. Skipping would drop the records of a new topic without a word.
            throw new ConnectException("Got the record " + Change.position(record) + ", but sluice_offsets is at "
                    + first.get(partition) + ". If the topic was created again, reset the connector's offsets");
        }
        return record.originalKafkaOffset() < next.get(partition);
    }

    private Map<TopicPartition, Long> read(Database database) throws SQLException {
        var stored = new HashMap<TopicPartition, Long>();
        String sql = "SELECT topic, topic_partition, next_offset FROM sluice_offsets WHERE connector = ?";
        try (PreparedStatement query = database.connection().prepareStatement(sql)) {
            query.setString(1, connector);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    stored.put(new TopicPartition(rows.getString(1), rows.getInt(2)), rows.getLong(3));
                }
            }
        }
        return stored;
    }

    private void upsert(Database database, TopicPartition partition, long offset, List<String> replaced)
            throws SQLException {
        String sql = "INSERT INTO sluice_offsets (connector, topic, topic_partition, next_offset) VALUES (?, ?, ?, ?)"
                + database.dialect().onConflict(List.of("connector", "topic", "topic_partition"), replaced);
        try (PreparedStatement insert = database.connection().prepareStatement(sql)) {
            bindRow(insert, 1, partition);
            insert.setLong(4, offset);
            insert.executeUpdate();
        }
    }

    private void bindRow(PreparedStatement statement, int index, TopicPartition partition) throws SQLException {
        statement.setString(index, connector);
        statement.setString(index + 1, partition.topic());
        statement.setInt(index + 2, partition.partition());
    }

    /** Looks first, so that a user without the right to create tables can work with one that exists. */
    private static void createTable(Database database) throws SQLException {
        if (database.describe(TABLE) == null) {
            String name = TableDefinition.keyText(database.dialect());
            database.create(
                    TABLE,
                    "connector " + name + ", topic " + name + ", topic_partition integer, next_offset bigint NOT NULL,"
                            + " PRIMARY KEY (connector, topic, topic_partition)");
        }
    }

    private static SortedMap<TopicPartition, Long> ends(Collection<SinkRecord> records) {
        var ends = new TreeMap<TopicPartition, Long>(ORDER);
        records.forEach(record -> ends.put(partition(record), record.originalKafkaOffset() + 1));
        return ends;
    }

    /** A transformation may have changed the topic. */
    private static TopicPartition partition(SinkRecord record) {
        return new TopicPartition(record.originalTopic(), record.originalKafkaPartition());
    }
}
