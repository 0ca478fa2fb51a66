/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Queries on three nodes, while SQL processes and whole nodes are killed in turn. */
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
    private TestCluster cluster;

    @Test
    void nothingIsLostOrCountedTwice() throws Exception {
        // Given
        cluster = clusters.start(NODES, builder -> builder.set("sluice.sql.java.options", QuickJvm.OPTIONS));
        on(1).run("CREATE STREAM events (id STRING KEY, n INT) WITH (kafka_topic = 'events', partitions = 4,"
                + " replicas = 3, value_format = 'JSON')");
        on(2).run("CREATE STREAM copied AS SELECT id, n, n % " + GROUPS + " AS part FROM events");
        on(3).run("CREATE TABLE sums AS SELECT part, COUNT(*) AS events, SUM(n) AS total FROM copied GROUP BY part");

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
        List<String> sums = IntStream.range(0, GROUPS)
                .mapToObj(part -> {
                    var own = IntStream.range(0, sent.size())
                            .filter(n -> n % GROUPS == part)
                            .summaryStatistics();
                    return "[" + part + "," + own.getCount() + "," + own.getSum() + "]";
                })
                .toList();
        for (TestNode node : cluster.nodes()) {
            await().atMost(RECOVERY)
                    .untilAsserted(() -> assertThat(on(node.id()).rows("SELECT * FROM sums"))
                            .containsExactlyInAnyOrderElementsOf(sums));
        }
        assertThat(on(1).rows("SELECT n FROM copied")).doesNotHaveDuplicates().hasSize(sent.size());
    }

    @Test
    void definitionsThatRaceOnAllNodesTakeEffectOneAfterTheOther() throws Exception {
        // Given
        cluster = clusters.start(NODES, builder -> builder.set("sluice.sql.java.options", QuickJvm.OPTIONS));
        for (TestNode node : cluster.nodes()) {
            on(node.id()).run("SHOW TYPES");
        }
        int names = 15;
        ExecutorService threads = Executors.newFixedThreadPool(NODES);

        // When
        List<Future<List<String>>> created = new ArrayList<>();
        for (TestNode node : cluster.nodes()) {
            created.add(threads.submit(() -> create(names, node.id())));
        }
        threads.shutdown();

        // Then
        List<String> winners = new ArrayList<>();
        for (Future<List<String>> own : created) {
            winners.addAll(own.get());
        }
        assertThat(winners).hasSize(names);
        for (TestNode node : cluster.nodes()) {
            assertThat(on(node.id()).rows("SHOW TYPES")).containsExactlyInAnyOrderElementsOf(winners);
        }
    }

    /** The types that this node has created, as rows of {@code SHOW TYPES}. */
    private List<String> create(int names, int node) throws Exception {
        List<String> created = new ArrayList<>();
        for (int name = 0; name < names; name++) {
            String type = "DECIMAL(9, " + node + ")";
            String outcome = on(node).refusal("CREATE TYPE t" + name + " AS " + type);
            assertThat(outcome).isIn("accepted", "The type T" + name + " exists already");
            if (outcome.equals("accepted")) {
                created.add("['T" + name + "','" + type + "']");
            }
        }
        return created;
    }

    private SqlNode on(int node) {
        return new SqlNode(cluster.node(node));
    }

    private void write(KafkaProducer<String, String> producer) {
        for (int i = 0; i < BATCH; i++) {
            sent.add(producer.send(new ProducerRecord<>("events", "e" + sent.size(), "{\"n\":" + sent.size() + "}")));
        }
    }

    /** It goes on writing, so that the next kill meets open transactions. */
    private void writeUntilCounted(KafkaProducer<String, String> producer, SqlNode asked) {
        write(producer);
        int written = sent.size();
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
