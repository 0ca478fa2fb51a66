/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The tests' own view of the broker, by kafka-clients: what is in a topic, and who is in a group. */
final class Reference implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final String bootstrap;
    private final Admin admin;

    Reference(String bootstrap) {
        this.bootstrap = bootstrap;
        this.admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
    }

    void createTopic(String topic, int partitions) {
        ask(admin.createTopics(List.of(new NewTopic(topic, Optional.of(partitions), Optional.empty())))
                .all());
    }

    /** The value of one key of a topic's configuration. */
    String topicConfig(String topic, String key) {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return ask(admin.describeConfigs(List.of(resource)).all())
                .get(resource)
                .get(key)
                .value();
    }

    /** For a broker that outlives the test. */
    void deleteTopicIfThere(String topic) {
        if (ask(admin.listTopics().names()).contains(topic)) {
            ask(admin.deleteTopics(List.of(topic)).all());
            await("end of " + topic)
                    .until(() -> !ask(admin.listTopics().names()).contains(topic));
        }
    }

    /** Whether a question may succeed later, for example when a topic exists or has a leader again. */
    static boolean isTemporary(Throwable failure) {
        return failure instanceof RetriableException || (failure.getCause() != null && isTemporary(failure.getCause()));
    }

    private static <T> T ask(KafkaFuture<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Waits until the group is stable with so many members and each has at least one partition of the topic. */
    void awaitMembers(String group, int members, int partitions, RunningConsumer... consumers) {
        await("group " + group).atMost(PATIENCE).untilAsserted(() -> {
            for (RunningConsumer consumer : consumers) {
                assertThat(consumer.isAlive()).as(consumer.said()).isTrue();
            }
            ConsumerGroupDescription description = describe(group);
            assertThat(description.groupState()).as("state of %s", description).isEqualTo(GroupState.STABLE);
            var sizes = description.members().stream()
                    .map(member -> member.assignment().topicPartitions().size())
                    .toList();
            assertThat(sizes).as("partitions of each member of %s", description).hasSize(members);
            assertThat(sizes).as("partitions of each member of %s", description).allMatch(size -> size > 0);
            assertThat(sizes.stream().mapToInt(Integer::intValue).sum()).isEqualTo(partitions);
        });
    }

    private ConsumerGroupDescription describe(String group) throws InterruptedException {
        try {
            return admin.describeConsumerGroups(List.of(group)).all().get().get(group);
        } catch (ExecutionException e) { // not there before the first member has come
            throw new AssertionError("group " + group, e.getCause());
        }
    }

    /** Every record of a topic without transactions, each partition in the order of offsets. */
    List<ReadRecord> readAll(String topic, int partitions, int expected) {
        assertThat(partitions(topic)).hasSize(partitions);
        assertThat(sumOfEndOffsets(topic, READ_UNCOMMITTED))
                .as("records in %s", topic)
                .isEqualTo(expected);
        List<ReadRecord> all = records(topic, READ_UNCOMMITTED);
        assertThat(all).hasSize(expected);
        return all;
    }

    /** The records that a consumer can read now, each partition in the order of offsets. */
    List<ReadRecord> records(String topic, IsolationLevel isolation) {
        Map<String, Object> config = Map.of(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                bootstrap,
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "earliest",
                ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
                20,
                ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                isolation.toString());
        var all = new LinkedHashMap<ReadRecord.Place, ReadRecord>();
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(partitions(topic));
            Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
            await("reading " + topic)
                    .atMost(PATIENCE)
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(20)).forEach(r -> {
                            var read = read(r);
                            assertThat(all.put(read.place(), read))
                                    .as("read twice")
                                    .isNull();
                        });
                        return ends.entrySet().stream()
                                .allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
                    });
        }
        return List.copyOf(all.values());
    }

    List<String> values(String topic, IsolationLevel isolation) {
        return records(topic, isolation).stream().map(ReadRecord::value).toList();
    }

    /** The sum of the last stable offsets, or of the high watermarks. */
    long sumOfEndOffsets(String topic, IsolationLevel isolation) {
        var latest = partitions(topic).stream()
                .collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest()));
        return ask(admin.listOffsets(latest, new ListOffsetsOptions(isolation)).all()).values().stream()
                .mapToLong(end -> end.offset())
                .sum();
    }

    /** The ids of the producers that have a transaction open in the topic. */
    List<Long> openTransactions(String topic) {
        return ask(admin.describeProducers(partitions(topic)).all()).values().stream()
                .flatMap(partition -> partition.activeProducers().stream())
                .filter(producer -> producer.currentTransactionStartOffset().isPresent())
                .map(ProducerState::producerId)
                .toList();
    }

    /** The node that coordinates the transactions of a producer; empty if no node knows the producer. */
    Optional<Integer> coordinatorOf(long producerId) {
        var filter = new ListTransactionsOptions().filterProducerIds(List.of(producerId));
        // Kafka's client fails with "Unexpected key set" if a node has returned since it last fetched its metadata.
        try (Admin fresh = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            return ask(fresh.listTransactions(filter).allByBrokerId()).entrySet().stream()
                    .filter(node -> !node.getValue().isEmpty())
                    .map(Map.Entry::getKey)
                    .findFirst();
        }
    }

    int coordinatorOfStreamsGroup(String group) {
        return ask(admin.describeStreamsGroups(List.of(group)).all())
                .get(group)
                .coordinator()
                .id();
    }

    /** The node that leads partition 0. */
    int leaderOf(String topic) {
        return ask(admin.describeTopics(List.of(topic)).allTopicNames())
                .get(topic)
                .partitions()
                .get(0)
                .leader()
                .id();
    }

    TransactionDescription transaction(String transactionalId) {
        return ask(admin.describeTransactions(List.of(transactionalId)).description(transactionalId));
    }

    /** The committed offset of a group in partition 0. It does not wait for open transactions. */
    Optional<Long> committedOffset(String group, String topic) {
        var offsets = ask(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
        return Optional.ofNullable(offsets.get(new TopicPartition(topic, 0))).map(OffsetAndMetadata::offset);
    }

    /** Sets the offset of a group in partition 0. */
    void commitOffset(String group, String topic, long offset) {
        ask(admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
                .all());
    }

    KafkaProducer<String, String> producer(Map<String, Object> settings) {
        var config = new HashMap<>(settings);
        config.put("bootstrap.servers", bootstrap);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    private List<TopicPartition> partitions(String topic) {
        return ask(admin.describeTopics(List.of(topic)).allTopicNames()).get(topic).partitions().stream()
                .map(partition -> new TopicPartition(topic, partition.partition()))
                .toList();
    }

    private static ReadRecord read(ConsumerRecord<String, String> r) {
        Map<String, String> headers = new LinkedHashMap<>();
        for (Header header : r.headers()) {
            headers.put(header.key(), new String(header.value(), UTF_8));
        }
        return new ReadRecord(r.partition(), r.offset(), r.key(), r.value(), r.timestamp(), headers);
    }

    @Override
    public void close() {
        admin.close();
    }
}
