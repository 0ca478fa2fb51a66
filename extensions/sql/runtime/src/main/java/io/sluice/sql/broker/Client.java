/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.broker;

import io.sluice.sql.SqlException;
import io.sluice.sql.broker.RequestException.Reason;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The cluster under one login. Calls block, and the broker decides the rights. Thread-safe. */
public final class Client {
    /** The broker that has answered may have been behind this node. Subscriptions check their rights as often. */
    private static final Duration DESCRIPTION_AGE = Duration.ofSeconds(1);

    private record Described(long metadata, Deadline expiry, Map<String, TopicDescription> topics) {}

    private final Admin admin;
    private final TopicWriter writer;
    private volatile Described described;

    public Client(Map<String, Object> settings) {
        this.writer = new TopicWriter(settings);
        this.admin = Admin.create(settings);
    }

    /** Throws the cause of a failure. Kafka's clients have time limits of their own. */
    public static <T> T await(Future<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new KafkaException(e.getCause());
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    public Admin admin() {
        return admin;
    }

    /** With the operations that this login may perform. Empty if it does not exist. */
    public Optional<TopicDescription> topic(String name) {
        try {
            DescribeTopicsOptions options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
            return Optional.of(
                    await(admin.describeTopics(List.of(name), options).allTopicNames())
                            .get(name));
        } catch (UnknownTopicOrPartitionException | InvalidTopicException missing) {
            return Optional.empty();
        }
    }

    /** Where the requests of this login keep descriptions, until the node's metadata changes. */
    Map<String, TopicDescription> described(long metadata) {
        Described kept = described;
        if (kept == null || kept.metadata() != metadata || kept.expiry().hasPassed()) {
            kept = new Described(metadata, Deadline.after(DESCRIPTION_AGE), new ConcurrentHashMap<>());
            described = kept;
        }
        return kept.topics();
    }

    /** @throws SqlException if it does not exist */
    public TopicDescription existing(String name) {
        return topic(name).orElseThrow(() -> new SqlException("The topic " + name + " does not exist"));
    }

    /** The topics that this login may describe. */
    public Set<String> topics() {
        return await(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
    }

    /** Returns when the topic can be described. It may exist already. */
    public void create(NewTopic topic) {
        try {
            await(admin.createTopics(List.of(topic)).all());
        } catch (TopicExistsException there) {
            // another process was faster
        }
        if (!Deadline.after(Duration.ofSeconds(15))
                .await(() -> topic(topic.name()).isPresent())) {
            throw new RequestException(
                    Reason.UNAVAILABLE, "The new topic " + topic.name() + " is not ready. Try again");
        }
    }

    /** The settings that a topic would get. Empty if it exists, or if this login may not create it or see them. */
    public Optional<Config> settingsOfNew(NewTopic topic) {
        try {
            return Optional.of(await(admin.createTopics(List.of(topic), new CreateTopicsOptions().validateOnly(true))
                    .config(topic.name())));
        } catch (TopicExistsException | TopicAuthorizationException unknown) {
            return Optional.empty();
        }
    }

    public static List<TopicPartition> partitions(TopicDescription topic) {
        return topic.partitions().stream()
                .map(partition -> new TopicPartition(topic.name(), partition.partition()))
                .toList();
    }

    /** In the form that the node uses. */
    public static UUID id(TopicDescription topic) {
        return new UUID(
                topic.topicId().getMostSignificantBits(), topic.topicId().getLeastSignificantBits());
    }

    /** The replicas of a topic that is derived from this one. Up to three are left to the cluster (-1), so that it gains them as nodes join. */
    public static short replicasLike(TopicDescription topic) {
        return replicas(topic) > 3 ? replicas(topic) : -1;
    }

    public static short replicas(TopicDescription topic) {
        return (short) topic.partitions().get(0).replicas().size();
    }

    public Map<TopicPartition, Long> offsets(
            Collection<TopicPartition> partitions, OffsetSpec which, IsolationLevel isolation) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        await(admin.listOffsets(
                                partitions.stream()
                                        .collect(Collectors.toMap(partition -> partition, partition -> which)),
                                new ListOffsetsOptions(isolation))
                        .all())
                .forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }

    /** Returns when all are written. */
    public void write(TopicDescription topic, List<ProducerRecord<byte[], byte[]>> records) {
        writer.write(topic, records);
    }

    public void close() {
        admin.close(Duration.ZERO);
        writer.close();
    }
}
