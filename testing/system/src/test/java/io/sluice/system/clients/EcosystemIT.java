/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.broker.Broker;
import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of docs/guides/ecosystem.md against three nodes. Each wait has its own limit, because the number of kills varies. */
@Tag("clients")
class EcosystemIT {
    private static final String ORDERS = "orders";
    private static final String GROUP = "billing";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TestCluster cluster;
    private static Reference reference;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        cluster = CLUSTERS.start(
                3,
                builder -> builder.set("default.replication.factor", 3)
                        .set("min.insync.replicas", 2)
                        .set("group.streams.min.heartbeat.interval.ms", 500)
                        .set("group.streams.heartbeat.interval.ms", 500)
                        .set("group.streams.min.session.timeout.ms", 6000)
                        .set("group.streams.session.timeout.ms", 6000)
                        .set("group.streams.initial.rebalance.delay.ms", 0)
                        .set("offsets.topic.num.partitions", 3)
                        .set("transaction.state.log.num.partitions", 3));
        reference = new Reference(cluster.bootstrap());
    }

    @BeforeEach
    void allNodesRun() {
        cluster.makeWhole();
    }

    @AfterAll
    static void stop() {
        reference.close();
    }

    @Test
    @Timeout(3600)
    void streamsCountsEachWordOnceInBothProtocolsWhileBrokersAndTheApplicationAreKilled() throws Exception {
        try (var classic = new WordCountPipeline("classic", cluster.bootstrap(), reference, folder);
                var streams = new WordCountPipeline("streams", cluster.bootstrap(), reference, folder)) {
            new KillScenario(cluster, reference, classic, streams)
                    .alsoKilling(() -> reference.coordinatorOfStreamsGroup(streams.applicationId()))
                    .run();
        }
    }

    @Test
    void debeziumCapturesEachChangeOnce(@TempDir Path database) throws Exception {
        boolean kills = Integer.getInteger("sluice.program.kills", 0) > 0;
        try (var postgres = new Postgres(database);
                var workers = new ConnectWorkers(cluster.bootstrap(), folder, "shop", kills ? 2 : 1)) {
            var pipeline = new DebeziumPipeline(reference, postgres, workers);

            pipeline.feed();

            await().ignoreExceptionsMatching(Reference::isTemporary).untilAsserted(pipeline::assertOutputMatchesInput);
            if (kills) {
                new KillScenario(cluster, reference, pipeline).run();
            }
        }
    }

    @Test
    void mirrorMakerCopiesCommittedRecordsAndTranslatesTheOffsetOfAGroup() throws Exception {
        try (Broker oldBroker = Broker.any(folder.resolve("old"));
                var old = new Reference(oldBroker.bootstrap())) {
            // Given a group that has read up to "c"
            old.createTopic(ORDERS, 1);
            old.commitOffset(GROUP, ORDERS, writeOrders(old));

            // When
            try (Daemon mirror = mirrorMaker(oldBroker.bootstrap())) {
                // Then
                mirror.awaiting("the copy")
                        .pollInterval(Duration.ofMillis(500))
                        .ignoreExceptionsMatching(Reference::isTemporary)
                        .untilAsserted(() -> {
                            List<ReadRecord> copy = reference.records(ORDERS, READ_COMMITTED);
                            assertThat(copy).extracting(ReadRecord::value).containsExactly("a", "b", "c");
                            assertThat(reference.committedOffset(GROUP, ORDERS))
                                    .contains(copy.get(2).offset());
                            assertThat(reference.sumOfEndOffsets(ORDERS, READ_COMMITTED))
                                    .as("records and markers")
                                    .isGreaterThan(copy.size());
                        });
            }
        }
    }

    /** Writes an aborted and a committed transaction, and returns the offset of the last record. */
    private static long writeOrders(Reference old) throws ExecutionException, InterruptedException {
        try (var producer = old.producer(Map.of("transactional.id", ORDERS))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(ORDERS, "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(ORDERS, "a")).get();
            producer.send(new ProducerRecord<>(ORDERS, "b")).get();
            long last = producer.send(new ProducerRecord<>(ORDERS, "c")).get().offset();
            producer.commitTransaction();
            return last;
        }
    }

    private Daemon mirrorMaker(String source) throws IOException {
        Map<String, String> changes = new HashMap<>();
        changes.put("old.bootstrap.servers", source);
        changes.put("new.bootstrap.servers", cluster.bootstrap());
        changes.put("listeners", "http://127.0.0.1:" + ReservedPorts.next());
        changes.put("offset.storage.partitions", "2");
        // Translate offsets exactly, and without the default delays of a minute.
        changes.put("offset.lag.max", "0");
        changes.put("emit.checkpoints.interval.seconds", "1");
        changes.put("sync.group.offsets.interval.seconds", "1");
        return new Daemon(
                "mirror-maker",
                Command.java("kafka-connect-4.3.1", "org.apache.kafka.connect.mirror.MirrorMaker")
                        .with(Examples.settings("mirror/mirror-maker.properties", folder, changes)));
    }
}
