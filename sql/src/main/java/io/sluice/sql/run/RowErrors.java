/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.sluice.schemas.Json;
import io.sluice.sql.broker.Clients;
import io.sluice.sql.broker.Connection;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.Names;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.evaluation.CountedProblems;
import io.sluice.sql.evaluation.Counts;
import io.sluice.sql.evaluation.Drop;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TimeoutException;

/** Counts what has cost a query a value or a row, and keeps some of it for its error topic. Thread-safe. */
public final class RowErrors implements CountedProblems {
    /** {@link #write} is called once a second. */
    private static final int PENDING_MAX = 100;

    private static final Map<String, String> TOPIC_SETTINGS = Map.of(
            TopicConfig.RETENTION_MS_CONFIG, Long.toString(Duration.ofDays(7).toMillis()),
            TopicConfig.RETENTION_BYTES_CONFIG, Integer.toString(64 << 20),
            TopicConfig.SEGMENT_BYTES_CONFIG, Integer.toString(16 << 20));
    private static final int NEWEST = 100;
    private static final int TEXT_MAX = 2_000;

    private final Counters total;
    private final Counters own = new Counters();
    private final BlockingQueue<ObjectNode> pending = new ArrayBlockingQueue<>(PENDING_MAX);
    private boolean hasTopic;

    /** @param total of the process */
    public RowErrors(Counters total) {
        this.total = total;
    }

    @Override
    public void error(String place, String reason) {
        total.error(place, reason);
        own.error(place, reason);
        add("error", place, reason);
    }

    @Override
    public void warning(String place, String reason) {
        total.warning(place, reason);
        own.warning(place, reason);
        add("warning", place, reason);
    }

    @Override
    public void dropped(Drop cause, long rows, String place, String reason) {
        total.dropped(cause, rows, place, reason);
        own.dropped(cause, rows, place, reason);
        add(cause.label(), place, reason);
    }

    private void add(String kind, String place, String reason) {
        if (pending.remainingCapacity() > 0) {
            boolean unused = pending.offer(Json.MAPPER
                    .createObjectNode()
                    .put("time", Instant.now().toString())
                    .put("kind", kind)
                    .put("place", place)
                    .put("reason", reason.length() > TEXT_MAX ? reason.substring(0, TEXT_MAX) + "..." : reason));
        }
    }

    @Override
    public void overflow() {
        own.overflow();
    }

    @Override
    public Counts counts() {
        return own.counts();
    }

    @Override
    public void reset(Counts committed) {
        own.reset(committed);
    }

    /** For a query without an error topic: a sentence about all errors so far. */
    public Optional<String> summary() {
        return Optional.ofNullable(pending.peek())
                .map(first -> counts().errors() + (counts().errors() == 1 ? " error has" : " errors have")
                        + " cost a value or a row. The first, in "
                        + first.get("place").asText() + ": "
                        + first.get("reason").asText());
    }

    /** One thread calls it. */
    void write(PersistentQuery query, Clients clients) {
        List<ObjectNode> batch = new ArrayList<>();
        if (pending.drainTo(batch) == 0) {
            return;
        }
        String topic = Names.errors(query.job());
        hasTopic = clients.as(query.origin().login(), query.job(), client -> {
            if (!hasTopic) {
                client.create(new NewTopic(topic, Optional.of(1), Optional.empty()).configs(TOPIC_SETTINGS));
            }
            client.write(client.existing(topic), batch.stream()
                    .map(error -> new ProducerRecord<byte[], byte[]>(
                            topic, error.toString().getBytes(UTF_8)))
                    .toList());
            return true;
        });
    }

    /** From all nodes, the newest first. It reads with the query's login, so the caller must have checked who asks. */
    public static List<RawValue> newest(PersistentQuery query, Clients clients) {
        TopicPartition partition = new TopicPartition(Names.errors(query.job()), 0);
        if (clients.engine().topic(partition.topic()).isEmpty()) {
            return List.of();
        }
        Deque<RawValue> found = new ArrayDeque<>();
        try (KafkaConsumer<byte[], byte[]> reader =
                Connection.reader(clients.connection().ofJob(query.origin().login(), query.job()))) {
            long end = reader.endOffsets(List.of(partition)).get(partition);
            reader.assign(List.of(partition));
            reader.seek(partition, Math.max(0, end - NEWEST));
            Deadline deadline = Deadline.after(Duration.ofSeconds(30));
            while (reader.position(partition, deadline.left()) < end) {
                if (deadline.hasPassed()) {
                    throw new TimeoutException("The topic " + partition.topic() + " can't be read. Try again");
                }
                reader.poll(Duration.ofMillis(100))
                        .forEach(record -> found.addFirst(new RawValue(new String(record.value(), UTF_8))));
            }
        }
        return found.stream().limit(NEWEST).toList();
    }
}
