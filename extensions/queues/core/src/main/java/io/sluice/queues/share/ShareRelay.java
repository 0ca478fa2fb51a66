/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import io.sluice.actors.share.ShareAccess;
import io.sluice.actors.share.ShareMetrics;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.share.leader.SharePartitions;
import io.sluice.cluster.config.GroupConfigs;
import io.sluice.cluster.membership.Leaderships;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.relay.RelayLink;
import io.sluice.cluster.relay.RequestRelay;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogConfig;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Sends requests to share partitions, on this node or another, and serves those of other nodes. */
public final class ShareRelay implements ShareAccess {
    private final RequestRelay<ShareRequest<?>, ShareResponse> relay;
    private final Leaderships leaderships;
    private final Supplier<? extends MetadataImage> images;
    private final int maxDelayMs;
    private final Function<MetadataImage.TopicInfo, LogConfig> configs;
    private final ShareMetrics metrics;

    public ShareRelay(
            SharePartitions partitions,
            Leaderships leaderships,
            Supplier<? extends MetadataImage> images,
            RelayLink link,
            int maxDelayMs,
            Function<MetadataImage.TopicInfo, LogConfig> configs,
            ShareMetrics metrics) {
        this.relay = new RequestRelay<>(new ShareService(partitions), link);
        this.leaderships = leaderships;
        this.images = images;
        this.maxDelayMs = maxDelayMs;
        this.configs = configs;
        this.metrics = metrics;
    }

    @Override
    @SuppressWarnings("unchecked") // a request is answered with its own response type
    public <R extends ShareResponse> CompletableFuture<R> ask(ShareRequest<R> request, int timeoutMs) {
        Optional<String> disabled = ShareConfigs.whyDisabled(images.get());
        if (disabled.isPresent()) {
            return CompletableFuture.completedFuture(request.failed(ErrorCode.UNSUPPORTED_VERSION, disabled.get()));
        }
        Optional<String> refusal = whyNotDelayed(request);
        if (refusal.isPresent()) {
            metrics.refusedDelays.increment();
            return CompletableFuture.completedFuture(request.failed(ErrorCode.INVALID_REQUEST, refusal.get()));
        }
        int broker = leaderships
                .leader(request.key().topicId(), request.key().partition())
                .broker();
        return (CompletableFuture<R>) relay.ask(broker, request, timeoutMs);
    }

    private Optional<String> whyNotDelayed(ShareRequest<?> request) {
        if (!(request instanceof ShareRequest.Acknowledge acknowledge) || !acknowledge.hasDelay()) {
            return Optional.empty();
        }

        return acknowledge.longestDelayMs() > maxDelayMs
                ? Optional.of("A delay must be at most " + maxDelayMs + " ms (" + GroupConfigs.MAX_DELAY + ").")
                : images.get()
                        .topic(request.key().topicId())
                        .map(configs)
                        .filter(config -> config.delete()
                                && config.retentionMs() >= 0
                                && acknowledge.longestDelayMs() >= config.retentionMs())
                        .map(config -> "A delay must be shorter than the topic's retention.ms of "
                                + config.retentionMs() + ", which would delete the record before it is due.");
    }
}
