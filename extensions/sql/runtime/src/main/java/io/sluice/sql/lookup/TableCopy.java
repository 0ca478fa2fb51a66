/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.lookup;

import io.sluice.sql.Limits;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.SqlException;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Connection;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.format.binary.BinaryRows;
import io.sluice.sql.source.Source;
import io.sluice.sql.state.StateFolder;
import io.sluice.sql.syntax.ColumnDefinition;
import io.sluice.sql.type.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteOptions;

/**
 * The committed rows of a table in a local RocksDB, by their keys and windows. Both are in {@link BinaryRows}, so a
 * lookup decodes nothing, and a key is found whatever its bytes in the topic are. Thread-safe.
 */
final class TableCopy {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration ANSWER = Duration.ofSeconds(2);
    private static final int MEASURED_EVERY_BYTES = 1 << 20;

    private final Limits limits;
    private final Source table;
    private final UUID topicId;
    private final Lookup reader;
    private final BinaryRows keys;
    private final BinaryRows rows;
    private final Path folder;
    private final Options options = new Options().setCreateIfMissing(true);
    private final WriteOptions unlogged = new WriteOptions().setDisableWAL(true);
    private final RocksDB database;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final List<TopicPartition> partitions;
    private final ReentrantLock following = new ReentrantLock(true);
    private volatile Map<TopicPartition, Long> starts = Map.of();
    private volatile Map<TopicPartition, Long> reached = Map.of();
    private volatile RuntimeException failure;
    private volatile boolean retired;
    private long unmeasuredBytes;

    /** @param reader of the table's records */
    TableCopy(
            Source table,
            Lookup reader,
            TopicDescription topic,
            Map<String, Object> client,
            StateFolder state,
            Limits limits) {
        this.limits = limits;
        this.table = table;
        this.topicId = Client.id(topic);
        this.reader = reader;
        this.keys = new BinaryRows(table.fields(ColumnDefinition.Role.KEY).stream()
                .map(Field::type)
                .toList());
        this.rows = new BinaryRows(table.row().stream().map(Field::type).toList());
        this.folder = state.temporary().resolve("table-" + UUID.randomUUID());
        state.configure(options, new BlockBasedTableConfig());
        try {
            this.database = RocksDB.open(options, folder.toString());
        } catch (RocksDBException e) {
            throw new IllegalStateException(e);
        }
        this.partitions = Client.partitions(topic);
        this.consumer = Connection.reader(client);
        consumer.assign(partitions);
    }

    UUID topicId() {
        return topicId;
    }

    /** It waits neither for the broker nor for a thread that follows the topic. */
    boolean hasReached(List<Long> ends) {
        return failure == null
                && partitions.stream()
                        .allMatch(partition -> reached.getOrDefault(partition, -1L) >= ends.get(partition.partition()));
    }

    /** Whether it has all that was committed before this call. */
    boolean catchUp(Deadline deadline) {
        if (!deadline.lock(following)) {
            return false;
        }
        try {
            if (failure != null) {
                throw failure;
            }
            Map<TopicPartition, Long> ends = ends(deadline);
            while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                if (deadline.hasPassed()) {
                    return false;
                }
                consumer.poll(POLL).forEach(this::apply);
                if (unmeasuredBytes > MEASURED_EVERY_BYTES) {
                    unmeasuredBytes = 0;
                    requireRoom();
                }
            }
            reached = ends;
            return true;
        } catch (TimeoutException e) {
            throw e;
        } catch (RuntimeException e) {
            // The consumer may be past records that were not applied.
            failure = e;
            throw e;
        } finally {
            following.unlock();
        }
    }

    /** The consumer would wait for a deleted topic to come back, and hold up the other copies meanwhile. */
    private Map<TopicPartition, Long> ends(Deadline deadline) {
        try {
            return consumer.endOffsets(partitions, Collections.max(List.of(deadline.left(), ANSWER)));
        } catch (TimeoutException e) {
            if (consumer.partitionsFor(table.topic(), ANSWER).size() < partitions.size()) {
                throw new SqlException("The topic " + table.topic() + " was deleted");
            }
            throw e;
        }
    }

    private void apply(ConsumerRecord<byte[], byte[]> record) {
        unmeasuredBytes += record.serializedKeySize() + record.serializedValueSize();
        reader.read(record).ifPresent(entry -> {
            byte[] columns = keys.write(entry.key().values().toArray());
            byte[] key = table.window()
                    .map(window -> window.append(
                            columns, entry.key().start(), entry.key().end()))
                    .orElse(columns);
            byte[] stored = KeyVersion.key(key, record.partition());
            try {
                // A deletion is kept if it may have to hide an older row of another partition.
                if (entry.row().isPresent() || partitions.size() > 1) {
                    byte[] row = entry.row().map(rows::write).orElse(new byte[0]);
                    database.put(unlogged, stored, KeyVersion.value(record.timestamp(), record.offset(), row));
                } else {
                    database.delete(unlogged, stored);
                }
            } catch (RocksDBException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    /** Learns what retention has deleted, and fails the copy if it has grown too large. */
    void check() {
        following.lock();
        try {
            starts = consumer.beginningOffsets(partitions);
            requireRoom();
        } catch (SqlException tooLarge) {
            failure = tooLarge;
        } finally {
            following.unlock();
        }
    }

    /**
     * @param wanted the keys, or empty for all
     * @param each gets whole rows, until it returns false
     */
    void read(Optional<List<List<Object>>> wanted, Predicate<Object[]> each) {
        long[] start = partitions.stream()
                .mapToLong(partition -> starts.getOrDefault(partition, 0L))
                .toArray();
        List<byte[]> prefixes = wanted.map(all ->
                        all.stream().map(key -> keys.write(key.toArray())).toList())
                .orElse(List.of(new byte[0]));
        try (RocksIterator cursor = database.newIterator()) {
            for (byte[] prefix : prefixes) {
                cursor.seek(prefix);
                while (cursor.isValid() && startsWith(cursor.key(), prefix)) {
                    Object[] row = newest(versions(cursor, start));
                    if (row != null && !each.test(row)) {
                        return;
                    }
                }
                cursor.status();
            }
        } catch (RocksDBException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Moves past the versions of one key, and leaves out those that retention has deleted. */
    private static List<KeyVersion> versions(RocksIterator cursor, long[] starts) {
        List<KeyVersion> versions = new ArrayList<>(1);
        KeyVersion version;
        do {
            version = new KeyVersion(cursor.key(), cursor.value());
            if (version.offset() >= starts[version.partition()]) {
                versions.add(version);
            }
            cursor.next();
        } while (cursor.isValid() && version.isOfSameRow(cursor.key()));
        return versions;
    }

    /** As in a query, the later ROWTIME wins, and then the higher partition. It returns null if all are deleted. */
    private Object[] newest(List<KeyVersion> versions) {
        Object[] newest = null;
        for (KeyVersion version : versions) {
            if (versions.stream().noneMatch(other -> other.deletes(version))) {
                Object[] row = rows.read(version.row());
                newest = newest == null || (long) row[0] >= (long) newest[0] ? row : newest;
            }
        }
        return newest;
    }

    private static boolean startsWith(byte[] key, byte[] prefix) {
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    /** A topic that has more partitions or was created again gets a new copy, and nobody will read this one. */
    void retireIfChanged(TopicDescription topic) {
        if (topic.name().equals(table.topic())
                && (!Client.id(topic).equals(topicId) || topic.partitions().size() > partitions.size())) {
            retired = true;
        }
    }

    boolean isObsolete() {
        return retired || failure != null;
    }

    private void requireRoom() {
        limits.require(
                Limit.STATE_BYTES, StateFolder.bytes(folder), "The size in bytes of the copy of " + table.name());
    }

    void close() {
        consumer.close();
        database.close();
        options.close();
        unlogged.close();
        StateFolder.delete(folder);
    }
}
