/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.leader;

import io.sluice.actors.download.Downloads;
import io.sluice.actors.share.ShareConfig;
import io.sluice.actors.share.state.StateRequest;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogView;
import io.sluice.log.NotCachedException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Chooses where a group starts to read a partition: {@code share.auto.offset.reset}. */
final class OffsetReset {
    private static final String BY_DURATION = "by_duration:";

    private OffsetReset() {}

    /**
     * @return fails with a {@link NotCachedException}, possibly as its cause, if the object store has not answered in time
     */
    static CompletionStage<Long> initialOffset(ShareHandle share, ShareContext node, long nowMs, long timeoutMs) {
        ShareConfig config = node.configs().apply(share.key.group());
        String policy = config.offsetReset();
        LogView view = share.partition.view();
        if (!policy.startsWith(BY_DURATION)) {
            return CompletableFuture.completedFuture(
                    policy.equals("earliest") ? view.logStartOffset() : config.endOf(view));
        }
        Downloads.Read<Long> search = () -> search(config, share.partition.view(), nowMs);
        if (view.localStartOffset() == view.logStartOffset()) {
            return Downloads.retry(node.background(), timeoutMs, search);
        }
        // A group that has started before does not use the result, so it must not depend on the store.
        return node.states()
                .ask(new StateRequest.Summarize(share.key, view.logStartOffset()))
                .thenCompose(stored -> stored.error() == ErrorCode.NONE
                                && stored.summary().startOffset() >= 0
                        ? CompletableFuture.completedFuture(stored.summary().startOffset())
                        : Downloads.retry(node.background(), timeoutMs, search));
    }

    private static long search(ShareConfig config, LogView view, long nowMs) throws IOException {
        Duration age = Duration.parse(config.offsetReset().substring(BY_DURATION.length()));
        LogView.TimestampedOffset found =
                view.offsetForTimestamp(Math.max(0, nowMs - TimeUnit.MILLISECONDS.convert(age)), config.bound());
        return found == null ? config.endOf(view) : found.offset();
    }
}
