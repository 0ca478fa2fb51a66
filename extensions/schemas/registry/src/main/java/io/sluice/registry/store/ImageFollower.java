/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.store;

import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import io.sluice.node.metrics.Meters;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Keeps this node's image up to date. The topic of another registry can come, go and come again. Thread-safe. */
public final class ImageFollower {
    private final Node node;
    private final ServiceContext context;
    private final RegistryLimits limits;

    /** Null while there is no topic. */
    private volatile TopicReplay replay;

    public ImageFollower(Node node, ServiceContext context, RegistryLimits limits) {
        this.node = node;
        this.context = context;
        this.limits = limits;
        Meters meters = context.meters();
        meters.gauge("schemas.versions", "versions of all subjects", this::versionCount);
        meters.gauge("schemas.bytes", "size of all schemas and settings", () -> replay == null ? 0 : image().size());
        meters.gauge("schemas.unreadable.records", "records of _schemas that were skipped", this::skipped);
    }

    public void start() {
        context.images().subscribe(image -> follow());
        follow();
    }

    public RegistryImage image() {
        TopicReplay current = replay;
        return current == null ? RegistryImage.EMPTY : current.image();
    }

    /** Loads none of the image's classes on a node without schemas. */
    int versionCount() {
        return replay == null ? 0 : image().versionCount();
    }

    public long skipped() {
        TopicReplay current = replay;
        return current == null ? 0 : current.skipped();
    }

    /** Completes with whether the image got all records below an offset in time. */
    public CompletableFuture<Boolean> reach(long offset) {
        TopicReplay current = follow();
        return current == null ? CompletableFuture.completedFuture(false) : current.reach(offset);
    }

    /** Another node may just have created the topic, or taken it over. Completes with whether that is now known here. */
    public CompletableFuture<Boolean> catchUpWithMetadata() {
        int timeoutMs = limits.value(RegistryLimits.TIMEOUT_MS);
        return node.quorum(timeoutMs)
                .thenCompose(quorum -> quorum.error() == ErrorCode.NONE
                        ? context.images().atLeast(quorum.highWatermark()).thenApply(image -> true)
                        : CompletableFuture.completedFuture(false))
                .toCompletableFuture()
                .completeOnTimeout(false, timeoutMs, TimeUnit.MILLISECONDS);
    }

    private synchronized TopicReplay follow() {
        UUID topicId =
                node.metadata().topic(SchemasTopic.NAME).map(TopicInfo::id).orElse(null);
        if (replay != null && !replay.topicId().equals(topicId)) {
            replay.stop();
            replay = null;
        }
        if (replay == null && topicId != null) {
            replay = new TopicReplay(node, topicId, limits);
            replay.start(context);
        }
        return replay;
    }
}
