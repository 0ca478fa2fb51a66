/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.errors;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.sluice.engine.child.OffsetRanges;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Clients;
import io.sluice.sql.broker.Connection;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.Names;
import io.sluice.sql.definition.PersistentQuery;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TimeoutException;

/** The topics that hold errors. Each belongs to a job, and is created when it is needed, also after it was deleted. */
public final class ErrorTopics {
    private static final Map<String, String> TOPIC_SETTINGS = Map.of(
            TopicConfig.CLEANUP_POLICY_CONFIG,
            TopicConfig.CLEANUP_POLICY_DELETE,
            TopicConfig.RETENTION_MS_CONFIG,
            Long.toString(Duration.ofDays(7).toMillis()),
            TopicConfig.RETENTION_BYTES_CONFIG,
            Integer.toString(64 << 20),
            TopicConfig.SEGMENT_BYTES_CONFIG,
            Integer.toString(16 << 20));
    private static final int NEWEST = 100;

    private ErrorTopics() {}

    static TopicDescription open(String job, Client client) {
        String topic = Names.errors(job);
        return client.topic(topic).orElseGet(() -> {
            client.create(new NewTopic(topic, Optional.of(1), Optional.empty()).configs(TOPIC_SETTINGS));
            return client.existing(topic);
        });
    }

    static void write(String login, String job, List<ObjectNode> errors, Clients clients) {
        List<ProducerRecord<byte[], byte[]>> records = errors.stream()
                .map(error -> new ProducerRecord<byte[], byte[]>(
                        Names.errors(job), error.toString().getBytes(UTF_8)))
                .toList();
        clients.as(login, job, client -> {
            client.write(open(job, client), records);
            return null;
        });
    }

    /** From all nodes, the newest first. It reads with the query's login, so the caller must have checked who asks. */
    public static List<RawValue> newest(PersistentQuery query, Clients clients) {
        TopicPartition partition = new TopicPartition(Names.errors(query.job()), 0);
        if (clients.engine().topic(partition.topic()).isEmpty()) {
            return List.of();
        }
        try (KafkaConsumer<byte[], byte[]> reader =
                Connection.reader(clients.connection().ofJob(query.origin().login(), query.job()))) {
            return newest(reader, partition);
        }
    }

    static List<RawValue> newest(Consumer<byte[], byte[]> reader, TopicPartition partition) {
        NavigableMap<Long, RawValue> found = new TreeMap<>();
        reader.assign(List.of(partition));
        Deadline deadline = Deadline.after(Duration.ofSeconds(30));
        // Errors from before a restore are one jump lower.
        for (long end = reader.endOffsets(List.of(partition)).get(partition);
                end > 0 && found.size() < NEWEST;
                end -= OffsetRanges.JUMP) {
            reader.seek(partition, Math.max(0, end - NEWEST));
            while (reader.position(partition, deadline.left()) < end) {
                if (deadline.hasPassed()) {
                    throw new TimeoutException("The topic " + partition.topic() + " can't be read. Try again");
                }
                reader.poll(Duration.ofMillis(100))
                        .forEach(record -> found.put(record.offset(), new RawValue(new String(record.value(), UTF_8))));
            }
        }
        return found.descendingMap().values().stream().limit(NEWEST).toList();
    }
}
