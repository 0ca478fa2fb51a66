/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.redelivery;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * The dead-letter topic as a queue: letters leave at its start, and those that stay refused return to its end. Only the
 * last letter of a record counts, so a kill between these two steps loses nothing and doubles nothing.
 */
final class DeadLetters implements AutoCloseable {
    /** Some letters, and the offset at which the others begin. */
    static final class Round {
        final Map<Letter.Id, Letter> letters = new LinkedHashMap<>();
        long end;
        private long bytes;
    }

    private final TopicPartition partition;
    private final String connector;
    private final TopicReader reader;
    private final UnaryOperator<String> redaction;
    private final Admin admin;
    private final KafkaProducer<byte[], byte[]> producer;

    DeadLetters(
            Map<String, String> settings,
            TopicReader reader,
            Function<String, Map<String, Object>> clients,
            UnaryOperator<String> redaction) {
        this.partition = new TopicPartition(
                settings.get("errors.deadletterqueue.topic.name").strip(), 0);
        this.connector = settings.get("name");
        this.reader = reader;
        this.redaction = redaction;
        Map<String, Object> durable = new HashMap<>(clients.apply("producer"));
        durable.put("acks", "all");
        this.producer = new KafkaProducer<>(durable, new ByteArraySerializer(), new ByteArraySerializer());
        this.admin = Admin.create(clients.apply("admin"));
    }

    /** Checks the topic and the right to delete. Returns the name under which a target may store its progress. */
    TopicPartition open() {
        var topic = await(admin.describeTopics(List.of(partition.topic())).allTopicNames())
                .get(partition.topic());
        if (topic.partitions().size() > 1) {
            throw new ConnectException("A redelivery needs a dead-letter topic with one partition, and " + topic.name()
                    + " has " + topic.partitions().size());
        }
        deleteBefore(0);
        return new TopicPartition("dead-letters." + topic.topicId(), 0);
    }

    long end() {
        return reader.end(partition);
    }

    /** Reads on to the end of the topic, to leave out the letters that it has once more. */
    Round read(long from, long to, long bytesMax) {
        Round round = new Round();
        round.end = to;
        reader.read(partition, from, Long.MAX_VALUE, stored -> {
            Letter letter = Letter.read(stored, connector);
            round.letters.remove(letter.id());
            if (stored.offset() < round.end) {
                round.letters.put(letter.id(), letter);
                round.bytes += letter.heapBytes();
                round.end = round.bytes < bytesMax ? to : stored.offset() + 1;
            }
        });
        return round;
    }

    CompletableFuture<Void> append(Letter letter, String reason) {
        CompletableFuture<Void> stored = new CompletableFuture<>();
        var unused =
                producer.send(letter.write(partition.topic(), connector, redaction.apply(reason)), (where, failure) -> {
                    if (failure == null) {
                        stored.complete(null);
                    } else {
                        stored.completeExceptionally(failure);
                    }
                });
        return stored;
    }

    void deleteBefore(long offset) {
        await(admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset)))
                .all());
    }

    @Override
    public void close() {
        try (admin) {
            producer.close(Duration.ZERO);
        }
    }

    private static <T> T await(KafkaFuture<T> result) {
        return result.toCompletionStage().toCompletableFuture().join();
    }
}
