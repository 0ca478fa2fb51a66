/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.leader;

import io.sluice.actors.download.Downloads;
import io.sluice.actors.share.QueueStart;
import io.sluice.actors.share.ShareConfig;
import io.sluice.actors.share.state.StateRequest;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogView;
import io.sluice.log.NotCachedException;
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
        if (policy.equals("earliest") || policy.equals("latest")) {
            return CompletableFuture.completedFuture(
                    policy.equals("earliest") ? view.logStartOffset() : config.endOf(view));
        }
        QueueStart start = policy.equals(ShareConfig.CREATION)
                ? node.starts().apply(share.key)
                : new QueueStart(config.endOf(view), Math.max(0, nowMs - ageMs(policy)));
        QueueStart known = start.within(view);
        if (start.sinceMs() == QueueStart.NO_TIME) {
            return CompletableFuture.completedFuture(known.offset());
        }
        Downloads.Read<Long> search = () -> known.offsetIn(share.partition.view());
        // A group that has started before does not use the result, so it must not depend on the disk or the store.
        return node.states()
                .ask(new StateRequest.Summarize(share.key, view.logStartOffset()))
                .thenCompose(stored -> stored.error() == ErrorCode.NONE
                                && stored.summary().startOffset() >= 0
                        ? CompletableFuture.completedFuture(stored.summary().startOffset())
                        : Downloads.retry(node.background(), timeoutMs, search));
    }

    private static long ageMs(String policy) {
        return TimeUnit.MILLISECONDS.convert(Duration.parse(policy.substring(BY_DURATION.length())));
    }
}
