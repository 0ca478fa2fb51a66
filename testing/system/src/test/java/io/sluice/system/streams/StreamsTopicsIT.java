/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** With the classic protocol, the client plans the topics and tasks. The broker must come to the same result. */
@Tag("clients")
class StreamsTopicsIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final JoinWindows NEAR = JoinWindows.ofTimeDifferenceWithNoGrace(MINUTE);

    private static StreamsBroker broker;

    enum Shape {
        STREAM_JOIN,
        JOIN_WITH_SMALLER_TABLE,
        JOIN_OF_REPARTITIONS,
        JOIN_WITH_STATED_COUNT,
        COUNT_AFTER_JOIN,
        CHAIN_OF_REPARTITIONS,
        MERGE,
        FOREIGN_KEY_JOIN,
        WINDOWS,
        OPTIMISED_SOURCE_TABLE,
        GLOBAL_TABLE
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        broker = new StreamsBroker(folder);
        Map.of("two", 2, "three", 3, "also-three", 3).forEach(broker::createTopic);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "COUNT_AFTER_JOIN")
    void topicsAndTasksEqualThoseOfAClassicClient(Shape shape) {
        try (Instance classic = startInstance(shape, "classic." + shape, "classic");
                Instance streams = startInstance(shape, "streams." + shape, "streams")) {
            classic.awaitTasks();
            streams.awaitTasks();

            assertThat(topics("streams." + shape)).isNotEmpty().isEqualTo(topics("classic." + shape));
            streams.awaiting()
                    .untilAsserted(() -> assertThat(streams.activeTasks()).isEqualTo(classic.activeTasks()));
        }
    }

    /** For this shape, the size that a classic client chooses depends on the hash codes of the topics' names. */
    @ParameterizedTest
    @CsvSource({"a, 3", "b, 2"})
    void aMigrationKeepsTheSizeThatTheClassicClientHasChosen(String id, int partitions) {
        // Given
        List<String> tasks;
        try (Instance classic = startInstance(Shape.COUNT_AFTER_JOIN, id, "classic")) {
            classic.awaitTasks();
            tasks = classic.activeTasks();
        }
        assertThat(tasks).filteredOn(task -> task.startsWith("2_")).hasSize(partitions);
        broker.awaitGroup(id, GroupType.CLASSIC, GroupState.EMPTY);

        // When
        try (Instance streams = startInstance(Shape.COUNT_AFTER_JOIN, id, "streams")) {
            // Then
            streams.awaiting()
                    .untilAsserted(() -> assertThat(streams.activeTasks()).isEqualTo(tasks));
        }
    }

    private static Instance startInstance(Shape shape, String id, String protocol) {
        Properties settings = broker.settings(id, Map.of("group.protocol", protocol));
        settings.put("topology.optimization", shape == Shape.OPTIMISED_SOURCE_TABLE ? "all" : "none");
        settings.put("topic.max.message.bytes", "500000");
        settings.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        return new Instance(topology(shape), settings);
    }

    private static StreamsBuilder topology(Shape shape) {
        var builder = new StreamsBuilder();
        KStream<String, String> three = builder.stream("three");
        switch (shape) {
            case STREAM_JOIN -> three.outerJoin(builder.stream("also-three"), String::concat, NEAR);
            case JOIN_WITH_SMALLER_TABLE, OPTIMISED_SOURCE_TABLE ->
                byValue(three).join(builder.table("two"), String::concat);
            case JOIN_OF_REPARTITIONS -> byValue(three).join(byValue(builder.stream("two")), String::concat, NEAR);
            case JOIN_WITH_STATED_COUNT ->
                byValue(three).join(repartition(builder.stream("two"), 1), String::concat, NEAR);
            case COUNT_AFTER_JOIN -> count(byValue(three).join(builder.table("two"), String::concat));
            case CHAIN_OF_REPARTITIONS -> count(repartition(three, 5).repartition());
            case MERGE -> count(three.merge(builder.stream("two")));
            case FOREIGN_KEY_JOIN ->
                three.toTable().join(builder.<String, String>table("two"), value -> value, String::concat);
            case WINDOWS -> {
                three.groupByKey()
                        .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(MINUTE))
                        .count();
                byValue(three)
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeAndGrace(MINUTE, MINUTE))
                        .count()
                        .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()));
            }

            case GLOBAL_TABLE ->
                count(three.join(builder.<String, String>globalTable("two"), (key, value) -> value, String::concat));
        }
        return builder;
    }

    private static KStream<String, String> byValue(KStream<String, String> stream) {
        return stream.selectKey((key, value) -> value);
    }

    private static KStream<String, String> repartition(KStream<String, String> stream, int partitions) {
        return stream.repartition(Repartitioned.numberOfPartitions(partitions));
    }

    private static void count(KStream<String, String> stream) {
        byValue(stream).groupByKey().count();
    }

    /** The partitions and the settings of each internal topic, by its name without the application's. */
    private static Map<String, String> topics(String application) {
        Map<String, String> topics = new TreeMap<>();
        var described = broker.admin.describeTopics(broker.internalTopics(application));
        StreamsBroker.get(described.allTopicNames())
                .forEach((name, topic) -> topics.put(
                        name.substring(application.length()),
                        topic.partitions().size() + " partitions, " + ownSettings(name)));
        return topics;
    }

    private static List<String> ownSettings(String topic) {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return StreamsBroker.get(broker.admin.describeConfigs(List.of(resource)).all()).get(resource).entries().stream()
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .map(entry -> entry.name() + "=" + entry.value())
                .sorted()
                .toList();
    }
}
