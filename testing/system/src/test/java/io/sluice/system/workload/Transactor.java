/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import io.sluice.system.checker.Event;
import io.sluice.system.checker.Event.Outcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Runs and records the transactions of one client. It commits most of them and aborts some. A few are left to their timeout, or to a second producer
 * that takes over the id. After a failure it does what an application would do: it aborts, and if that fails, it starts a new producer.
 */
final class Transactor implements AutoCloseable {
    private static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

    /** How long a request that has timed out may still be on its way. */
    private static final Duration DELAY_MAX = Duration.ofSeconds(30);

    private static final Duration OPEN_MAX = Duration.ofMillis(200);
    private static final int ABANDONS_ONE_IN = 150;
    private static final int FENCED_ONE_IN = 50;
    private static final int ABORTS_ONE_IN = 5;

    private final String name;
    private final String bootstrap;
    private final Protocol protocol;
    private final Recorder recorder;
    private final Random random;
    private KafkaProducer<byte[], byte[]> producer;
    private volatile String id;
    private long records;

    /** Until then, a delayed InitProducerId of this client may fence its own producer. */
    private long lateInitUntil;

    // What is known about the current transaction.
    private Outcome outcome;
    private long endedAt;

    Transactor(String name, String bootstrap, Protocol protocol, Recorder recorder, long seed) {
        this.name = name;
        this.id = name;
        this.bootstrap = bootstrap;
        this.protocol = protocol;
        this.recorder = recorder;
        this.random = new Random(seed);
    }

    /** The current transactional id. */
    String id() {
        return id;
    }

    /**
     * Runs a transaction that writes one record to each element of {@code partitions}.
     *
     * @param sendOffsets adds the offsets of {@code inputs} to the transaction
     */
    Outcome run(List<TopicPartition> partitions, List<Event.Input> inputs, Consumer<KafkaProducer<?, ?>> sendOffsets) {
        if (producer == null) {
            producer = newProducer();
        }
        Map<String, String> writes = new HashMap<>();
        String self = id;
        long began = recorder.now();
        endedAt = began;
        outcome = Outcome.ABORTED;
        try {
            producer.beginTransaction();
            partitions.forEach(partition -> send(partition, writes));
            if (!inputs.isEmpty()) {
                // If the producer is fenced while its offsets are queued, their call blocks for
                // max.block.ms.
                producer.flush();
            }
            sendOffsets.accept(producer);
            LockSupport.parkNanos(random.nextBoolean() ? 0 : random.nextLong(OPEN_MAX.toNanos()));
            end();
        } catch (KafkaException | IllegalStateException e) {
            recover(e, began);
        } finally {
            recorder.add(new Event.Transaction(endedAt, self, outcome, writes, inputs));
        }
        if (protocol == Protocol.OLD && hasPassed(REQUEST_TIMEOUT, began)) {
            // In the old protocol, only a new epoch keeps a delayed request out of the next transaction (KAFKA-17754).
            close();
        }
        return outcome;
    }

    private void send(TopicPartition partition, Map<String, String> writes) {
        String value = name + "-" + records++;
        writes.put(value, partition.toString());
        recorder.add(new Event.Sent(recorder.now(), name, partition.toString(), value));
        var unused = producer.send(RecordingProducer.record(partition, value), (metadata, error) -> {
            if (error == null) {
                recorder.add(
                        new Event.Acknowledged(recorder.now(), name, partition.toString(), value, metadata.offset()));
            }
        });
    }

    private void end() {
        endedAt = recorder.now();
        if (random.nextInt(ABANDONS_ONE_IN) == 0) {
            producer.flush();
            close();
            id = name + "." + records;
        } else if (random.nextInt(FENCED_ONE_IN) == 0) {
            commitAsZombie();
        } else if (random.nextInt(ABORTS_ONE_IN) == 0) {
            producer.abortTransaction();
        } else {
            producer.flush(); // or the client may send EndTxn before its first Produce (docs/guides/transactions.md)
            outcome = Outcome.UNKNOWN;
            producer.commitTransaction();
            outcome = Outcome.COMMITTED;
        }
    }

    private void commitAsZombie() {
        KafkaProducer<byte[], byte[]> zombie = producer;
        producer = newProducer();
        try {
            zombie.commitTransaction();
            recorder.error(id, new AssertionError("a fenced producer has committed"));
        } catch (KafkaException | IllegalStateException expected) {
            recorder.add(new Event.Trouble(recorder.now(), id + " was fenced: " + expected));
        } finally {
            zombie.close(Duration.ZERO);
        }
    }

    /** A fault may cost a transaction. It may cost the producer only if something has timed out. */
    private void recover(RuntimeException failure, long began) {
        if (failure instanceof InterruptException) {
            throw failure;
        }
        recorder.add(new Event.Trouble(recorder.now(), id + " failed: " + failure + ", cause: " + failure.getCause()));
        try {
            producer.abortTransaction();
            outcome = Outcome.ABORTED;
        } catch (KafkaException | IllegalStateException fatal) {
            if (!hasPassed(TRANSACTION_TIMEOUT, began) && began > lateInitUntil) {
                recorder.error(
                        id,
                        new AssertionError(
                                "can't abort after %s: %s, cause: %s".formatted(failure, fatal, fatal.getCause())));
            }
            close();
        }
    }

    private KafkaProducer<byte[], byte[]> newProducer() {
        var created = new KafkaProducer<>(
                Map.<String, Object>ofEntries(
                        Map.entry("bootstrap.servers", bootstrap),
                        Map.entry("client.id", name + "." + records),
                        Map.entry("transactional.id", id),
                        Map.entry("transaction.timeout.ms", (int) TRANSACTION_TIMEOUT.toMillis()),
                        Map.entry("request.timeout.ms", (int) REQUEST_TIMEOUT.toMillis()),
                        Map.entry("max.block.ms", 180_000),
                        Map.entry("linger.ms", 0)),
                new ByteArraySerializer(),
                new ByteArraySerializer());
        long began = recorder.now();
        try {
            protocol.initTransactions(created);
        } catch (RuntimeException e) {
            recorder.error(id, e);
            created.close(Duration.ZERO);
            throw e;
        }
        if (hasPassed(REQUEST_TIMEOUT, began)) {
            lateInitUntil = recorder.now() + DELAY_MAX.toNanos();
        }
        return created;
    }

    private boolean hasPassed(Duration time, long since) {
        return recorder.now() - since >= time.toNanos();
    }

    /** Drops the producer as a crash would, without ending its transaction. The next transaction gets a new one. */
    @Override
    public void close() {
        if (producer != null) {
            producer.close(Duration.ZERO);
            producer = null;
        }
    }
}
