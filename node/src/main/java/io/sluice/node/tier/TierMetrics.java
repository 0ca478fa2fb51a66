/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.tier;

import io.sluice.log.BatchTimes;
import io.sluice.log.LogView;
import io.sluice.log.tier.Tier;
import io.sluice.log.tier.TieredView;
import io.sluice.node.ServiceContext;
import io.sluice.node.metrics.Meters;
import java.io.IOException;
import java.time.Duration;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The metrics of tiered storage; the names are in {@code docs/reference/metrics.md}. None of them asks the store. */
public final class TierMetrics {
    public static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(TierMetrics.class);

    private final ServiceContext node;
    private final NodeTier tier;
    private volatile long oldestPendingMs = Long.MAX_VALUE;
    private volatile int blockedPartitions;

    public TierMetrics(ServiceContext node, NodeTier tier) {
        this.node = node;
        this.tier = tier;
    }

    public void register() {
        Meters meters = node.meters();
        CheckedStore store = tier.checkedStore();
        meters.gauge(
                "tier.local.bytes",
                "bytes of tiered topics on this node's disk",
                () -> replicas()
                        .mapToLong(replica -> replica.view().sizeBytes())
                        .sum());
        meters.gauge(
                "tier.tiered.bytes",
                "bytes in the store, of the partitions led here",
                () -> leaders()
                        .mapToLong(leader -> leader.view().tier().bytes())
                        .sum());
        meters.gauge(
                "tier.pending.bytes",
                "bytes not yet in the store, of the partitions led here",
                () -> leaders()
                        .mapToLong(leader -> leader.view().pendingBytes())
                        .sum());
        meters.gauge(
                "tier.pending.age.seconds",
                "age of the oldest record that is not yet in the store",
                () -> Math.max(0, node.options().clock().millis() - oldestPendingMs) / 1e3);
        meters.gauge(
                "tier.store.failing",
                "1 if the store can't be used, 0 if it can",
                () -> store.outages.isFailing() ? 1 : 0);
        meters.gauge(
                "tier.uploads.throttled",
                "uploads held back by remote.log.manager.copy.max.bytes.per.second",
                () -> ofTier(used -> used.uploadRate().waiting()));
        meters.gauge(
                "tier.downloads.throttled",
                "downloads held back by remote.log.manager.fetch.max.bytes.per.second",
                () -> ofTier(used -> used.downloadRate().waiting()));
        meters.gauge(
                "tier.partitions.blocked",
                "partitions in which an open transaction holds back an upload",
                () -> blockedPartitions);
        meters.gauge(
                "tier.partitions.stopped",
                "partitions that upload nothing because of damage or a manifest that does not fit",
                () -> ofTier(used -> used.stoppedPartitions().get()));
        meters.counter("tier.uploaded.bytes", "bytes written to the store", store.uploadedBytes);
        meters.counter("tier.downloaded.bytes", "bytes read from the store", store.downloadedBytes);
        meters.counter(
                "tier.requests.failed", "failed requests to the store and failed checks of it", store.outages.failures);
        meters.gauge("tier.cache.bytes", "bytes of downloaded records on the disk", tier::cacheBytes);
        meters.counterOf(
                "tier.cache.refused",
                "times that a reader waited for room in the cache (sluice.tier.cache.bytes)",
                tier,
                source -> source.ifUsed().map(used -> used.chunks().refusals()).orElse(0L));
        meters.counter(
                "tier.evicted.bytes",
                "bytes of uploaded segments deleted early to free the disk (sluice.disk.high.percent)",
                tier.relief.evictedBytes);
        meters.counter(
                "tier.rolls",
                "segments closed early so that they can be uploaded and free the disk",
                tier.relief.rolls);
        meters.gauge(
                "tier.cleanups.pending",
                "deleted or no longer tiered topics whose objects are still to be deleted",
                () -> node.images().image().tier().ended().size());
    }

    private long ofTier(ToLongFunction<Tier> value) {
        return tier.ifUsed().map(value::applyAsLong).orElse(0L);
    }

    private Stream<TieredReplica> replicas() {
        return tier.ifUsed().isEmpty() ? Stream.empty() : TieredReplica.all(node.partitions()).stream();
    }

    private Stream<TieredReplica> leaders() {
        return replicas().filter(replica -> replica.handle().leads());
    }

    /** Finds out what needs local files to be read. Blocks. */
    public synchronized void sample() {
        long oldestMs = Long.MAX_VALUE;
        int blocked = 0;
        for (TieredReplica leader : leaders().toList()) {
            TieredView view = leader.view();
            try {
                long timeMs = BatchTimes.firstFrom(view.local(), view.tier().endOffset(), LogView.Bound.LOG_END);
                oldestMs = timeMs < 0 ? oldestMs : Math.min(oldestMs, timeMs);
                blocked += isBlocked(leader) ? 1 : 0;
            } catch (IOException gone) {
                LOG.debug("{} is left to the next sample", leader.handle().partition(), gone);
            }
        }
        oldestPendingMs = oldestMs;
        blockedPartitions = blocked;
    }

    /** Whether a complete and committed segment reaches beyond the last stable offset. */
    private static boolean isBlocked(TieredReplica leader) throws IOException {
        TieredView view = leader.view();
        return view.lastStableOffset() < view.highWatermark()
                && leader.completeSegments().stream()
                        .anyMatch(segment -> segment.endOffset() > view.lastStableOffset()
                                && segment.endOffset() <= view.highWatermark());
    }
}
