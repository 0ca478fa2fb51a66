/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.Cluster;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.GroupSubscribedToTopicException;
import org.apache.kafka.common.errors.OffsetMetadataTooLarge;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.coordinator.group.generated.GroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What administrators and their tools do with groups, through Kafka's admin client. Each test has its own topic and group. */
class AdminGroupsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private static GroupBroker shared;

    private final String topic = "orders-" + UUID.randomUUID();
    private final TopicPartition firstPartition = new TopicPartition(topic, 0);
    private final String group = topic + "-app";
    private GroupBroker broker;
    private GroupBroker own;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        shared = new GroupBroker(data, Map.of("offset.metadata.max.bytes", "100"));
    }

    @AfterAll
    static void stop() throws Exception {
        shared.close();
    }

    @BeforeEach
    void createTopic() throws Exception {
        broker = shared;
        broker.topic(topic, 2);
    }

    @AfterEach
    void stopOwnNode() throws Exception {
        if (own != null) {
            own.close();
        }
    }

    /** For a test that sees all groups of a node, or its whole offsets topic. */
    private void useOwnNode(GroupBroker started) throws Exception {
        own = started;
        broker = started;
        broker.topic(topic, 2);
    }

    private Map<TopicPartition, OffsetAndMetadata> offsets() throws Exception {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(broker.admin
                .listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get(90, TimeUnit.SECONDS));
        offsets.values().removeIf(offset -> offset == null);
        return offsets;
    }

    private void alter(long offset) throws Exception {
        broker.admin
                .alterConsumerGroupOffsets(group, Map.of(firstPartition, new OffsetAndMetadata(offset, "by hand")))
                .all()
                .get(90, TimeUnit.SECONDS);
    }

    private ConsumerGroupDescription description() throws Exception {
        return broker.admin
                .describeConsumerGroups(List.of(group))
                .all()
                .get(90, TimeUnit.SECONDS)
                .get(group);
    }

    private GroupConsumer activeConsumer() {
        GroupConsumer consumer =
                new GroupConsumer(broker.bootstrap(), group, Map.of("enable.auto.commit", "false"), List.of(topic));
        await().atMost(PATIENCE).until(() -> consumer.assigned().equals(Set.of(0, 1)));
        return consumer;
    }

    @Test
    void theOffsetsTopicMayBeMadeByHand(@TempDir Path other) throws Exception {
        // Given
        useOwnNode(new GroupBroker(new Cluster(other, 1, id -> Map.of()).startWithoutInternalTopics(1)));
        broker.topic("__consumer_offsets", 3);
        broker.produce(topic, 0, 50);

        // When
        alter(7);

        // Then
        assertThat(offsets().get(firstPartition).offset()).isEqualTo(7);
        assertThat(broker.node()
                        .metadata()
                        .topic("__consumer_offsets")
                        .orElseThrow()
                        .partitions())
                .hasSize(3);
    }

    @Test
    void offsetsAreSetAndReadAndConsumersBeginThere() throws Exception {
        // Given
        broker.produce(topic, 0, 50);

        // When
        alter(0);
        broker.admin
                .alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 1), new OffsetAndMetadata(0, "")))
                .all()
                .get(90, TimeUnit.SECONDS);

        // Then
        assertThat(offsets().get(firstPartition).metadata()).isEqualTo("by hand");
        try (GroupConsumer consumer =
                new GroupConsumer(broker.bootstrap(), group, Map.of("auto.offset.reset", "none"), List.of(topic))) {
            await().atMost(PATIENCE).until(() -> consumer.values.size() == 50);
        }
    }

    @Test
    void offsetsOfAnActiveGroupCannotBeSetFromOutside() throws Exception {
        // Given
        try (GroupConsumer consumer = activeConsumer()) {
            // When, Then
            assertThatThrownBy(() -> alter(3)).hasCauseInstanceOf(UnknownMemberIdException.class);
            assertThat(consumer.assigned()).isNotEmpty();
        }
    }

    @Test
    void tooLongMetadataIsRefused() {
        assertThatThrownBy(() -> broker.admin
                        .alterConsumerGroupOffsets(
                                group, Map.of(firstPartition, new OffsetAndMetadata(1, "x".repeat(101))))
                        .all()
                        .get(90, TimeUnit.SECONDS))
                .hasCauseInstanceOf(OffsetMetadataTooLarge.class);
    }

    @Test
    void activeGroupIsNotDeletedAndItsTopicsOffsetsStay() throws Exception {
        // Given
        alter(1);
        try (GroupConsumer consumer = activeConsumer()) {
            // When, Then
            assertThatThrownBy(() -> broker.admin
                            .deleteConsumerGroups(List.of(group))
                            .all()
                            .get(90, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(GroupNotEmptyException.class);
            assertThatThrownBy(() -> broker.admin
                            .deleteConsumerGroupOffsets(group, Set.of(firstPartition))
                            .all()
                            .get(90, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(GroupSubscribedToTopicException.class);
            assertThat(consumer.assigned()).isNotEmpty();
        }
        await().atMost(PATIENCE).until(() -> description().groupState() == GroupState.EMPTY);
        broker.admin
                .deleteConsumerGroupOffsets(group, Set.of(firstPartition))
                .all()
                .get(90, TimeUnit.SECONDS);
        assertThat(offsets()).isEmpty();
        broker.admin.deleteConsumerGroups(List.of(group)).all().get(90, TimeUnit.SECONDS);
        assertThatThrownBy(this::description).hasCauseInstanceOf(GroupIdNotFoundException.class);
    }

    @Test
    void membersAreRemovedByTheAdministrator() throws Exception {
        // Given
        GroupConsumer consumer =
                new GroupConsumer(broker.bootstrap(), group, Map.of("group.instance.id", "one"), List.of(topic));
        await().atMost(PATIENCE).until(() -> consumer.assigned().equals(Set.of(0, 1)));
        consumer.close();
        GroupState afterClose = description().groupState();

        // When
        broker.admin
                .removeMembersFromConsumerGroup(
                        group, new RemoveMembersFromConsumerGroupOptions(List.of(new MemberToRemove("one"))))
                .all()
                .get(90, TimeUnit.SECONDS);

        // Then
        assertThat(afterClose).as("a static member stays").isEqualTo(GroupState.STABLE);
        assertThat(description().groupState()).isEqualTo(GroupState.EMPTY);
    }

    @Test
    void groupsAreListedByStateAndType(@TempDir Path other) throws Exception {
        // Given
        useOwnNode(new GroupBroker(other, Map.of()));
        alter(1);
        broker.admin
                .alterConsumerGroupOffsets("another", Map.of(firstPartition, new OffsetAndMetadata(1)))
                .all()
                .get(90, TimeUnit.SECONDS);

        // When
        var all = broker.admin.listGroups().all().get(90, TimeUnit.SECONDS);
        var stable = broker.admin
                .listGroups(new ListGroupsOptions().inGroupStates(Set.of(GroupState.STABLE)))
                .all()
                .get(90, TimeUnit.SECONDS);

        // Then
        assertThat(all).extracting(each -> each.groupId()).containsExactlyInAnyOrder(group, "another");
        assertThat(stable).isEmpty();
    }

    @Test
    void offsetsGoWithTheirTopicAndANewTopicOfTheSameNameBeginsAfresh() throws Exception {
        // Given
        broker.produce(topic, 0, 10);
        alter(5);

        // When
        broker.admin.deleteTopics(List.of(topic)).all().get(90, TimeUnit.SECONDS);
        broker.topic(topic, 2);

        // Then
        await().atMost(PATIENCE).ignoreExceptions().until(() -> offsets().isEmpty());
        broker.produce(topic, 100, 4);
        try (GroupConsumer consumer = new GroupConsumer(broker.bootstrap(), group, Map.of(), List.of(topic))) {
            await().atMost(PATIENCE).until(() -> consumer.values.size() == 4);
        }
    }

    /** Lag tools read the topic itself. */
    @Test
    void recordsOfTheOffsetsTopicAreKafkas(@TempDir Path other) throws Exception {
        // Given
        useOwnNode(new GroupBroker(other, Map.of()));
        try (GroupConsumer consumer = activeConsumer()) {
            assertThat(consumer.assigned()).hasSize(2);
        }
        alter(7);

        // When
        List<ConsumerRecord<byte[], byte[]>> records = readOffsetsTopic();

        // Then
        List<Long> offsets = new ArrayList<>();
        List<Integer> members = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> each : records) {
            ByteBuffer key = ByteBuffer.wrap(each.key());
            ByteBuffer value = ByteBuffer.wrap(each.value());
            short type = key.getShort();
            short version = value.getShort();
            if (type == 1) {
                assertThat(new OffsetCommitKey(new ByteBufferAccessor(key), (short) 0).topic())
                        .isEqualTo(topic);
                offsets.add(new OffsetCommitValue(new ByteBufferAccessor(value), version).offset());
            } else {
                members.add(new GroupMetadataValue(new ByteBufferAccessor(value), version)
                        .members()
                        .size());
            }
        }
        assertThat(offsets).containsExactly(7L);
        assertThat(members).contains(1).endsWith(0);
    }

    private List<ConsumerRecord<byte[], byte[]>> readOffsetsTopic() {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", broker.bootstrap(), "exclude.internal.topics", "false"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor("__consumer_offsets").stream()
                    .map(info -> new TopicPartition(info.topic(), info.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
                consumer.poll(Duration.ofMillis(200)).forEach(records::add);
            }
            return records;
        }
    }
}
