/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.sql.Limits;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.SqlException;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Clients;
import io.sluice.sql.broker.Connection;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.Names;
import io.sluice.sql.broker.RequestException;
import io.sluice.sql.broker.RequestException.Reason;
import io.sluice.sql.catalog.Entries.Snapshot;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.PersistentQuery;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;

/**
 * Reads and changes the cluster's catalog. Thread-safe.
 *
 * <p>No process leads. All write with one transactional id, and taking it fences whoever had it before. A writer takes
 * it first and reads afterwards, so its transaction commits only if nothing has changed since it read.
 */
public final class CatalogTopic {
    private static final TopicPartition PARTITION = new TopicPartition(Names.CATALOG, 0);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int BACKOFF_MAX_MS = 500;

    private final Supplier<Producer<byte[], byte[]>> producers;
    private final Client engine;
    private final Limits limits;
    private final Consumer<byte[], byte[]> consumer;
    private final Entries entries = new Entries();
    private final ReentrantLock writing = new ReentrantLock(true);
    private Snapshot snapshot;
    private volatile Read read;
    private Producer<byte[], byte[]> producer;

    private record Read(long position, Snapshot snapshot) {}

    /** Another process has taken the transactional id, and this one has written nothing. */
    private static final class FencedException extends RuntimeException {}

    public CatalogTopic(Clients clients, Limits limits) {
        this(
                clients.engine(),
                Connection.reader(clients.connection().ofEngine()),
                () -> newProducer(clients.connection()),
                limits);
    }

    CatalogTopic(
            Client engine,
            Consumer<byte[], byte[]> consumer,
            Supplier<Producer<byte[], byte[]>> producers,
            Limits limits) {
        this.limits = limits;
        this.producers = producers;
        this.engine = engine;
        this.consumer = consumer;
        consumer.assign(List.of(PARTITION));
    }

    /** Has every change that any process has confirmed before this call. */
    public Snapshot latest() {
        return readTo(0);
    }

    /** What this process has read last. */
    public Snapshot known() {
        return upTo(0);
    }

    /** Has every change before this offset. If it has them already, it waits for no other reader. */
    public Snapshot upTo(long end) {
        Read last = read;
        return last != null && last.position() >= end ? last.snapshot() : latest();
    }

    private synchronized Snapshot readTo(long offset) {
        Deadline deadline = Deadline.after(TIMEOUT);
        long end = Math.max(offset, consumer.endOffsets(List.of(PARTITION)).get(PARTITION));
        while (consumer.position(PARTITION) < end) {
            if (deadline.hasPassed()) {
                throw new RequestException(
                        Reason.UNAVAILABLE, "The topic " + Names.CATALOG + " can't be read. Try again");
            }
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                entries.apply(new String(record.key(), UTF_8), record.value());
                snapshot = null;
            }
        }
        if (snapshot == null) {
            snapshot = entries.snapshot();
        }
        read = new Read(consumer.position(PARTITION), snapshot);
        return snapshot;
    }

    /**
     * Runs work that calls {@link #store}. If another process comes between, it runs again with the newer catalog, so
     * its other effects must bear repeating.
     */
    public <T> T change(Function<Snapshot, T> work) {
        Deadline deadline = Deadline.after(TIMEOUT);
        if (deadline.lock(writing)) {
            try {
                do {
                    try {
                        takeId();
                        return work.apply(latest());
                    } catch (FencedException e) {
                        Utils.sleep(ThreadLocalRandom.current().nextLong(BACKOFF_MAX_MS));
                    }
                } while (!deadline.hasPassed());
            } finally {
                writing.unlock();
            }
        }
        throw new RequestException(Reason.UNAVAILABLE, "Other statements keep the catalog busy. Try again");
    }

    /** Inside {@link #change}: no later query gets this number, even if this one is never stored. */
    public void reserve(long number) {
        if (!commit(Map.of(Entries.NEXT, number + 1))) {
            throw new FencedException();
        }
    }

    /** Inside {@link #change}: writes what differs, and returns when all processes can read it. */
    public void store(Catalog before, Catalog after) {
        Map<String, Object> changed = Entries.difference(before, after);
        requireRoom(values(changed));
        if (changed.isEmpty() || commit(changed)) {
            return;
        }
        // The answer to a commit may have been lost. Taking the id decides the transaction.
        takeId();
        if (!Collections.disjoint(
                changed.keySet(), Entries.difference(latest().catalog(), after).keySet())) {
            throw new FencedException();
        }
    }

    /**
     * Writes a note without a transaction, so that it fences no statement.
     *
     * @param entry null removes it
     */
    public void note(String key, Object entry) {
        byte[] value = entry == null ? null : EntryFormat.write(entry);
        engine.write(
                engine.existing(Names.CATALOG),
                List.of(new ProducerRecord<>(Names.CATALOG, key.getBytes(UTF_8), value)));
    }

    /** Inside {@link #change}: stores a query that has stopped itself, even if the catalog is full. */
    public void storeStopped(PersistentQuery query, QueryTopics topics) {
        if (!commit(Map.of(Entries.QUERY + query.id(), query, Entries.TOPICS + query.job(), topics))) {
            throw new FencedException();
        }
    }

    /** Inside {@link #change}. */
    public void remove(String key) {
        if (!commit(Collections.singletonMap(key, null))) {
            throw new FencedException();
        }
    }

    private static Map<String, byte[]> values(Map<String, Object> changed) {
        Map<String, byte[]> values = new LinkedHashMap<>();
        changed.forEach((key, entry) -> values.put(key, entry == null ? null : EntryFormat.write(entry)));
        return values;
    }

    private boolean commit(Map<String, Object> changed) {
        List<ProducerRecord<byte[], byte[]>> records = values(changed).entrySet().stream()
                .map(entry -> new ProducerRecord<>(Names.CATALOG, entry.getKey().getBytes(UTF_8), entry.getValue()))
                .toList();
        long last;
        try {
            producer.beginTransaction();
            List<Future<RecordMetadata>> sent =
                    records.stream().map(producer::send).toList();
            last = sent.stream()
                    .mapToLong(one -> Client.await(one).offset())
                    .max()
                    .orElseThrow();
            producer.commitTransaction();
        } catch (KafkaException | IllegalStateException failure) {
            dropId();
            // After one record was refused, sending the next one throws that failure as its cause.
            if (failure instanceof RecordTooLargeException || failure.getCause() instanceof RecordTooLargeException) {
                throw new SqlException("The definition is too large for the catalog. Use fewer columns or joins");
            }
            return false;
        }
        // The marker of the transaction is written after the commit has been answered.
        readTo(last + 1);
        return true;
    }

    /** Every process holds the whole catalog, and one that runs out of memory could not drop anything. */
    private synchronized void requireRoom(Map<String, byte[]> values) {
        long limit = Math.max(entries.bytesWith(Map.of()), limits.get(Limit.CATALOG_BYTES));
        if (entries.bytesWith(values) > limit) {
            throw new RequestException(
                    Reason.LIMIT,
                    "The catalog has too many bytes: " + limits.describe(Limit.CATALOG_BYTES)
                            + ". Drop what is not needed");
        }
    }

    private void takeId() {
        if (producer == null) {
            producer = producers.get();
            try {
                producer.initTransactions();
            } catch (KafkaException failure) {
                dropId();
                throw failure;
            }
        }
    }

    private static Producer<byte[], byte[]> newProducer(Connection connection) {
        Map<String, Object> settings = connection.ofEngine();
        settings.putAll(Map.of(
                "transactional.id",
                Names.ENGINE,
                "linger.ms",
                0,
                "max.block.ms",
                TIMEOUT.toMillis(),
                "delivery.timeout.ms",
                (int) TIMEOUT.toMillis(),
                "max.request.size",
                32 << 20,
                "compression.type",
                "gzip"));
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private void dropId() {
        producer.close(Duration.ZERO);
        producer = null;
    }
}
