/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.restore;

import io.sluice.actors.group.GroupAccess;
import io.sluice.backup.catalog.BackupInfo;
import io.sluice.backup.tiered.MetadataBackup;
import io.sluice.cluster.StartupException;
import io.sluice.cluster.controller.ControllerRequest;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.metadata.RestoreSource;
import io.sluice.cluster.metadata.Restores;
import io.sluice.log.ErrorCode;
import io.sluice.log.OffsetJumps;
import io.sluice.log.backup.BackupKey;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.Tier;
import io.sluice.node.Restorable;
import io.sluice.node.RestoreGate;
import io.sluice.node.Restorer;
import io.sluice.node.ServiceContext;
import io.sluice.node.tier.StoreLocation;
import java.io.IOException;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps of a node's start that restore a cluster. The metadata comes back in the cluster's first batch, which also says that a
 * restore is under way. Until the controller has ended it, no node becomes ready. So an interrupted
 * restore continues at the next start, with or without {@code --restore}.
 */
public final class Restore implements Restorer {
    private static final Logger LOG = LoggerFactory.getLogger(Restore.class);
    private static final long RETRY_MS = 200;
    private static final long REPORT_MS = 10_000;
    private static final int CONTROLLER_TIMEOUT_MS = 10_000;

    private final ServiceContext node;
    private final Supplier<Tier> tier;
    private final GroupAccess groups;
    private final Supplier<Stream<Restorable>> services;
    private final RestoreGate gate;

    /** Null before the first attempt. Only one runs at a time. */
    private PartitionJumps jumps;

    /** Null unless this node was asked to restore, and has no data. */
    private volatile RestorePlan plan;

    /** Null unless this node takes part in the restore of a whole backup. */
    private volatile LogDownloads downloads;

    private volatile CompletableFuture<Void> downloaded = CompletableFuture.completedFuture(null);

    private volatile String obstacle = "the controller has not finished; see its log";

    public Restore(ServiceContext node, GroupAccess groups, Supplier<Stream<Restorable>> services) {
        this.node = node;
        this.tier = node.tier();
        this.groups = groups;
        this.services = services;
        this.gate = node.restoreGate();
    }

    @Override
    public CompletionStage<Void> prepare(String ownCluster) {
        String wanted = node.options().settings().string("sluice.tier.restore");
        if (wanted.equalsIgnoreCase("false")) {
            return CompletableFuture.completedFuture(null);
        } else if (ownCluster != null) {
            LOG.warn("--restore is ignored, because the data folder already belongs to cluster {}", ownCluster);
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.runAsync(() -> plan = read(wanted), node.background());
    }

    private RestorePlan read(String wanted) {
        StoreLocation location = new StoreLocation(node.options());
        try (ObjectStore store = location.open()) {
            RestorePlan found = RestorePlan.of(store, BackupChoice.of(store, wanted), node);
            short level = MetadataLevels.of(found.saved());
            if (!node.options().levels().has(level)) {
                throw new IOException(node.options().levels().against(level));
            }
            return found;
        } catch (IOException failure) {
            throw new StartupException("can't restore from " + location + ": " + failure.getMessage(), failure);
        }
    }

    @Override
    public ControllerRequest<ErrorCode> firstRequest(ControllerRequest.Bootstrap plain) {
        return plan == null
                ? plain
                : new ControllerRequest.Restore(
                        new ControllerRequest.Bootstrap(
                                plan.saved().clusterId(), plain.placementGroups(), plain.brokers()),
                        plan.records());
    }

    @Override
    public void checkCluster() {
        if (plan == null) {
            return;
        }
        ClusterImage image = node.images().image();
        ClusterImage saved = plan.saved();
        // With sluice.cluster.id, an empty cluster may have the same id, but not the same store.
        if (!saved.clusterId().equals(image.clusterId())
                || !Objects.equals(saved.tier().storeId(), image.tier().storeId())) {
            throw new StartupException("can't restore cluster " + saved.clusterId()
                    + ", because these nodes are already cluster " + image.clusterId()
                    + ": start all nodes with --restore and empty data folders, or leave --restore out to join it");
        }
        String wanted = plan.whole().map(BackupInfo::name).orElse(BackupChoice.TIERED);
        String chosen = RestoreSource.of(image).map(RestoreSource::name).orElse(BackupChoice.TIERED);
        if (!image.tier().restoring()) {
            LOG.warn("--restore is ignored, because cluster {} is already running", image.clusterId());
        } else if (!wanted.equals(chosen)) {
            throw new StartupException("can't restore " + wanted + ", because another node has begun to restore "
                    + chosen + ": give all nodes the same --restore, and empty all data folders to change it");
        }
    }

    @Override
    public CompletionStage<Void> finish(BooleanSupplier stopping) {
        ClusterImage image = node.images().image();
        if (!image.tier().restoring()) {
            return CompletableFuture.completedFuture(null);
        }
        if (plan != null) {
            plan.whole()
                    .ifPresent(backup -> LOG.warn(
                            "restoring backup {}, made at {}", backup.name(), Instant.ofEpochMilli(backup.timeMs())));
            new RestoreWarnings(plan, image, node).lines().forEach(LOG::warn);
        }
        if (gate.beginDownloads()) {
            BackupKey key = plan == null || plan.key() == null
                    ? WholeBackup.keyOf(node.options().settings(), image.clusterId())
                    : plan.key();
            downloads = new LogDownloads(node, tier.get(), image, key, stopping);
            downloaded = downloads.start().thenRun(gate::open);
        }
        CompletableFuture<Void> finished = new CompletableFuture<>();
        retry(finished, stopping, node.options().clock().millis() + REPORT_MS);
        return finished.thenCompose(ended -> downloaded).thenRun(() -> report(image));
    }

    private void retry(CompletableFuture<Void> finished, BooleanSupplier stopping, long reportMs) {
        Executor later = CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS, Runnable::run);
        CompletableFuture<Void> unused = CompletableFuture.runAsync(() -> {}, later)
                .thenRunAsync(
                        this::attempt, task -> tier.get().threads().downloads().execute(task))
                .whenComplete((nothing, failure) -> {
                    long nowMs = node.options().clock().millis();
                    if (stopping.getAsBoolean()) {
                        finished.completeExceptionally(new StartupException(
                                "the node was stopped during the restore, which continues at the next start"));
                    } else if (failure != null) {
                        finished.completeExceptionally(failure);
                    } else if (downloaded.isDone()
                            && !node.images().image().tier().restoring()) {
                        finished.complete(null);
                    } else if (nowMs >= reportMs) {
                        LOG.warn(
                                "the restore is still under way: {}",
                                downloaded.isDone() ? obstacle : downloads.progress());
                        retry(finished, stopping, nowMs + REPORT_MS);
                    } else {
                        retry(finished, stopping, reportMs);
                    }
                });
    }

    private void attempt() {
        if (!downloaded.isDone()) {
            return;
        }
        downloaded.join();
        ClusterImage image = node.images().image();
        if (!node.controllers().isHere() || !image.tier().restoring()) {
            return;
        }
        try {
            if (RestoreSource.of(image).isPresent()) {
                requireLeaders(image);
                restoreServices();
            } else {
                restoreTiered(image);
            }
            RestoreHistory.record(tier.get().store(), image);
            // A second restore must start beyond the ids and offsets that this cluster is about to give out.
            tier.get()
                    .store()
                    .put(MetadataBackup.KEY, ObjectStore.Content.of(MetadataBackup.encode(image, node.rules())));
            obstacle = "the controller answers "
                    + node.controller()
                            .ask(new ControllerRequest.FinishRestore(), CONTROLLER_TIMEOUT_MS)
                            .toCompletableFuture()
                            .join();
        } catch (IOException failure) {
            obstacle = failure.getMessage();
        }
    }

    private void restoreTiered(ClusterImage image) throws IOException {
        if (jumps == null) {
            jumps = new PartitionJumps(image, tier.get());
        }
        jumps.run();
        restoreServices();
        new OffsetsRestore(node.images()::image, tier.get(), groups).run();
    }

    private void restoreServices() throws IOException {
        for (Restorable service : services.get().toList()) {
            service.restore(tier.get().store());
        }
    }

    /** The first election of a restored partition needs all its replicas, so a leader shows that they have their logs. */
    private void requireLeaders(ClusterImage image) throws IOException {
        for (TopicInfo topic : image.topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                if (node.leaderships().leader(topic.id(), partition.partition()).broker() < 0) {
                    throw new IOException(topic.name() + "-" + partition.partition()
                            + " has no leader yet; see the logs of the nodes " + partition.replicas());
                }
            }
        }
    }

    /** @param image from the time of the restore */
    private static void report(ClusterImage image) {
        String content = RestoreSource.of(image)
                .map(source -> "from backup " + source.name() + ". What was written after it is lost")
                .orElseGet(() -> "with its tiered topics (" + RestoreWarnings.some(MetadataBackup.topics(image))
                        + "). Other topics, users and records that were not uploaded are lost");
        LOG.warn(
                "restored cluster {} {}. New records get offsets from {} on",
                image.clusterId(),
                content,
                OffsetJumps.target(0, Restores.count(image)));
        if (Restores.count(image) > OffsetJumps.EXACT_RESTORES_MAX) {
            LOG.warn("these offsets are too large for JavaScript and the console; mirror the topics to a new cluster");
        }
    }
}
