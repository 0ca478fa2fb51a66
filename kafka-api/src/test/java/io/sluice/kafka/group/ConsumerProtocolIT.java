/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.actors.group.GroupRequest.DescribeEpochGroup;
import io.sluice.kafka.testing.RawClient;
import io.sluice.log.ErrorCode;
import io.sluice.node.lag.GroupLags;
import io.sluice.queues.share.ShareGroups;
import io.sluice.queues.share.ShareLags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's Java clients with {@code group.protocol=consumer}. */
class ConsumerProtocolIT {
    private static final int PARTITIONS = 12;
    private static final int MIGRATING = Integer.getInteger("sluice.migrating.members", 2);
    private static final Map<String, String> NEW = Map.of("group.protocol", "consumer");

    private static GroupBroker broker;
    private static KafkaProducer<String, String> producer;

    private final String name = "g-" + UUID.randomUUID();
    private final List<CommittingConsumer> members = new ArrayList<>();
    private final Queue<String> read = new ConcurrentLinkedQueue<>();
    private final List<String> written = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        broker = new GroupBroker(
                data,
                Map.of(
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found",
                        "true",
                        "group.consumer.min.heartbeat.interval.ms",
                        "50",
                        "group.consumer.heartbeat.interval.ms",
                        "50"));
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrap()), new StringSerializer(), new StringSerializer());
    }

    @AfterAll
    static void stop() throws IOException {
        producer.close();
        broker.close();
    }

    @BeforeEach
    void createTopic() throws Exception {
        broker.topic(name, PARTITIONS);
    }

    @AfterEach
    void closeMembers() {
        members.forEach(CommittingConsumer::stopCommitting);
        members.forEach(CommittingConsumer::close);
    }

    private void add(Map<String, String> settings) {
        members.add(new CommittingConsumer(broker.bootstrap(), name, settings, read));
    }

    /** Writes to every partition until the group is balanced. */
    private void awaitBalance() {
        await().pollInterval(Duration.ofMillis(20)).untilAsserted(() -> {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                String value = Integer.toString(written.size());
                written.add(value);
                var unused = producer.send(new ProducerRecord<>(name, partition, null, value));
            }
            assertThat(members).allSatisfy(member -> assertThat(member.owned()).hasSize(PARTITIONS / members.size()));
            assertThat(members.stream().map(CommittingConsumer::generation).distinct())
                    .hasSize(1);
            assertThat(describe().groupState()).isEqualTo(GroupState.STABLE);
        });
    }

    private ConsumerGroupDescription describe() throws Exception {
        return broker.admin.describeConsumerGroups(List.of(name)).all().get().get(name);
    }

    private GroupType listedType() throws Exception {
        return broker.admin.listGroups().all().get().stream()
                .filter(group -> group.groupId().equals(name))
                .findAny()
                .orElseThrow()
                .type()
                .orElseThrow();
    }

    private void assertEachRecordIsReadOnce() {
        await().until(() -> new HashSet<>(read).containsAll(written));
        assertThat(read).hasSameSizeAs(written);
    }

    @Test
    void fourthMemberTakesThreePartitionsAndNoOthersAreRevoked() throws Exception {
        IntStream.range(0, 3).forEach(i -> add(NEW));
        awaitBalance();
        members.forEach(member -> member.revoked.clear());

        add(NEW);
        awaitBalance();

        assertThat(members.stream().flatMap(member -> member.revoked.stream()))
                .containsExactlyInAnyOrderElementsOf(members.get(3).owned());
        assertEachRecordIsReadOnce();
        assertThat(describe().partitionAssignor()).isEqualTo("uniform");
        assertThatThrownBy(() ->
                        broker.admin.describeClassicGroups(List.of(name)).all().get())
                .hasCauseInstanceOf(GroupIdNotFoundException.class);
    }

    @ParameterizedTest
    @CsvSource({"Range,false", "Range,true", "CooperativeSticky,false", "CooperativeSticky,true"})
    void runningGroupMigratesBothWaysWithoutLossOrRepetition(String assignor, boolean isStatic) throws Exception {
        Map<String, String> classic = Map.of(
                "partition.assignment.strategy",
                "org.apache.kafka.clients.consumer." + assignor + "Assignor",
                "heartbeat.interval.ms",
                "50",
                "retry.backoff.ms",
                "20");
        List<GroupType> types = new ArrayList<>();

        for (Map<String, String> protocol : List.of(classic, NEW, classic)) {
            for (int i = 0; i < MIGRATING; i++) {
                if (members.size() == MIGRATING) {
                    members.remove(0).close();
                    if (!isStatic) {
                        awaitBalance();
                    }
                }
                Map<String, String> settings = new HashMap<>(protocol);
                if (isStatic) {
                    settings.put("group.instance.id", "i" + i);
                }
                add(settings);
                awaitBalance();
            }
            types.add(listedType());
        }

        assertThat(types).containsExactly(GroupType.CLASSIC, GroupType.CONSUMER, GroupType.CLASSIC);
        assertEachRecordIsReadOnce();
    }

    @Test
    void regularExpressionFollowsTopicsPartitionsAndRights() throws Exception {
        try (var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", broker.bootstrap(), "group.id", name, "group.protocol", "consumer"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(new SubscriptionPattern(name + ".*"));
            awaitPartitions(consumer, PARTITIONS);

            broker.topic(name + "-later", 1);

            awaitPartitions(consumer, PARTITIONS + 1);
            broker.admin
                    .createPartitions(Map.of(name + "-later", NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            awaitPartitions(consumer, PARTITIONS + 2);
            var denial = new AccessControlEntry("User:ANONYMOUS", "*", AclOperation.DESCRIBE, AclPermissionType.DENY);
            broker.admin
                    .createAcls(List.of(
                            new AclBinding(
                                    new ResourcePattern(ResourceType.TOPIC, name + "-secret", PatternType.LITERAL),
                                    denial),
                            new AclBinding(
                                    new ResourcePattern(ResourceType.TOPIC, name + "-secret", PatternType.LITERAL),
                                    new AccessControlEntry(
                                            "User:ANONYMOUS", "*", AclOperation.CREATE, AclPermissionType.ALLOW))))
                    .all()
                    .get();
            broker.topic(name + "-secret", 5);
            broker.topic(name + "-last", 1);
            awaitPartitions(consumer, PARTITIONS + 3);
            var group = broker.node()
                    .groupAccess()
                    .ask(new DescribeEpochGroup(name, io.sluice.actors.group.GroupType.CONSUMER), 90_000)
                    .get();
            assertThat(group.members().get(0).assignment().size()).isEqualTo(PARTITIONS + 3);
        }
    }

    private static void awaitPartitions(KafkaConsumer<?, ?> consumer, int count) {
        await().pollInSameThread().untilAsserted(() -> {
            consumer.poll(Duration.ofMillis(20));
            assertThat(consumer.assignment()).hasSize(count);
        });
    }

    @Test
    void settingOfTheGroupAppliesToTheNextHeartbeat() throws Exception {
        assertThat(join().heartbeatIntervalMs()).isEqualTo(50);

        var change =
                new AlterConfigOp(new ConfigEntry("consumer.heartbeat.interval.ms", "7000"), AlterConfigOp.OpType.SET);
        broker.admin
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), List.of(change)))
                .all()
                .get();

        assertThat(join().heartbeatIntervalMs()).isEqualTo(7_000);
    }

    @Test
    void disabledFeatureRefusesHeartbeats() throws Exception {
        setGroupVersion(0, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
        try {
            assertThat(join().errorCode()).isEqualTo(ErrorCode.UNSUPPORTED_VERSION.code());
        } finally {
            setGroupVersion(1, FeatureUpdate.UpgradeType.UPGRADE);
        }
    }

    private static void setGroupVersion(int version, FeatureUpdate.UpgradeType type) throws Exception {
        broker.admin
                .updateFeatures(
                        Map.of("group.version", new FeatureUpdate((short) version, type)), new UpdateFeaturesOptions())
                .all()
                .get();
    }

    private ConsumerGroupHeartbeatResponseData join() throws Exception {
        // The admin client waits until the coordinator is ready.
        broker.admin.listConsumerGroupOffsets(name).all().get();
        try (RawClient client = broker.client()) {
            return client.call(
                    new ConsumerGroupHeartbeatRequestData()
                            .setGroupId(name)
                            .setMemberId("m")
                            .setRebalanceTimeoutMs(1_000)
                            .setSubscribedTopicNames(List.of(name))
                            .setTopicPartitions(List.of()),
                    new ConsumerGroupHeartbeatResponseData(),
                    (short) 1);
        }
    }

    @Test
    void lagOfAShareGroupIsPublishedUntilItsOffsetsAreDeleted() throws Exception {
        for (int i = 0; i < 3; i++) {
            producer.send(new ProducerRecord<>(name, 0, null, "x")).get();
        }
        var meters = new SimpleMeterRegistry();
        var node = broker.node();
        ShareLags lags = new ShareLags(
                node.groups(),
                node.service(ShareGroups.class).access(),
                node::metadata,
                meters,
                new GroupLags.Limits(10, 90_000));
        Callable<List<Double>> published = () -> {
            lags.look();
            return meters.find("sluice.share.lag").tag("group", name).gauges().stream()
                    .map(Gauge::value)
                    .toList();
        };

        broker.admin
                .alterShareGroupOffsets(name, Map.of(new TopicPartition(name, 0), 1L))
                .all()
                .get();

        await().until(published, List.of(2.0)::equals);
        broker.admin.deleteShareGroupOffsets(name, Set.of(name)).all().get();
        await().until(published, List::isEmpty);
    }
}
