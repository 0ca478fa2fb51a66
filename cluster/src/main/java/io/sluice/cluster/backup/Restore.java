/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.backup;

import io.sluice.actors.group.GroupAccess;
import io.sluice.cluster.StartupException;
import io.sluice.cluster.controller.ControllerRequest;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.service.Service;
import io.sluice.cluster.service.ServiceContext;
import io.sluice.cluster.tier.StoreLocation;
import io.sluice.log.ErrorCode;
import io.sluice.log.OffsetJumps;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.Tier;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps of a node's start that restore a cluster. The metadata comes back in the cluster's first batch, which also says that a
 * restore is under way. Until the controller has ended it, no node becomes ready and no tiered partition gets a leader. So an interrupted
 * restore continues at the next start, with or without {@code --restore}.
 */
public final class Restore {
    private static final Logger LOG = LoggerFactory.getLogger(Restore.class);
    private static final long RETRY_MS = 200;
    private static final long REPORT_MS = 10_000;
    private static final int CONTROLLER_TIMEOUT_MS = 10_000;
    private static final int TOPICS_SHOWN = 3;

    private final ServiceContext node;
    private final Supplier<Tier> tier;
    private final GroupAccess groups;
    private final BooleanSupplier isController;
    private final List<Service.Instance> services;

    /** Null before the first attempt. Only one runs at a time. */
    private PartitionJumps jumps;

    /** Null unless this node was asked to restore, and has no data. */
    private volatile ClusterImage backup;

    private volatile String obstacle = "the controller has not finished; see its log";

    public Restore(
            ServiceContext node,
            Supplier<Tier> tier,
            GroupAccess groups,
            BooleanSupplier isController,
            List<Service.Instance> services) {
        this.node = node;
        this.tier = tier;
        this.groups = groups;
        this.isController = isController;
        this.services = services;
    }

    /**
     * Reads the backup if {@code sluice.tier.restore} asks for it, and fails with a {@link StartupException} if there is none.
     *
     * @param ownCluster of the data directory; null if it has no data
     */
    public CompletionStage<Void> prepare(String ownCluster) {
        String wanted = node.options().settings().string("sluice.tier.restore");
        if (wanted.equalsIgnoreCase("false")) {
            return CompletableFuture.completedFuture(null);
        } else if (ownCluster != null) {
            LOG.warn("--restore is ignored, because the data folder already belongs to cluster {}", ownCluster);
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.runAsync(() -> backup = read(wanted), node.background());
    }

    private ClusterImage read(String wanted) {
        StoreLocation location = new StoreLocation(node.options());
        try (ObjectStore store = location.open()) {
            String id = wanted.equalsIgnoreCase("true") ? onlyCluster(store) : wanted;
            ClusterImage found = MetadataBackup.read(store, id)
                    .orElseThrow(() -> new IOException(
                            "it has no backup of cluster " + id + "; --restore without an id lists the clusters"));
            short level = MetadataLevels.of(found);
            if (!node.options().levels().has(level)) {
                throw new IOException(node.options().levels().against(level));
            }
            return found;
        } catch (IOException failure) {
            throw new StartupException("can't restore from " + location + ": " + failure.getMessage(), failure);
        }
    }

    private static String onlyCluster(ObjectStore store) throws IOException {
        SortedMap<String, List<String>> clusters = MetadataBackup.search(store);
        if (clusters.isEmpty()) {
            throw new IOException(
                    "it has no backup of a tiered topic; give sluice.tier.store the value that the lost cluster had");
        } else if (clusters.size() > 1) {
            throw new IOException("it has backups of several clusters; choose one with --restore=ID: "
                    + clusters.entrySet().stream()
                            .map(one -> one.getKey() + " (" + some(one.getValue()) + ")")
                            .collect(Collectors.joining(", ")));
        }
        return clusters.firstKey();
    }

    private static String some(List<String> topics) {
        return String.join(", ", topics.subList(0, Math.min(TOPICS_SHOWN, topics.size())))
                + (topics.size() > TOPICS_SHOWN ? " and " + (topics.size() - TOPICS_SHOWN) + " more" : "");
    }

    /** What to ask the controller first. */
    public ControllerRequest<ErrorCode> firstRequest(ControllerRequest.Bootstrap plain) {
        return backup == null
                ? plain
                : new ControllerRequest.Restore(
                        new ControllerRequest.Bootstrap(backup.clusterId(), plain.placementGroups(), plain.brokers()),
                        backup.records());
    }

    /** @throws StartupException if another cluster was there before the {@link #firstRequest} */
    public void checkCluster() {
        String id = node.images().image().clusterId();
        if (backup != null && !backup.clusterId().equals(id)) {
            throw new StartupException(
                    "can't restore cluster " + backup.clusterId() + ", because these nodes are already cluster " + id
                            + ": start all nodes with --restore and empty data folders, or leave --restore out to join it");
        }
    }

    /** Completes when no restore is under way. */
    public CompletionStage<Void> finish(BooleanSupplier stopping) {
        CompletableFuture<Void> finished = new CompletableFuture<>();
        if (node.images().image().tier().restoring()) {
            retry(finished, stopping, node.options().clock().millis() + REPORT_MS);
        } else {
            finished.complete(null);
        }
        return finished;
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
                    } else if (!node.images().image().tier().restoring()) {
                        report();
                        finished.complete(null);
                    } else if (nowMs >= reportMs) {
                        LOG.warn("the restore is still under way: {}", obstacle);
                        retry(finished, stopping, nowMs + REPORT_MS);
                    } else {
                        retry(finished, stopping, reportMs);
                    }
                });
    }

    private void attempt() {
        ClusterImage image = node.images().image();
        if (!isController.getAsBoolean() || !image.tier().restoring()) {
            return;
        }
        try {
            if (jumps == null) {
                jumps = new PartitionJumps(image, tier.get());
            }
            jumps.run();
            for (Service.Instance service : services) {
                service.restore(tier.get().store());
            }
            new OffsetsRestore(node.images()::image, tier.get(), groups).run();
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

    private void report() {
        ClusterImage image = node.images().image();
        LOG.warn(
                "restored cluster {} with its tiered topics ({}). Other topics, users and records that were not uploaded are lost. New records get offsets from {} on",
                image.clusterId(),
                some(MetadataBackup.topics(image)),
                OffsetJumps.target(0, Restores.count(image)));
        if (Restores.count(image) > OffsetJumps.EXACT_RESTORES_MAX) {
            LOG.warn("these offsets are too large for JavaScript and the console; mirror the topics to a new cluster");
        }
        List<String> reduced = backup == null
                ? List.of()
                : MetadataBackup.topics(backup).stream()
                        .filter(name -> image.topic(name).isPresent() && replicas(image, name) < replicas(backup, name))
                        .toList();
        if (!reduced.isEmpty()) {
            LOG.warn(
                    "these topics have fewer replicas than before, because there are too few voters; check their min.insync.replicas: {}",
                    some(reduced));
        }
    }

    private static int replicas(ClusterImage image, String topic) {
        return image.topic(topic).orElseThrow().partitions().get(0).replicas().size();
    }
}
