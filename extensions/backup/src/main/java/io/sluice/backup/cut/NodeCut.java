/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.cut;

import io.sluice.actors.partition.FolderRemoval;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.log.backup.PinnedLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of one node in one attempt at a cut: its pause and its pins. Thread-safe; nothing blocks. */
final class NodeCut {
    private static final Logger LOG = LoggerFactory.getLogger(NodeCut.class);

    /** The first pin makes files on the threads of the partitions, and writes must not queue behind much of that. */
    private static final int PINS_AT_ONCE = 8;

    /** Each sends a message to the other replicas, whose queues are bounded. */
    private static final int CONFIRMATIONS_AT_ONCE = 256;

    final CutId id;

    private final Path folder;
    private final Duration pauseMax;
    private final Map<ReplicaKey, PartitionCut> partitions = new ConcurrentHashMap<>();

    /** All leaders share it. So whoever completes it knows that none of them has written since it paused. */
    private final CompletableFuture<Void> resume = new CompletableFuture<>();

    /** Completes when no actor makes files in the folder any more. */
    private CompletableFuture<Void> pinning = CompletableFuture.completedFuture(null);

    private volatile boolean released;

    NodeCut(CutId id, Path folder, Duration pauseMax) {
        this.id = id;
        this.folder = folder;
        this.pauseMax = pauseMax;
    }

    synchronized CompletableFuture<Void> prepare(List<PartitionHandle> leaders) {
        List<PartitionCut> added = new ArrayList<>();
        for (PartitionHandle leader : leaders) {
            ReplicaKey key = new ReplicaKey(
                    leader.partition().topicId(), leader.partition().partition());
            PartitionCut partition = new PartitionCut(leader, folder);
            partitions.put(key, partition);
            added.add(partition);
        }
        CompletableFuture<Void> atOnce = CompletableFuture.completedFuture(null);
        pinning = pinning.thenCompose(done -> inBatches(added, PINS_AT_ONCE, partition -> partition.pin(atOnce)));
        return pinning;
    }

    /** Completes when all leaders have paused, and fails if the pause ends first. */
    synchronized CompletableFuture<?> pause() {
        CompletableFuture<Void> lapsed = resume.completeOnTimeout(null, pauseMax.toMillis(), TimeUnit.MILLISECONDS)
                .thenCompose(over -> lapsed());
        pinning = pinning.thenCompose(done -> forAll(partitions.values(), partition -> partition.pin(resume)));
        return CompletableFuture.anyOf(pinning, lapsed);
    }

    CompletableFuture<Void> resume() {
        return resume.complete(null) ? CompletableFuture.completedFuture(null) : lapsed();
    }

    private CompletableFuture<Void> lapsed() {
        return CompletableFuture.failedFuture(
                new IOException("the nodes did not all pause within " + pauseMax.toMillis()
                        + " ms; if they are busy or have many partitions, raise sluice.backup.pause.max.ms"));
    }

    CompletableFuture<Void> confirm() {
        return inBatches(List.copyOf(partitions.values()), CONFIRMATIONS_AT_ONCE, PartitionCut::confirm);
    }

    Optional<PinnedLog> pinned(ReplicaKey key) {
        return Optional.ofNullable(partitions.get(key)).map(PartitionCut::pinned);
    }

    /** Ends the pause at once, and removes the pins in the background. */
    synchronized void release(Executor background) {
        released = true;
        resume.complete(null);
        var unused = pinning.whenCompleteAsync((done, failure) -> removePins(), background);
    }

    private void removePins() {
        partitions.values().forEach(PartitionCut::close);
        try {
            FolderRemoval.remove(folder);
        } catch (IOException failure) {
            LOG.warn("could not remove {}, which takes up space until the next start: {}", folder, failure.toString());
        }
    }

    private CompletableFuture<Void> inBatches(
            List<PartitionCut> all, int size, Function<PartitionCut, CompletableFuture<Void>> action) {
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (int from = 0; from < all.size(); from += size) {
            List<PartitionCut> batch = all.subList(from, Math.min(all.size(), from + size));
            done = done.thenCompose(previous -> forAll(batch, action));
        }
        return done;
    }

    private CompletableFuture<Void> forAll(
            Collection<PartitionCut> batch, Function<PartitionCut, CompletableFuture<Void>> action) {
        return released
                ? CompletableFuture.failedFuture(new IOException("it has given up this backup"))
                : CompletableFuture.allOf(batch.stream().map(action).toArray(CompletableFuture[]::new));
    }
}
