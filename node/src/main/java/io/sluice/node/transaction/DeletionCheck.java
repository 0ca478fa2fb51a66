/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.transaction;

import io.sluice.cluster.metadata.MetadataImage;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Tells a deleted topic from a new one that this node has not heard of yet. Both are missing from its metadata, but dropping
 * a marker of the new one would leave a transaction open for ever. Thread-safe.
 */
public final class DeletionCheck {
    private final Supplier<? extends MetadataImage> images;
    private final Supplier<CompletionStage<Boolean>> catchUp;
    private final Map<UUID, CompletableFuture<Boolean>> running = new ConcurrentHashMap<>();

    /** @param catchUp completes with true when this node has all metadata that was committed before the call */
    public DeletionCheck(Supplier<? extends MetadataImage> images, Supplier<CompletionStage<Boolean>> catchUp) {
        this.images = images;
        this.catchUp = catchUp;
    }

    /**
     * Completes with true if the topic is certainly deleted.
     *
     * @param topicId of a topic that has existed
     */
    public CompletionStage<Boolean> isDeleted(UUID topicId) {
        if (!isMissing(topicId)) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Boolean> check = new CompletableFuture<>();
        CompletableFuture<Boolean> earlier = running.putIfAbsent(topicId, check);
        if (earlier != null) {
            return earlier;
        }
        catchUp.get().whenComplete((current, failure) -> {
            running.remove(topicId);
            check.complete(failure == null && current && isMissing(topicId));
        });
        return check;
    }

    private boolean isMissing(UUID topicId) {
        return images.get().topic(topicId).isEmpty();
    }
}
