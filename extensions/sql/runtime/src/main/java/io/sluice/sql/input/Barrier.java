/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.input;

import io.sluice.sql.SqlException;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Clients;
import io.sluice.sql.broker.Connection;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.Names;
import io.sluice.sql.definition.Lineage;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.merge.End;
import io.sluice.sql.merge.Order;
import io.sluice.sql.plan.Timing;
import io.sluice.sql.source.Source;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds out when the queries that write a topic have caught up. It notes the ends of the first query's sources, waits until
 * that has committed them, and goes on with the next. The writers need to do nothing for this, wherever they run.
 */
final class Barrier {
    /** A query commits within this time if it has records, so most passes need no look at them. */
    private static final Duration READ_INTERVAL = Duration.ofSeconds(3);

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(20);

    private final Source source;
    private final Clients clients;
    private final Deque<Stage> stages = new ArrayDeque<>();
    private Map<TopicPartition, Long> ends;
    private Deadline nextRead;
    private long startedAt;
    private long watermark;
    private End.Writers passed = End.Writers.UNKNOWN;

    /** @param isInternal whether it waits for the query's repartition topics, and not for its sources */
    private record Stage(PersistentQuery query, boolean isInternal) {}

    Barrier(Source source, Clients clients) {
        this.source = source;
        this.clients = clients;
    }

    /** Goes as far as it can without waiting, and returns what the last complete pass has shown. */
    End.Writers advance(Lineage lineage, long now, long streamTime) {
        List<PersistentQuery> ancestors = lineage.ancestors(source.topic());
        if (ancestors.isEmpty()) {
            return End.Writers.NONE;
        } else if (stages.isEmpty() || !ancestors.contains(stages.getFirst().query())) {
            start(ancestors, now, streamTime);
        }
        while (!stages.isEmpty() && hasPassed(stages.getFirst())) {
            stages.removeFirst();
            ends = null;
        }
        Order order = lineage.isOrdered(source) ? Order.DERIVED : Order.UNORDERED;
        passed = stages.isEmpty()
                ? new End.Writers(order, startedAt, watermark)
                : new End.Writers(order, passed.caughtUpAt(), passed.watermark());
        return passed;
    }

    private void start(List<PersistentQuery> ancestors, long now, long streamTime) {
        stages.clear();
        for (PersistentQuery query : ancestors) {
            stages.add(new Stage(query, false));
            stages.addAll(Collections.nCopies(Timing.hops(query.plan()), new Stage(query, true)));
        }
        ends = null;
        startedAt = now;
        watermark = streamTime;
    }

    private boolean hasPassed(Stage stage) {
        try {
            return clients.as(stage.query().origin().login(), stage.query().job(), client -> hasPassed(stage, client));
        } catch (KafkaException | SqlException stopped) {
            // The writer reports its lost right or topic itself, and its readers wait.
            return false;
        }
    }

    private boolean hasPassed(Stage stage, Client client) {
        PersistentQuery query = stage.query();
        String group = Names.application(query.job());
        if (ends == null) {
            Stream<String> topics = stage.isInternal()
                    ? client.topics().stream()
                            .filter(name -> name.startsWith(group + "-") && !name.endsWith("-changelog"))
                    : query.plan().sources().stream().map(Source::topic);
            ends = client.offsets(
                    topics.flatMap(name -> Client.partitions(client.existing(name)).stream())
                            .toList(),
                    OffsetSpec.latest(),
                    IsolationLevel.READ_UNCOMMITTED);
            nextRead = Deadline.after(READ_INTERVAL);
        }
        Map<TopicPartition, OffsetAndMetadata> committed =
                Client.await(client.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
        ToLongFunction<TopicPartition> offsets = partition -> Optional.ofNullable(committed.get(partition))
                .map(OffsetAndMetadata::offset)
                .orElse(0L);
        ends.entrySet().removeIf(end -> end.getValue() <= offsets.applyAsLong(end.getKey()));
        Optional<Checkpoint> checkpoint = Checkpoint.of(query, committed);
        if (!ends.isEmpty() && (stage.isInternal() || checkpoint.isEmpty()) && nextRead.hasPassed()) {
            removeEndsWithoutRecords(query, offsets);
            nextRead = Deadline.after(READ_INTERVAL);
        }
        long delay = Timing.delay(query.plan().root());
        if (ends.isEmpty() && delay > 0 && !stage.isInternal()) {
            long emitted = checkpoint.map(Checkpoint::emitted).orElse(watermark);
            watermark = Math.min(watermark, emitted - delay);
        }
        return ends.isEmpty();
    }

    /** Streams commits a partition only after it has processed a record of it, so markers and aborted records may remain for ever. */
    private void removeEndsWithoutRecords(PersistentQuery query, ToLongFunction<TopicPartition> committed) {
        try (KafkaConsumer<byte[], byte[]> reader =
                Connection.reader(clients.connection().ofJob(query.origin().login(), query.job()))) {
            reader.assign(ends.keySet());
            ends.keySet().forEach(partition -> reader.seek(partition, committed.applyAsLong(partition)));
            Deadline deadline = Deadline.after(READ_TIMEOUT);
            while (!ends.isEmpty()
                    && !deadline.hasPassed()
                    && reader.poll(POLL_TIMEOUT).isEmpty()) {
                ends.entrySet().removeIf(end -> end.getValue() <= reader.position(end.getKey()));
            }
        }
    }
}
