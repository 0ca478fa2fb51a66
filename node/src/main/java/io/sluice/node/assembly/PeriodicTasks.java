/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import akka.actor.Cancellable;
import akka.actor.Scheduler;
import akka.actor.typed.ActorRef;
import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.node.Exposure;
import io.sluice.node.Node;
import io.sluice.node.directory.DiskGuard;
import io.sluice.node.lag.Backlogs;
import io.sluice.node.lag.GroupLags;
import io.sluice.node.metrics.SubscriptionLosses;
import io.sluice.node.port.NodePorts;
import io.sluice.node.retention.MissedRecords;
import io.sluice.node.tier.TierCleanup;
import io.sluice.node.tier.TierMetrics;
import io.sluice.settings.BrokerSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContext;

/** The work that a running node does at intervals: retention, compaction, claims, reports and the lag of groups. */
final class PeriodicTasks {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTasks.class);
    private static final Duration RESERVE_INTERVAL = Duration.ofSeconds(5);
    private static final Duration LOSSES_INTERVAL = Duration.ofSeconds(5);
    private static final Duration CLAIM_INTERVAL = Duration.ofSeconds(5);

    private static final Duration TIER_INTERVAL = Duration.ofSeconds(1);
    private static final Duration REPLICAS_INTERVAL = Duration.ofMillis(500);

    private final Node node;
    private final NodeParts parts;
    private final BrokerSettings settings;
    private final Backlogs backlogs;
    private final Map<Duration, List<Runnable>> tasks = new HashMap<>();
    private final List<Cancellable> tickers = new CopyOnWriteArrayList<>();

    PeriodicTasks(Node node, NodeParts parts, Backlogs backlogs) {
        this.node = node;
        this.parts = parts;
        this.settings = parts.options.settings();
        this.backlogs = backlogs;
    }

    void start() {
        Duration maintenance = Duration.ofMillis(settings.logRetentionCheckIntervalMs());
        every(maintenance, () -> parts.partitions.forEachReplica(PeriodicTasks::maintain));
        every(Duration.ofMillis(settings.intValue("producer.id.expiration.check.interval.ms")), this::expireProducers);
        every(RESERVE_INTERVAL, () -> parts.background.execute(this::refillReserve));
        parts.background.execute(parts.disk::check);
        every(DiskGuard.CHECK_INTERVAL, () -> parts.background.execute(parts.disk::check));
        every(CLAIM_INTERVAL, () -> parts.keeper.claimPreferred(parts.images.image()));
        every(REPLICAS_INTERVAL, () -> {
            parts.reporter.report();
            parts.missingReplicas.look();
            parts.keeper.placeMissing(parts.images.image());
        });
        parts.keeper.removeReplicas(parts.images.image());
        if (settings.logCleanerEnable()) {
            every(Duration.ofMillis(settings.logCleanerBackoffMs()), this::compact);
        }
        every(LOSSES_INTERVAL, new SubscriptionLosses(parts.subscriptionMeters)::check);
        watchGroups();
        watchTier();
        parts.services.started(this::every);
    }

    /** Starts before the other tasks: a node with an expired certificate can only join after it has loaded a new one. */
    void watchPorts() {
        if (parts.ports.exposure().level() == Exposure.Level.PUBLIC) {
            every(NodePorts.REMINDER_INTERVAL, parts.ports::report);
        }
        long reloadMs = settings.longValue("sluice.tls.reload.interval.ms");
        if (reloadMs > 0) {
            parts.ports
                    .allTls()
                    .forEach(tls -> every(Duration.ofMillis(reloadMs), () -> parts.background.execute(tls::reload)));
        }
    }

    /** Every append does this too, but a node may get none. */
    private void refillReserve() {
        try {
            parts.reserve.refill();
        } catch (IOException failure) {
            LOG.warn("could not refill the disk reserve: {}", failure.toString());
        }
    }

    private void watchGroups() {
        GroupLags lags = new GroupLags(
                parts.groups.coordinators,
                backlogs,
                parts.options.metrics(),
                parts.options.clock(),
                GroupLags.Limits.of(settings),
                (lag, records) -> node.service(MissedRecords.class).add("group", lag.group(), lag.topic(), records));
        GroupLags.interval(settings).ifPresent(interval -> every(interval, lags::look));
    }

    private void watchTier() {
        every(TIER_INTERVAL, parts.tier::watchStore);
        every(TIER_INTERVAL, TierCleanup.of(parts.context, parts.tier, parts.controllers::isHere)::proceed);
        TierMetrics metrics = new TierMetrics(parts.context, parts.tier);
        metrics.register();
        every(TierMetrics.SAMPLE_INTERVAL, () -> parts.background.execute(metrics::sample));
    }

    void stop() {
        tickers.forEach(Cancellable::cancel);
    }

    /** Tasks with the same interval share a timer, because waking up is most of what an idle node does. */
    private synchronized void every(Duration interval, Runnable task) {
        List<Runnable> group = tasks.computeIfAbsent(interval, first -> new CopyOnWriteArrayList<>());
        group.add(task);
        if (group.size() == 1) {
            tickers.add(
                    repeat(parts.system.classicSystem().scheduler(), parts.system.executionContext(), interval, group));
        }
    }

    static Cancellable repeat(Scheduler scheduler, ExecutionContext executor, Duration interval, List<Runnable> group) {
        // A setting may be 0, and Akka would then repeat the task without a pause.
        Duration delay = interval.isZero() ? Duration.ofMillis(1) : interval;
        return scheduler.scheduleWithFixedDelay(delay, delay, () -> group.forEach(PeriodicTasks::run), executor);
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RejectedExecutionException stopping) {
            LOG.debug("a periodic task was refused", stopping);
        } catch (RuntimeException failure) {
            LOG.error("a periodic task has failed, and will run again", failure);
        }
    }

    /** Only the partitions in which a producer may be due get a message. */
    private void expireProducers() {
        long dueMs = parts.options.clock().millis()
                - parts.logs.limits().producerIdExpirationMs().getAsLong();
        parts.partitions.forEachReplica((handle, actor) -> {
            if (handle.view().producersSeenSinceMs() <= dueMs) {
                actor.tell(PartitionCommand.Maintain.INSTANCE);
            }
        });
    }

    private void compact() {
        ClusterImage image = parts.images.image();
        for (MetadataImage.TopicInfo topic : image.topics().values()) {
            if (parts.rules.logConfig(image, topic.configs()).compact()) {
                parts.partitions.forEachReplica(topic.id(), PeriodicTasks::compact);
            }
        }
    }

    private static void compact(PartitionHandle handle, ActorRef<PartitionCommand> actor) {
        if (handle.view().logEndOffset() > handle.view().logStartOffset()) {
            actor.tell(PartitionCommand.Compact.INSTANCE);
        }
    }

    /** A partition that never had data has nothing to maintain: thousands of those cost no message. */
    private static void maintain(PartitionHandle handle, ActorRef<PartitionCommand> actor) {
        if (handle.view().logEndOffset() > 0) {
            actor.tell(PartitionCommand.Maintain.INSTANCE);
        }
    }
}
