/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node is killed while a share consumer works. */
@Tag("soak")
@Timeout(300)
class ShareFailoverIT {
    private static final String JOBS = "jobs";
    private static final String STATE = "__share_group_state";
    private static final int RECORDS = 1_000;

    @RegisterExtension
    final Clusters clusters = new Clusters();

    private final Set<Long> received = new HashSet<>();
    private final Set<Long> confirmed = new HashSet<>();
    private final List<Exception> errors = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {JOBS, STATE})
    void theLeaderOfThisTopicIsKilled(String topic) throws Exception {
        TestCluster cluster =
                clusters.start(3, builder -> builder.set("share.coordinator.state.topic.num.partitions", 1));
        createQueueAwayFromItsState(cluster);
        TestNode victim = leader(cluster, topic);
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                cluster.bootstrap(),
                "group.id",
                JOBS,
                "max.poll.records",
                5,
                "share.acquire.mode",
                "record_limit");

        try (var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(JOBS));
            workUntil(consumer, () -> received.size() >= RECORDS / 10);
            CompletableFuture<Void> killed = CompletableFuture.runAsync(victim::kill);
            workUntil(consumer, () -> killed.isDone() || received.size() >= RECORDS / 2);
            killed.get();
            workUntil(consumer, () -> received.size() == RECORDS);
        }

        assertThat(confirmed).contains(RECORDS - 1L);
        assertThat(errors)
                .allMatch(error ->
                        error instanceof RetriableException || (topic.equals(JOBS) && followsFromLostLeader(error)));
    }

    /** The locks are gone, or the connection ended during the request, for which the client has no error code. */
    private static boolean followsFromLostLeader(Exception error) {
        return error instanceof InvalidRecordStateException
                || error.equals(
                        Errors.forException(DisconnectException.INSTANCE).exception());
    }

    private void workUntil(KafkaShareConsumer<String, String> consumer, BooleanSupplier done) {
        while (!done.getAsBoolean()) {
            List<Long> offsets = new ArrayList<>();
            consumer.poll(Duration.ofSeconds(1)).forEach(record -> offsets.add(record.offset()));
            assertThat(offsets).as("records that were accepted before").noneMatch(confirmed::contains);
            received.addAll(offsets);
            consumer.commitSync()
                    .values()
                    .forEach(error -> error.ifPresentOrElse(errors::add, () -> confirmed.addAll(offsets)));
        }
    }

    private static void createQueueAwayFromItsState(TestCluster cluster) throws Exception {
        try (Admin admin = cluster.admin()) {
            // The first group creates the state topic.
            createQueue(admin, "first", 0);
            createQueue(admin, JOBS, leader(cluster, STATE).id());
        }
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrap());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                var unused = producer.send(new ProducerRecord<>(JOBS, "job"));
            }
        }
        cluster.awaitTrusted();
    }

    private static void createQueue(Admin admin, String name, int lastBroker) throws Exception {
        List<Integer> replicas =
                IntStream.range(0, 3).mapToObj(i -> (lastBroker + i) % 3 + 1).toList();
        admin.createTopics(List.of(new NewTopic(name, Map.of(0, replicas))))
                .all()
                .get();
        await().ignoreExceptions()
                .untilAsserted(() -> admin.alterShareGroupOffsets(name, Map.of(new TopicPartition(name, 0), 0L))
                        .all()
                        .get());
    }

    private static TestNode leader(TestCluster cluster, String topic) {
        return await().until(() -> new Leaders(cluster, topic, List.of()).ofPartition(0), Optional::isPresent)
                .orElseThrow();
    }
}
