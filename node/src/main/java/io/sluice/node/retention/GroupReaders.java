/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.retention;

import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.Reading;
import io.sluice.actors.group.coordinator.GroupCoordinatorService;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.share.ShareAccess;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.lag.GroupLags;
import io.sluice.security.access.SinkGroups;
import io.sluice.security.identity.UserText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Groups with members, the groups of queries and sinks, and queues. */
public record GroupReaders(Node node, GroupCoordinatorService coordinators) implements ReaderKind {
    @Override
    public InternalTopic topic() {
        return InternalTopic.CONSUMER_OFFSETS;
    }

    @Override
    public CompletionStage<List<Need>> needs(int shard, Set<ReplicaKey> partitions) {
        Map<PartitionKey, UUID> named = new HashMap<>();
        for (ReplicaKey key : partitions) {
            node.metadata()
                    .topic(key.topicId())
                    .ifPresent(topic -> named.put(new PartitionKey(topic.name(), key.partition()), topic.id()));
        }
        if (named.size() < partitions.size()) {
            return CompletableFuture.failedStage(new IllegalStateException("the nodes know different topics"));
        }
        SinkGroups sinks = node.security().sinkGroups();
        return sinks.loaded()
                .thenCompose(_ -> coordinators.readings(
                        shard, named, group -> !sinks.sinksOf(group).isEmpty()))
                .thenComposeAsync(readings -> GroupLags.all(readings.stream()
                        .map(reading -> need(reading, named.get(reading.partition())))
                        .toList()));
    }

    /** The leader of a partition knows how far a queue has come. One that has not begun may need everything. */
    private CompletableFuture<Need> need(Reading reading, UUID topicId) {
        ReplicaKey key = new ReplicaKey(topicId, reading.partition().partition());
        String name = UserText.quoted(reading.group());
        if (!reading.isQueue()) {
            return CompletableFuture.completedFuture(new Need(key, reading.offset(), "the group " + name));
        }
        var describe = new ShareRequest.Describe(new ShareKey(reading.group(), topicId, key.partition()));
        return node.service(ShareAccess.class)
                .ask(describe, NeedRelay.TIMEOUT_MS)
                .thenApply(queue -> {
                    if (queue.error() != ErrorCode.NONE) {
                        throw new IllegalStateException("the queue " + name + " has answered " + queue.error());
                    }
                    return new Need(key, Math.max(0, queue.startOffset()), "the queue " + name);
                });
    }
}
