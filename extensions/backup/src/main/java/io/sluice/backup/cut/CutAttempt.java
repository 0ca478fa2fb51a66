/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.cut;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.backup.cut.CutRequest.Step;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.TierImage;
import io.sluice.cluster.sharding.EntityIds;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/** One attempt of the coordinator at a cut. It assigns each partition to one node, which must lead it throughout. */
final class CutAttempt {
    /** Sends a request to a node. */
    @FunctionalInterface
    interface Calls {
        CompletableFuture<Void> ask(int node, CutRequest request);
    }

    /** What a topic's logs depend on. */
    private record Layout(int partitions, boolean tiered, int generation) {}

    final CutId id;

    private final ServiceContext context;
    private final Calls calls;
    private final PartitionHandle metadata;
    private final ClusterImage planned;
    private final Map<Integer, List<TopicPartition>> partitionsByNode = new TreeMap<>();

    CutAttempt(CutId id, Node node, ServiceContext context, Calls calls) throws IOException {
        this.id = id;
        this.context = context;
        this.calls = calls;
        this.metadata = context.partitions().leader(EntityIds.METADATA_TOPIC_ID, 0);
        this.planned = context.images().image();
        if (metadata == null) {
            throw new IOException("node " + node.id() + " is no longer the controller");
        }
        for (TopicInfo topic : planned.topics().values()) {
            for (int index = 0; index < topic.partitions().size(); index++) {
                TopicPartition partition = new TopicPartition(topic.id(), topic.name(), index);
                int leader = node.leadership(topic.id(), index).brokerId();
                if (leader < 0) {
                    throw new IOException(partition + " has no leader; see sluice cluster status");
                }
                partitionsByNode
                        .computeIfAbsent(leader, any -> new ArrayList<>())
                        .add(partition);
            }
        }
    }

    /** Blocks. After a failure, the nodes may stay paused until {@link #release}. */
    Cut run() throws IOException, InterruptedException {
        await(askAll(Step.BEGIN));
        await(onAllNodes(this::prepare));
        requireSameTopics(context.images().image());

        long beganNanos = System.nanoTime();
        await(askAll(Step.PAUSE));
        long timeMs = context.options().clock().millis();
        ClusterImage image = newestImage();
        await(askAll(Step.RESUME));
        Duration pause = Duration.ofNanos(System.nanoTime() - beganNanos);

        requireSameTopics(image);
        await(askAll(Step.CONFIRM));
        await(PartitionCut.confirm(metadata, image.offset()));
        return new Cut(image, timeMs, pause, Collections.unmodifiableMap(partitionsByNode));
    }

    void release() {
        var unused = askAll(Step.RELEASE);
    }

    private CompletableFuture<Void> prepare(int node) {
        List<ReplicaKey> keys = partitionsByNode.get(node).stream()
                .map(partition -> new ReplicaKey(partition.topicId(), partition.partition()))
                .toList();
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (int from = 0; from < keys.size(); from += CutRequest.PARTITIONS_MAX) {
            List<ReplicaKey> page = keys.subList(from, Math.min(keys.size(), from + CutRequest.PARTITIONS_MAX));
            done = done.thenCompose(previous -> calls.ask(node, new CutRequest(Step.PREPARE, id, page)));
        }
        return done;
    }

    /** Another node may have acted on a change that this one has not replayed yet. */
    private ClusterImage newestImage() throws IOException, InterruptedException {
        ClusterImage image = await(context.images()
                .atLeast(metadata.view().logEndOffset())
                .toCompletableFuture()
                .completeOnTimeout(null, CutCalls.TIMEOUT_MS, TimeUnit.MILLISECONDS));
        if (image == null) {
            throw new IOException("the controller can't commit the cluster's metadata");
        }
        return image;
    }

    private void requireSameTopics(ClusterImage image) throws IOException {
        if (!layouts(image).equals(layouts(planned))) {
            throw new IOException("topics were created, deleted or changed meanwhile");
        }
    }

    private static Map<UUID, Layout> layouts(ClusterImage image) {
        return image.topics().values().stream()
                .collect(Collectors.toMap(
                        TopicInfo::id,
                        topic -> new Layout(
                                topic.partitions().size(),
                                TierImage.isEnabled(topic.configs()),
                                image.tier().generation(topic.id()))));
    }

    private CompletableFuture<Void> askAll(Step step) {
        return onAllNodes(node -> calls.ask(node, new CutRequest(step, id)));
    }

    /** Fails with the first failure, so that no node stays paused for a cut that is lost. */
    private CompletableFuture<Void> onAllNodes(Function<Integer, CompletableFuture<Void>> call) {
        // This node comes last, because its own work begins on the calling thread.
        CompletableFuture<?>[] answers = partitionsByNode.keySet().stream()
                .sorted(Comparator.comparing(node -> node == id.coordinator()))
                .map(call)
                .toArray(CompletableFuture[]::new);
        CompletableFuture<Void> all = CompletableFuture.allOf(answers);
        for (CompletableFuture<?> answer : answers) {
            var unused = answer.exceptionally(failure -> {
                all.completeExceptionally(failure);
                return null;
            });
        }
        return all;
    }

    private static <T> T await(CompletableFuture<T> result) throws IOException, InterruptedException {
        try {
            return result.get();
        } catch (ExecutionException failure) {
            throw new IOException(failure.getCause().getMessage(), failure);
        }
    }
}
