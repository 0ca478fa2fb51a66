/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.sharding.EntityIds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node that is about to stop has other brokers lead what it leads. It stays until they do, not just until it leads no longer: whoever wins may first have to
 * fetch the last records from here, and clients that come here are told where to go.
 */
final class HandOver {
    private static final Logger LOG = LoggerFactory.getLogger(HandOver.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(20);
    private static final long TIMEOUT_MS = 5_000;

    /** A follower that has not taken over by then is asked again, or another one is. */
    private static final int CHECKS_A_ROUND = 10;

    private final NodeParts parts;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final Set<TopicPartition> pending = new HashSet<>();
    private int checks;

    HandOver(NodeParts parts) {
        this.parts = parts;
    }

    /** Completes when others lead what was led here, where others could, or after some time. */
    CompletionStage<Void> run() {
        pending.addAll(led());
        if (!pending.isEmpty()) {
            LOG.info("handing over the leadership of {} partitions", pending.size());
        }
        check();
        return done.orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS).exceptionally(slow -> {
            LOG.warn("could not hand over all partitions in time: this node still leads {}", led().size());
            return null;
        });
    }

    private void check() {
        pending.removeIf(this::isLedElsewhere);
        pending.addAll(led());
        if (pending.isEmpty()) {
            done.complete(null);
        } else if (!done.isDone()) {
            if (checks++ % CHECKS_A_ROUND == 0) {
                pending.forEach(this::handOver);
            }
            parts.system.scheduler().scheduleOnce(CHECK_INTERVAL, this::check, parts.system.executionContext());
        }
    }

    private void handOver(TopicPartition partition) {
        parts.partitions.tell(
                partition.topicId(), partition.partition(), new PartitionCommand.HandOver(others(partition)));
    }

    /** Also what nobody else can lead any more: it is deleted, or the others are gone. */
    private boolean isLedElsewhere(TopicPartition partition) {
        int leader = parts.leaderships
                .leader(partition.topicId(), partition.partition())
                .broker();
        return (leader >= 0 && leader != parts.options.settings().nodeId())
                || others(partition).isEmpty();
    }

    /** What this node leads and another live one could. */
    private List<TopicPartition> led() {
        List<TopicPartition> all = new ArrayList<>();
        parts.partitions.forEachReplica((handle, actor) -> {
            TopicPartition partition = handle.partition();
            if (parts.partitions.leader(partition.topicId(), partition.partition()) == handle
                    && !others(partition).isEmpty()) {
                all.add(partition);
            }
        });
        return all;
    }

    private List<Integer> others(TopicPartition partition) {
        Set<Integer> alive = parts.peers.brokers();
        return replicas(parts.images.image(), partition).stream()
                .filter(alive::contains)
                .toList();
    }

    private List<Integer> replicas(ClusterImage image, TopicPartition partition) {
        if (partition.topicId().equals(EntityIds.METADATA_TOPIC_ID)) {
            return parts.voters.ids();
        }
        return image.topic(partition.topicId())
                .map(topic -> inTurn(image, topic.id(), topic.partitions().get(partition.partition())))
                .orElse(List.of());
    }

    /** The preferred leader, its successor, and then the other voters. */
    private List<Integer> inTurn(ClusterImage image, UUID topicId, PartitionInfo partition) {
        int preferred = partition.expected().get(0);
        int successor = parts.successors.of(image, topicId, partition).orElse(preferred);
        return partition.replicas().stream()
                .sorted(Comparator.comparing((Integer broker) -> broker != preferred)
                        .thenComparing(broker -> broker != successor))
                .toList();
    }
}
