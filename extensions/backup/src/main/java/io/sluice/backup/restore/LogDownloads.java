/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.restore;

import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.cluster.StartupException;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.RestoreSource;
import io.sluice.cluster.metadata.Restores;
import io.sluice.cluster.sharding.PartitionFolders;
import io.sluice.log.LogCorruptException;
import io.sluice.log.backup.BackupKey;
import io.sluice.log.backup.BackupReader;
import io.sluice.log.file.DiskFullException;
import io.sluice.log.partition.LogRestore;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.log.tier.Tier;
import io.sluice.node.ServiceContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the logs of this node's replicas from a whole backup. It waits for the end of an outage of the store. Thread-safe. */
final class LogDownloads implements StoreView.Observer {
    private static final Logger LOG = LoggerFactory.getLogger(LogDownloads.class);
    private static final int PARTITIONS_AT_ONCE = 4;
    private static final long RETRY_MS = 1_000;

    private record Replica(TopicInfo topic, int partition) {}

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    private final ServiceContext node;
    private final Tier tier;
    private final ClusterImage image;
    private final RestoreSource source;
    private final BackupKey key;
    private final BooleanSupplier stopping;
    private final ObjectStore store;
    private final Queue<Replica> pending = new ConcurrentLinkedQueue<>();
    private final int total;
    private final AtomicInteger restored = new AtomicInteger();
    private final LongAdder bytes = new LongAdder();
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    private volatile String obstacle = "";

    /** @param image has a {@link RestoreSource} */
    LogDownloads(ServiceContext node, Tier tier, ClusterImage image, BackupKey key, BooleanSupplier stopping) {
        this.node = node;
        this.tier = tier;
        this.image = image;
        this.source = RestoreSource.of(image).orElseThrow();
        this.key = key;
        this.stopping = stopping;
        // A failed request must not start a large partition from its beginning.
        this.store = new StoreView(tier.store(), "", this);
        for (TopicInfo topic : image.topics().values()) {
            // Without their transactional ids, the producers of the lost cluster are fenced.
            if (!topic.name().equals(TransactionCoordinators.TOPIC)) {
                topic.partitions().stream()
                        .filter(partition ->
                                partition.isOn(node.options().settings().nodeId()))
                        .forEach(partition -> pending.add(new Replica(topic, partition.partition())));
            }
        }
        this.total = pending.size();
    }

    /** The result fails with a {@link StartupException} if waiting would not help. */
    CompletableFuture<Void> start() {
        if (total == 0) {
            done.complete(null);
        } else {
            tier.threads().downloads().execute(() -> repeat("the topics", this::open));
        }
        return done;
    }

    String progress() {
        return "this node has " + restored + " of its " + total + " partitions, and has downloaded "
                + (bytes.sum() >> 20) + " MiB" + obstacle;
    }

    private void open() throws IOException {
        WholeBackup backup = WholeBackup.read(store, image.clusterId(), source.serial(), key);
        Map<ReplicaKey, Set<Long>> commits = backup.preparedCommits(store);
        for (int i = 0; i < PARTITIONS_AT_ONCE; i++) {
            tier.threads()
                    .downloads()
                    .execute(() -> Stream.generate(pending::poll)
                            .takeWhile(Objects::nonNull)
                            .forEach(next -> repeat(
                                    next.topic().name() + "-" + next.partition(),
                                    () -> restore(next, backup, commits))));
        }
    }

    private void restore(Replica replica, WholeBackup backup, Map<ReplicaKey, Set<Long>> commits) throws IOException {
        TopicInfo topic = replica.topic();
        Path folder = new PartitionFolders(node.options().dataDirectory())
                .folder(topic.name(), topic.id(), replica.partition());
        Set<Long> committing = commits.getOrDefault(new ReplicaKey(topic.id(), replica.partition()), Set.of());
        boolean jumps = !topic.internal()
                || node.rules().internalTopics().named(topic.name()).isEmpty();
        BackupReader reader = new BackupReader(store, backup.partition(topic, replica.partition()), backup.key());
        if (!Files.exists(folder)) {
            var objects =
                    new PartitionObjects(tier, topic.id(), image.tier().generation(topic.id()), replica.partition());
            new LogRestore(jumps ? Restores.count(image) : 0, source.startedMs(), committing::contains)
                    .run(
                            reader,
                            objects,
                            node.rules().logConfig(image, topic),
                            folder.resolveSibling(folder.getFileName() + ".draft"),
                            folder);
        }
        if (restored.incrementAndGet() == total) {
            done.complete(null);
        }
    }

    private void repeat(String subject, Step step) {
        try {
            while (!done.isDone() && !succeeds(step)) {
                LOG.debug("restoring {} again", subject);
            }
        } catch (LogCorruptException | ObjectStore.NoSuchObjectException damage) {
            fail(
                    subject,
                    damage,
                    ". Put the object back and start again. Or empty all data folders, and use --restore=NAME with another backup, or "
                            + RestorePlan.EXCLUDE_TOPICS);
        } catch (IOException | RuntimeException | OutOfMemoryError failure) {
            fail(subject, failure, ". The restore continues at the next start");
        }
    }

    private boolean succeeds(Step step) throws IOException {
        try {
            step.run();
            return true;
        } catch (LogCorruptException
                | ObjectStore.NoSuchObjectException
                | BackupKey.WrongKeyException
                | DiskFullException lasting) {
            throw lasting;
        } catch (IOException outage) {
            failed(outage);
            return false;
        }
    }

    private void fail(String subject, Throwable cause, String advice) {
        done.completeExceptionally(new StartupException(
                "can't restore " + subject + " from backup " + source.name() + ": " + cause.getMessage() + advice,
                cause));
    }

    @Override
    public void received(int count) throws IOException {
        bytes.add(count);
        tier.downloadRate().pass(count);
    }

    @Override
    public void failed(IOException outage) throws IOException {
        if (stopping.getAsBoolean()) {
            throw outage;
        }
        obstacle = "; the last failure was: " + outage.getMessage();
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MS));
    }
}
