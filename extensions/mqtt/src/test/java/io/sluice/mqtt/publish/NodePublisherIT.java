/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.publish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.Controller.ConfigChange;
import io.sluice.cluster.metadata.Controller.ConfigOp;
import io.sluice.cluster.metadata.Controller.ConfigResult;
import io.sluice.cluster.metadata.Controller.NewPartitions;
import io.sluice.log.AppendResult.Rejected;
import io.sluice.log.ErrorCode;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.MessageProperties;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.route.NodeRoutes;
import io.sluice.mqtt.route.Routes;
import io.sluice.testing.Patience;
import io.sluice.testing.node.Nodes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodePublisherIT {
    private static final String ROUTES = Stream.of(
                    "named", "halved", "small", "again", "grown", "retried", "failed", "full", "once", "unsure")
            .map(topic -> topic + "/{key}=" + topic)
            .collect(Collectors.joining(","));
    private static final Map<String, String> SETTINGS =
            Map.of(NodeRoutes.SETTING, ROUTES, WaitingWrites.SETTING, "500000");

    @TempDir
    static Path data;

    private static PublisherNode shared;

    private final AtomicInteger tasks = new AtomicInteger();
    private final Executor executor = task -> {
        tasks.incrementAndGet();
        task.run();
    };
    private final NodePublisher publisher = shared.publisher();

    @BeforeAll
    static void start() {
        shared = new PublisherNode(data, SETTINGS);
    }

    @AfterEach
    void letAppendsPass() {
        shared.verdicts = UnaryOperator.identity();
        shared.gate.complete(null);
    }

    @AfterAll
    static void stop() {
        shared.close();
    }

    private static Message message(String topic, String value) {
        return new Message(topic, value.getBytes(UTF_8), 1, false, "client", MessageProperties.NONE);
    }

    private CompletableFuture<Reason> publish(String topic, String value) {
        var result = new CompletableFuture<Reason>();
        publisher.publish(message(topic, value), executor, result::complete);
        return result;
    }

    /** The first append waits until all are queued, so there are at most two rounds. */
    private List<Reason> publishTogether(String topic, List<String> values) {
        shared.gate = new CompletableFuture<>();
        List<CompletableFuture<Reason>> results =
                values.stream().map(value -> publish(topic, value)).toList();
        shared.gate.complete(null);
        return results.stream().map(Patience::resultOf).toList();
    }

    private Reason once(NodePublisher through, String value, long sequence) {
        var result = new CompletableFuture<Reason>();
        through.publishOnce(message("once/1", value), "session", sequence, 0, executor, result::complete);
        return Patience.resultOf(result);
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(String::valueOf).toList();
    }

    private static ConfigResult setRoutes(String broker, String routes) {
        var set = new ConfigOp(NodeRoutes.SETTING, Controller.Operation.SET, routes);
        var change = new ConfigChange(Controller.ResourceType.BROKER, broker, false, List.of(set));
        return Patience.resultOf(shared.node.controller().alterConfigs(List.of(change), false))
                .get(0);
    }

    @Test
    @DisplayName("[MQTT-4.6.0-5] messages create their topic, keep their order and share batches")
    void theFirstMessages() {
        List<Reason> results = publishTogether("a/b", numbers(500));

        assertThat(results).containsOnly(Reason.SUCCESS);
        assertThat(shared.values("mqtt")).isEqualTo(numbers(500));
        assertThat(shared.topic("mqtt").partitions()).hasSize(1);
        assertThat(tasks).hasValueLessThanOrEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"named", "halved"})
    void anInvalidRecordFailsAlone(String topic) {
        // Given: a leader that names the invalid records, or one that does not
        AtomicInteger appends = new AtomicInteger();
        shared.verdicts = rejected -> {
            appends.incrementAndGet();
            return rejected == null || topic.equals("named")
                    ? rejected
                    : new Rejected(rejected.error(), rejected.message());
        };
        List<String> values = IntStream.range(0, 60)
                .mapToObj(i -> (i % 3 == 0 ? "bad" : "good") + i)
                .toList();

        // When
        List<Reason> results = publishTogether(topic + "/1", values);

        // Then
        for (int i = 0; i < values.size(); i++) {
            assertThat(results.get(i).code()).isEqualTo(i % 3 == 0 ? Reason.PAYLOAD_FORMAT_INVALID : 0);
        }
        assertThat(results.get(3).text()).endsWith("bad3 is invalid");
        assertThat(shared.values(topic))
                .isEqualTo(values.stream()
                        .filter(value -> value.startsWith("good"))
                        .toList());
        assertThat(appends).hasValueLessThanOrEqualTo(topic.equals("named") ? 4 : 2 * values.size());
    }

    @Test
    void largeAndInvalidRecordsFailAloneAmongSeveralBatches() {
        // Given: one value is larger than the limit, and one only with the rest of its batch
        shared.create("small", 1, Map.of("max.message.bytes", "500"));
        List<String> values = new ArrayList<>(numbers(30));
        values.add(25, "bad");
        values.add(20, "x".repeat(490));
        values.add(10, "x".repeat(501));

        // When
        List<Reason> results = publishTogether("small/1", values);

        // Then
        assertThat(results.stream().filter(Reason::isFailure).map(Reason::code)).containsExactly(0x83, 0x83, 0x99);
        assertThat(shared.values("small")).isEqualTo(numbers(30));
    }

    @Test
    void aDeletedTopicIsCreatedAgain() {
        // Given
        Patience.resultOf(publish("again/1", "old"));
        Patience.resultOf(shared.node
                .controller()
                .deleteTopics(List.of(shared.topic("again").id()), 90_000));

        // When
        Reason result = Patience.resultOf(publish("again/1", "new"));

        // Then
        assertThat(result).isEqualTo(Reason.SUCCESS);
        assertThat(shared.values("again")).containsExactly("new");
    }

    @Test
    void keysSpreadOverNewPartitions() {
        // Given
        Patience.resultOf(publish("grown/first", "first"));
        Patience.resultOf(shared.node
                .controller()
                .createPartitions(List.of(new NewPartitions("grown", 3, List.of())), false, 90_000));

        // When
        Nodes.awaitAll(
                numbers(30).stream().map(key -> publish("grown/" + key, key)).toList());

        // Then
        assertThat(shared.values("grown")).hasSize(31);
        assertThat(shared.read("grown"))
                .anyMatch(batch -> batch.partition() == 2)
                .allSatisfy(batch -> assertThat(batch.records())
                        .map(record -> PublisherNode.text(record.key()))
                        .filteredOn(key -> !key.equals("first"))
                        .allMatch(key -> publisher.partitionOf(message("grown/" + key, "")) == batch.partition()));
    }

    @Test
    void aRetriableErrorIsNotSeenByTheClient() {
        AtomicInteger tries = new AtomicInteger();
        shared.verdicts =
                none -> tries.incrementAndGet() < 3 ? new Rejected(ErrorCode.REQUEST_TIMED_OUT, "slow") : null;

        assertThat(publishTogether("retried/1", numbers(5))).containsOnly(Reason.SUCCESS);
        assertThat(shared.values("retried")).isEqualTo(numbers(5));
    }

    @Test
    void aRefusalAfterATimeoutIsNotFinal() {
        AtomicInteger tries = new AtomicInteger();
        shared.verdicts =
                invalid -> tries.incrementAndGet() == 1 ? new Rejected(ErrorCode.REQUEST_TIMED_OUT, "slow") : invalid;

        assertThat(Patience.resultOf(publish("unsure/1", "bad")).code()).isEqualTo(Reason.SERVER_UNAVAILABLE);
    }

    @Test
    void writingGoesOnAfterAFailure() {
        // Given
        shared.verdicts = none -> new Rejected(ErrorCode.KAFKA_STORAGE_ERROR, "broken");
        assertThat(Patience.resultOf(publish("failed/1", "lost")))
                .isEqualTo(new Reason(Reason.SERVER_UNAVAILABLE, "broken"));
        shared.verdicts = UnaryOperator.identity();

        // When
        Reason result = Patience.resultOf(publish("failed/1", "kept"));

        // Then
        assertThat(result).isEqualTo(Reason.SUCCESS);
        assertThat(shared.values("failed")).containsExactly("kept");
    }

    @Test
    void beyondTheLimitMessagesAreRefusedUntilMemoryIsFree() {
        // When
        List<Reason> results = publishTogether(
                "full/1",
                numbers(8).stream().map(digit -> digit.repeat(100_000)).toList());

        // Then
        assertThat(results.subList(0, 5)).containsOnly(Reason.SUCCESS);
        assertThat(results.subList(5, 8))
                .allMatch(reason -> reason.code() == Reason.SERVER_UNAVAILABLE
                        && reason.text().contains(WaitingWrites.SETTING));
        assertThat(Patience.resultOf(publish("full/1", "later"))).isEqualTo(Reason.SUCCESS);
        assertThat(shared.values("full")).hasSize(6);
    }

    @Test
    @DisplayName("[MQTT-4.3.3-10] a used number is not stored again, even by another publisher after a restart")
    void usedNumbers(@TempDir Path own) {
        // Given: numbers that begin above 0, have gaps, and are more than a partition remembers
        List<Integer> used = List.of(7, 8, 10, 11, 12, 14, 15, 16);
        try (var before = new PublisherNode(own, SETTINGS)) {
            for (int number : used) {
                assertThat(once(before.publisher(), "" + number, number)).isEqualTo(Reason.SUCCESS);
                assertThat(once(before.publisher(), "repeated", number)).isEqualTo(Reason.SUCCESS);
            }
            assertThat(once(before.publisher(), "bad", 17).code()).isEqualTo(Reason.PAYLOAD_FORMAT_INVALID);
        }

        try (var after = new PublisherNode(own, SETTINGS)) {
            // When
            List<Reason> results = IntStream.rangeClosed(0, 17)
                    .mapToObj(number -> once(after.publisher(), "later " + number, number))
                    .toList();

            // Then
            assertThat(results).containsOnly(Reason.SUCCESS);
            assertThat(after.values("once")).containsExactly("7", "8", "10", "11", "12", "14", "15", "16", "later 17");
        }
    }

    @Test
    void routesChangeForTheWholeClusterOnly() {
        // Given
        Routes before = shared.routes.current();
        assertThat(setRoutes("", "a=__mqtt_sessions").message()).contains("is internal");
        assertThat(setRoutes("" + shared.node.id(), "a=b").message()).contains("only be set for all brokers");
        assertThat(setRoutes("" + shared.node.id(), ROUTES).error()).isEqualTo(ErrorCode.NONE);
        shared.create("unrelated", 1, Map.of());
        assertThat(shared.routes.current()).isSameAs(before);

        // When
        ConfigResult result = setRoutes("", ROUTES + ", late/# = late");

        // Then
        assertThat(result.error()).isEqualTo(ErrorCode.NONE);
        assertThat(Patience.resultOf(publish("late/1", "routed"))).isEqualTo(Reason.SUCCESS);
        assertThat(shared.values("late")).containsExactly("routed");
    }
}
