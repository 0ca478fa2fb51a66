/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.LogLines;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.TaskId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Provokes each status that a real client can get, and checks what the application does and logs. */
@Tag("clients")
class StreamsStatusesIT {
    private final LogLines log =
            new LogLines("org.apache.kafka.clients.consumer.internals.StreamsGroupHeartbeatRequestManager");

    private static StreamsBroker broker;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        broker = new StreamsBroker(folder);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @AfterEach
    void closeLog() {
        log.close();
    }

    @Test
    void aMissingSourceStopsTheApplicationAndIsNotCreated() {
        var counter = new Counter(broker, "missing");

        try (Instance instance = counter.start(Map.of())) {
            assertThat(instance.awaitError().get(0))
                    .isInstanceOf(MissingSourceTopicException.class)
                    .hasMessageContaining(counter.input);
            assertThat(StreamsBroker.get(broker.admin.listTopics().names()))
                    .noneMatch(topic -> topic.contains(counter.id));
        }
    }

    @Test
    void aSourceMayAppearThreeSecondsLate() throws Exception {
        // Given a client that gives up after two of the intervals that it is told
        var counter = new Counter(broker, "late");
        int intervalMs = 4000;
        broker.configure(counter.id, "streams.heartbeat.interval.ms", intervalMs);
        var time = new LimitedTime(2L * intervalMs - 1);
        try (var instance = new Instance(
                Counter.topology(counter.input, word -> {}),
                broker.settings(counter.id, Map.of()),
                StreamThreadExceptionResponse.SHUTDOWN_CLIENT,
                time)) {
            awaitStatus(instance, 1, counter.input);
            instance.awaiting()
                    .during(Duration.ofSeconds(3))
                    .until(() -> broker.describe(counter.id).groupState() == GroupState.NOT_READY);

            // When
            counter.withInput();

            // Then
            instance.awaitTasks();
            time.removeLimit();
            counter.awaitCounts(instance);
        }
    }

    @Test
    void aJoinOfUnequalTopicsStopsTheApplication() {
        broker.createTopic("orders", 2);
        broker.createTopic("customers", 3);
        var join = new StreamsBuilder();
        join.stream("orders").join(join.table("customers"), (order, customer) -> order);

        try (var instance = new Instance(join, broker.settings("unequal", Map.of()))) {
            assertThat(instance.awaitError().get(0))
                    .isInstanceOf(TopologyException.class)
                    .hasMessageContainingAll("orders", "customers");
            assertThat(broker.internalTopics("unequal")).isEmpty();
        }
    }

    @Test
    void aSourceThatOutgrowsTheInternalTopicsStopsTheApplication() throws Exception {
        // Given
        Counter counter = new Counter(broker, "grown").withInput();
        try (Instance instance = counter.start(Map.of())) {
            counter.awaitCounts(instance);

            // When
            StreamsBroker.get(broker.admin
                    .createPartitions(Map.of(counter.input, NewPartitions.increaseTo(5)))
                    .all());

            // Then
            assertThat(instance.awaitError().get(0))
                    .isInstanceOf(TopologyException.class)
                    .hasMessageContaining("grown-");
        }
    }

    @Test
    void anApplicationWaitsUntilItMayCreateItsTopics() throws Exception {
        // Given the other rights that the guide lists
        Counter counter = new Counter(broker, "denied").withInput();
        broker.allow(ResourceType.GROUP, counter.id, AclOperation.READ);
        broker.allow(ResourceType.TOPIC, counter.input, AclOperation.READ);
        broker.allow(ResourceType.TOPIC, "denied-", AclOperation.READ, AclOperation.WRITE, AclOperation.DELETE);
        try (Instance instance = counter.start(broker.login())) {
            awaitStatus(instance, 3, counter.changelog, "CREATE");
            assertThat(broker.internalTopics(counter.id)).isEmpty();

            // When
            broker.allow(ResourceType.TOPIC, "denied-", AclOperation.CREATE);

            // Then
            counter.awaitCounts(instance);
        }
    }

    @Test
    void oneInstanceShutsAllDownAndTheApplicationStartsAgain() throws Exception {
        // Given
        var counter = new Counter(broker, "shutdown");
        broker.createTopic(counter.input, Counter.PARTITIONS);
        StreamsBuilder faulty = Counter.topology(counter.input, word -> {
            throw new IllegalStateException("The test lets this instance fail.");
        });
        try (Instance healthy = counter.start(Map.of());
                var failing = new Instance(
                        faulty,
                        broker.settings(counter.id, Map.of()),
                        StreamThreadExceptionResponse.SHUTDOWN_APPLICATION,
                        Time.SYSTEM)) {
            failing.awaiting()
                    .until(() -> healthy.activeTasks().size() == 4
                            && failing.activeTasks().size() == 4);

            // When it gets the only word, because a failure amid other words could count those twice
            String firstTask = failing.activeTasks().get(0);
            assertThat(firstTask).startsWith("0_");
            counter.addWord(TaskId.parse(firstTask).partition());

            // Then
            assertThat(failing.awaitError()).isNotEmpty();
            assertThat(healthy.awaitError()).isEmpty();
            awaitStatus(healthy, 4);
        }
        broker.awaitGroup(counter.id, GroupType.STREAMS, GroupState.EMPTY);
        counter.feed();
        counter.run(Map.of());
    }

    @Test
    void theFirstAssignmentComesAfterTheDelay() throws Exception {
        Counter counter = new Counter(broker, "delayed").withInput();
        broker.createTopic(counter.repartition, Counter.PARTITIONS);
        broker.createTopic(counter.changelog, Counter.PARTITIONS);
        broker.configure(counter.id, "streams.initial.rebalance.delay.ms", 500);

        try (Instance instance = counter.start(Map.of())) {
            awaitStatus(instance, 5);
            counter.awaitCounts(instance);
        }
    }

    private void awaitStatus(Instance instance, int code, String... details) {
        instance.awaiting()
                .untilAsserted(() -> assertThat(log.containing("(" + code + ") "))
                        .anyMatch(line -> Stream.of(details).allMatch(line::contains)));
    }
}
