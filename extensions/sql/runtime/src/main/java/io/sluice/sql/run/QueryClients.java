/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.RequestException;
import io.sluice.sql.input.MergedInput;
import io.sluice.sql.input.TaskConsumer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.streams.KafkaClientSupplier;

/**
 * Kafka Streams' usual clients, except that a producer is fenced once it has aborted a transaction, and that they drive and
 * commit the query's input.
 *
 * <p>All tasks of a thread share a transaction. Streams aborts it whenever it closes one task uncleanly, as it may in a
 * rebalance. The other tasks do not notice, and would commit offsets whose output is gone. With a fenced producer,
 * Streams starts all tasks again from their last commit.
 */
public final class QueryClients implements KafkaClientSupplier {
    /** One or two are part of a rebalance. */
    private static final int FAILED_TRANSACTIONS_MAX = 2;

    /** After so long without a poll, the query would lose its task anyway. */
    private static final int TIMEOUT_MS_MAX = 300_000;

    private final Optional<MergedInput> input;
    private final AtomicInteger begunSinceCommit = new AtomicInteger();
    private volatile String lastFailure = "See logs/sql.log";
    private volatile int timeoutMs;
    private volatile Deadline transactionEnd;

    /** For a topology that reads its topics itself. */
    public QueryClients() {
        this(Optional.empty());
    }

    QueryClients(Optional<MergedInput> input) {
        this.input = input;
    }

    /** Present while one transaction after another fails. */
    Optional<String> aborts() {
        return begunSinceCommit.get() > FAILED_TRANSACTIONS_MAX + 1
                ? Optional.of(
                        "Its transactions keep aborting, so it repeats its work. If they time out, it gives them more time, up to five minutes. "
                                + lastFailure)
                : Optional.empty();
    }

    private final class FencedByAbort extends KafkaProducer<byte[], byte[]> {
        private volatile boolean aborted;

        FencedByAbort(Map<String, Object> settings) {
            super(settings, new ByteArraySerializer(), new ByteArraySerializer());
        }

        @Override
        public void abortTransaction() {
            aborted = true;
            super.abortTransaction();
        }

        @Override
        public void beginTransaction() {
            if (aborted) {
                throw new ProducerFencedException("A transaction was aborted, so all tasks must start again");
            }
            super.beginTransaction();
            transactionEnd = Deadline.after(Duration.ofMillis(timeoutMs));
            begunSinceCommit.incrementAndGet();
        }

        @Override
        public void sendOffsetsToTransaction(
                Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group) {
            noteFailure(() -> super.sendOffsetsToTransaction(
                    input.map(merged -> merged.withSources(offsets)).orElse(offsets), group));
        }

        @Override
        public void commitTransaction() {
            noteFailure(super::commitTransaction);
            begunSinceCommit.set(0);
        }

        private void noteFailure(Runnable call) {
            try {
                call.run();
            } catch (KafkaException failure) {
                lastFailure = RequestException.of(failure).getMessage();
                throw failure;
            }
        }
    }

    /**
     * All results of one row share a transaction, and a row can have millions of matches. So the timeout grows if the work
     * fails again for lack of time. It begins short, because readers wait for it after a crash.
     */
    @Override
    public Producer<byte[], byte[]> getProducer(Map<String, Object> settings) {
        if (begunSinceCommit.get() > 1 && transactionEnd.hasPassed()) {
            timeoutMs = (int) Math.min(TIMEOUT_MS_MAX, 4L * timeoutMs);
        }
        Map<String, Object> adjusted = new HashMap<>(settings);
        if (settings.get(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG) instanceof Integer configured) {
            timeoutMs = Math.max(timeoutMs, configured);
            adjusted.put(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, timeoutMs);
        }
        return new FencedByAbort(adjusted);
    }

    @Override
    public Admin getAdmin(Map<String, Object> settings) {
        return Admin.create(settings);
    }

    @Override
    public Consumer<byte[], byte[]> getConsumer(Map<String, Object> settings) {
        return input.isPresent() ? new TaskConsumer(settings, input.get()) : getRestoreConsumer(settings);
    }

    @Override
    public Consumer<byte[], byte[]> getRestoreConsumer(Map<String, Object> settings) {
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    @Override
    public Consumer<byte[], byte[]> getGlobalConsumer(Map<String, Object> settings) {
        return getRestoreConsumer(settings);
    }
}
