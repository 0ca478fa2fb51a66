/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import akka.actor.typed.Behavior;
import io.sluice.actors.partition.AppendValidator;
import io.sluice.actors.partition.LeaderService;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.AppendResult.Rejected;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import io.sluice.node.TopicValidation;
import io.sluice.node.retention.DefaultRetention;
import io.sluice.node.retention.MissedRecords;
import io.sluice.node.retention.NewQueues;
import io.sluice.node.retention.ReaderKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** What runs at the leaders of this node's internal partitions. It is complete before any partition starts. Thread-safe. */
final class NodeServices implements LeaderService {
    private final Map<String, LeaderService> byTopic = new ConcurrentHashMap<>();
    private final List<Service.Instance> instances = new CopyOnWriteArrayList<>();
    private final List<Object> parts = new CopyOnWriteArrayList<>();
    private volatile Node node;

    void add(String topic, LeaderService service) {
        if (byTopic.putIfAbsent(topic, service) != null) {
            throw new IllegalArgumentException("two services use the topic " + topic);
        }
    }

    /** Opens them in the given order, so that a service can use the earlier ones. */
    void open(List<Service> services, Node node, ServiceContext context, ReaderKind groups) {
        this.node = node;
        parts.add(new MissedRecords(context.meters(), context.options().clock()));
        for (Service service : services) {
            Service.Instance instance = service.open(node, context);
            service.topics().forEach(topic -> add(topic.topic(), instance));
            instances.add(instance);
            parts.addAll(instance.parts());
        }
        var retention = new DefaultRetention(
                node,
                context,
                Stream.concat(Stream.of(groups), all(ReaderKind.class)).toList(),
                find(NewQueues.class));
        instances.add(retention);
        parts.add(retention);
    }

    Node node() {
        return node;
    }

    void started(Service.Scheduler scheduler) {
        instances.forEach(instance -> instance.started(scheduler));
    }

    CompletionStage<Void> drain() {
        return CompletableFuture.allOf(instances.stream()
                .map(instance -> instance.drain().toCompletableFuture())
                .toArray(CompletableFuture[]::new));
    }

    <T> Stream<T> all(Class<T> type) {
        return parts.stream().filter(type::isInstance).map(type::cast);
    }

    <T> Optional<T> find(Class<T> type) {
        for (Object part : parts) {
            if (type.isInstance(part)) {
                return Optional.of(type.cast(part));
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<Behavior<Void>> at(PartitionHandle leader) {
        String topic = leader.partition().topic();
        boolean ofClient = node.internalTopics()
                .named(topic)
                .filter(internal -> !internal.isInUse(node.metadata()))
                .isPresent();
        return ofClient ? Optional.empty() : byTopic.getOrDefault(topic, NONE).at(leader);
    }

    @Override
    public Optional<AppendValidator> validator(TopicPartition partition) {
        return node.metadata().topic(partition.topicId()).flatMap(this::validatorOf);
    }

    /** The owner of a topic can change while a producer runs, so the leader decides. */
    private Optional<AppendValidator> validatorOf(TopicInfo topic) {
        if (node.internalTopics().owns(topic)) {
            var refusal =
                    new Rejected(ErrorCode.INVALID_TOPIC_EXCEPTION, "only the broker may write to " + topic.name());
            return Optional.of(batches -> CompletableFuture.completedFuture(refusal));
        }
        return find(TopicValidation.class).flatMap(validation -> validation.validator(topic));
    }
}
