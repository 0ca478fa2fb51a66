/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.health;

import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.stream.javadsl.Sink;
import io.sluice.actors.subscription.Isolation;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.RecordFilter;
import io.sluice.actors.subscription.SlowReaderPolicy;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.actors.subscription.TopicSelection;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.connect.service.StoredConnector;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Counts the refused records of sinks in their dead-letter topics, so the count needs no worker and outlives every
 * task. Thread-safe.
 */
public final class DeadLetterTopics {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

    private record Partition(UUID topicId, int index) {}

    private final Node node;
    private final ServiceContext context;
    private final Map<Partition, RecentLetters> partitions = new ConcurrentHashMap<>();

    DeadLetterTopics(Node node, ServiceContext context) {
        this.node = node;
        this.context = context;
    }

    /** Empty if the connector names none, or if it does not exist. */
    public Optional<TopicInfo> topicOf(StoredConnector connector) {
        return Optional.ofNullable(connector.config().get("errors.deadletterqueue.topic.name"))
                .flatMap(name -> node.metadata().topic(name.strip()))
                .filter(topic -> !topic.internal());
    }

    /** Null while a partition has no leader. Never fails. */
    public CompletableFuture<List<Refusals>> count(StoredConnector connector) {
        List<CompletableFuture<RecentLetters>> read = topicOf(connector).stream()
                .flatMap(topic -> IntStream.range(0, topic.partitions().size()).mapToObj(index -> update(topic, index)))
                .toList();
        return CompletableFuture.allOf(read.toArray(CompletableFuture[]::new))
                .handle((done, failure) -> failure != null
                        ? null
                        : Refusals.merged(read.stream().flatMap(one -> one.join().of(connector.name()).stream())));
    }

    void retain(Collection<StoredConnector> connectors) {
        Set<UUID> used = new HashSet<>();
        connectors.forEach(connector -> topicOf(connector).ifPresent(topic -> used.add(topic.id())));
        partitions.keySet().removeIf(partition -> !used.contains(partition.topicId()));
    }

    private CompletableFuture<RecentLetters> update(TopicInfo topic, int index) {
        RecentLetters letters =
                partitions.computeIfAbsent(new Partition(topic.id(), index), added -> new RecentLetters());
        return node.backlogs().from(topic.name(), index, letters.moveTo(0, 0)).thenCompose(bounds -> {
            if (bounds == null) {
                return CompletableFuture.failedFuture(new IllegalStateException("no leader"));
            }
            long from = letters.moveTo(bounds.start(), bounds.highWatermark());
            if (from >= bounds.highWatermark()) {
                return completedFuture(letters);
            }
            return node.subscriptions()
                    .internal()
                    .subscribe(request(topic.name(), index, from))
                    .takeWhile(event -> event.nextOffset() < bounds.highWatermark(), true)
                    .takeWithin(READ_TIMEOUT)
                    .runWith(Sink.foreach(letters::add), context.system())
                    // Letters that could not be read still count.
                    .handle((done, failure) -> letters);
        });
    }

    private static SubscriptionRequest request(String topic, int partition, long offset) {
        return new SubscriptionRequest(
                List.of(new TopicSelection(topic, Set.of(partition))),
                StartPosition.resumed(Positions.of(topic, partition, offset)),
                Isolation.READ_UNCOMMITTED,
                RecordFilter.ALL,
                SlowReaderPolicy.PAUSE,
                SubscriptionRequest.DEFAULT_BUFFER);
    }
}
