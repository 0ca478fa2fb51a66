/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.summarizingInt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import io.sluice.testing.QuickJvm;
import io.sluice.testing.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A filter, a windowed aggregate and a join on three nodes, while SQL processes and whole nodes are killed in turn. Their
 * rows must be those that a batch computes from the same input.
 */
@Tag("soak")
@Tag("sql")
@Timeout(3600)
class SqlKillsIT {
    private static final int KILLS = Integer.getInteger("sluice.sql.kills", 30);
    private static final int NODES = 3;
    private static final int GROUPS = 7;
    private static final int BATCH = 20;
    private static final Duration RECOVERY = Duration.ofMinutes(3);

    @RegisterExtension
    final Clusters clusters = new Clusters();

    private final Random random = new Random(Seed.get());
    private final List<Future<RecordMetadata>> sent = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private final List<Reply> replies = new ArrayList<>();
    private final long start = System.currentTimeMillis() - Duration.ofHours(1).toMillis();
    private TestCluster cluster;

    private record Event(int n, int amount, long time) {}

    private record Reply(String id, Event event, long time) {}

    @Test
    void nothingIsLostOrCountedTwice() throws Exception {
        // Given
        cluster = clusters.start(NODES, builder -> builder.set("sluice.sql.java.options", QuickJvm.OPTIONS));
        on(1).run("""
                CREATE STREAM events (id STRING KEY, n INT, amount INT)
                  WITH (kafka_topic = 'events', partitions = 4, replicas = 3, value_format = 'JSON');
                CREATE STREAM replies (id STRING KEY, event INT)
                  WITH (kafka_topic = 'replies', partitions = 3, replicas = 3, value_format = 'JSON')""");
        on(2).run("CREATE STREAM large AS SELECT id, n, amount, n % " + GROUPS
                + " AS part FROM events WHERE amount >= 20");
        on(3).run("""
                CREATE TABLE sums AS SELECT part, COUNT(*) AS events, SUM(amount) AS total FROM large
                  WINDOW TUMBLING (SIZE 1 SECOND, GRACE PERIOD 1 DAY) GROUP BY part;
                CREATE STREAM answered AS SELECT e.n, e.amount, r.id AS reply FROM events e
                  JOIN replies r WITHIN 1 SECOND GRACE PERIOD 1 DAY ON e.n = r.event""");

        // When
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap(), "delivery.timeout.ms", 600_000),
                new StringSerializer(),
                new StringSerializer())) {
            writeUntilCounted(producer, on(1));
            for (int kill = 0; kill < KILLS; kill++) {
                int victim = 1 + random.nextInt(NODES);
                write(producer);
                if (kill % 2 == 0) {
                    on(victim).killProcess();
                } else {
                    cluster.node(victim).kill();
                }
                // The others must take over while a killed node stays away.
                writeUntilCounted(producer, on(victim % NODES + 1));
                cluster.makeWhole();
                cluster.awaitTrusted();
            }
        }

        // Then
        for (Future<RecordMetadata> one : sent) {
            one.get();
        }
        Map<String, List<String>> batch = Map.of(
                "SELECT n, amount FROM large", filtered(),
                "SELECT part, WINDOWSTART, events, total FROM sums", summed(),
                "SELECT n, amount, reply FROM answered", joined());
        assertThat(batch.values()).noneMatch(List::isEmpty);
        for (TestNode node : cluster.nodes()) {
            batch.forEach((lookup, rows) -> await().atMost(RECOVERY)
                    .untilAsserted(
                            () -> assertThat(on(node.id()).rows(lookup).stream().sorted())
                                    .as(lookup)
                                    .isEqualTo(rows.stream().sorted().toList())));
        }
    }

    private Stream<Event> large() {
        return events.stream().filter(event -> event.amount() >= 20);
    }

    private List<String> filtered() {
        return large().map(event -> row(event.n(), event.amount())).toList();
    }

    private List<String> summed() {
        return large()
                .collect(groupingBy(
                        event -> List.<Object>of(event.n() % GROUPS, event.time() / 1000 * 1000),
                        summarizingInt(Event::amount)))
                .entrySet()
                .stream()
                .map(group -> row(
                        group.getKey().get(0),
                        group.getKey().get(1),
                        group.getValue().getCount(),
                        group.getValue().getSum()))
                .toList();
    }

    private List<String> joined() {
        return replies.stream()
                .filter(reply -> Math.abs(reply.time() - reply.event().time()) <= 1000)
                .map(reply -> row(reply.event().n(), reply.event().amount(), "'" + reply.id() + "'"))
                .toList();
    }

    private static String row(Object... values) {
        return Stream.of(values).map(Object::toString).collect(joining(",", "[", "]"));
    }

    private SqlNode on(int node) {
        return new SqlNode(cluster.node(node));
    }

    private void write(KafkaProducer<String, String> producer) {
        for (int i = 0; i < BATCH; i++) {
            int n = events.size();
            Event event = new Event(n, random.nextInt(100), start + 10L * n + random.nextInt(2000));
            events.add(event);
            sent.add(producer.send(new ProducerRecord<>(
                    "events", null, event.time(), "e" + n, "{\"n\":" + n + ",\"amount\":" + event.amount() + "}")));
            // An event gets any number of replies, also after a kill, and half of them are outside the window.
            Event answered = events.get(Math.max(0, n - random.nextInt(10 * BATCH)));
            Reply reply = new Reply("r" + n, answered, answered.time() + random.nextInt(-2000, 2000));
            replies.add(reply);
            sent.add(producer.send(new ProducerRecord<>(
                    "replies", null, reply.time(), reply.id(), "{\"event\":" + answered.n() + "}")));
        }
    }

    /** It goes on writing, so that the next kill meets open transactions. */
    private void writeUntilCounted(KafkaProducer<String, String> producer, SqlNode asked) {
        write(producer);
        int written = (int) large().count();
        await().atMost(RECOVERY)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> {
                    write(producer);
                    assertThat(asked.run("SELECT events FROM sums")
                                    .get("rows")
                                    .valueStream()
                                    .mapToInt(row -> row.get(0).asInt())
                                    .sum())
                            .isGreaterThanOrEqualTo(written);
                });
    }
}
