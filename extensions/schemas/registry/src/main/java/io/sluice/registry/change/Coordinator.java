/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.change;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.metadata.Restores;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogView;
import io.sluice.log.OffsetJumps;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import io.sluice.registry.store.ImageFollower;
import io.sluice.registry.store.RegistryImage;
import io.sluice.registry.store.RegistryLimits;
import io.sluice.registry.store.SchemasTopic;
import io.sluice.registry.store.StoredRecord;
import io.sluice.registry.subject.RegistryError;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Carries out changes at the leader of {@code _schemas}, one after the other. It has no state of its own: each change is
 * decided when the node's image has the whole log, and is appended in the same leader epoch. Thread-safe.
 *
 * <p>{@code NO_LEADER} always means that nothing was written.
 */
final class Coordinator {
    private static final short ACKS_ALL = -1;

    /** What this node has of {@code _schemas}. */
    record Replica(
            BooleanSupplier isOwned,
            Supplier<Optional<PartitionHandle>> leader,
            LongFunction<CompletableFuture<Boolean>> reach,
            Supplier<RegistryImage> image,
            IntSupplier restores) {
        static Replica of(Node node, ServiceContext context, ImageFollower follower) {
            return new Replica(
                    () -> SchemasTopic.TOPIC.isOwned(node.metadata()),
                    () -> node.metadata().topic(SchemasTopic.NAME).map(topic -> node.leader(topic.id(), 0)),
                    follower::reach,
                    follower::image,
                    () -> Restores.count(context.images().image()));
        }
    }

    private final Replica replica;
    private final Executor background;
    private final RegistryLimits limits;
    private final InstantSource clock;
    private final int timeoutMs;

    private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

    Coordinator(Replica replica, Executor background, RegistryLimits limits, InstantSource clock) {
        this.replica = replica;
        this.background = background;
        this.limits = limits;
        this.clock = clock;
        this.timeoutMs = limits.value(RegistryLimits.TIMEOUT_MS);
    }

    /** Not the high watermark: that of a new leader can be below what its predecessor has committed. */
    CompletableFuture<Outcome> end() {
        return confirmedLeader().thenApply(leader -> {
            LogView view = leader.view();
            boolean inTransaction = view.lastStableOffset() < view.highWatermark();
            return Outcome.done(inTransaction ? view.lastStableOffset() : view.logEndOffset(), List.of());
        });
    }

    /** The queue is short, because each sender limits its requests, and a change that has waited too long is dropped. */
    synchronized CompletableFuture<Outcome> submit(Supplier<Change> change) {
        long deadlineMs = clock.millis() + timeoutMs;
        CompletableFuture<Outcome> outcome = last.thenComposeAsync(
                earlier -> {
                    requireLeader(clock.millis() < deadlineMs);
                    return carryOut(change.get());
                },
                background);
        last = outcome.exceptionally(failure -> null);
        return outcome;
    }

    private CompletableFuture<Outcome> carryOut(Change change) {
        // The sender has checked the owner, so this node's metadata is behind if it disagrees.
        requireLeader(replica.isOwned().getAsBoolean());
        return confirmedLeader().thenCompose(leader -> {
            long end = leader.view().logEndOffset();
            return replica.reach()
                    .apply(end)
                    .thenComposeAsync(
                            reached -> {
                                requireLeader(reached);
                                RegistryImage before = replica.image().get();
                                // A log that may have lost schemas has jumped, and takes ids from a new range too.
                                int range = Math.max(replica.restores().getAsInt(), OffsetJumps.count(end));
                                Decision decision = new Decision(before, range, change);
                                RegistryImage after = decision.after();
                                if (after.size() > before.size()) {
                                    limits.requireRoom(after);
                                }
                                return decision.records().isEmpty()
                                        ? CompletableFuture.completedFuture(Outcome.done(end, decision.result()))
                                        : append(leader, decision);
                            },
                            background);
        });
    }

    private CompletableFuture<Outcome> append(PartitionHandle leader, Decision decision) {
        BatchBuilder batch = BatchBuilder.create();
        for (StoredRecord record : decision.records()) {
            batch.add(
                    clock.millis(),
                    record.key().getBytes(UTF_8),
                    record.value() == null ? null : record.value().getBytes(UTF_8));
        }
        var appended = new CompletableFuture<AppendResult>();
        leader.append(batch.build(), AppendOrigin.COORDINATOR, ACKS_ALL, timeoutMs, appended::complete);
        return appended.thenApply(result -> {
            if (result instanceof AppendResult.Rejected rejected) {
                throw (rejected.error() == ErrorCode.REQUEST_TIMED_OUT
                                ? RegistryError.TIMED_OUT
                                : RegistryError.WRITE_FAILED)
                        .because("The write to _schemas was not confirmed (%s). Repeat the request.", rejected.error());
            }
            return Outcome.done(((AppendResult.Appended) result).lastOffset() + 1, decision.result());
        });
    }

    /** A leader that is cut off does not know what its successor has done. */
    private CompletableFuture<PartitionHandle> confirmedLeader() {
        Optional<PartitionHandle> leader = replica.leader().get();
        var confirmed = new CompletableFuture<Boolean>();
        leader.ifPresentOrElse(handle -> handle.confirmLeads(confirmed::complete), () -> confirmed.complete(false));
        return confirmed
                .completeOnTimeout(false, timeoutMs, TimeUnit.MILLISECONDS)
                .thenApply(leads -> {
                    requireLeader(leads);
                    return leader.orElseThrow();
                });
    }

    private static void requireLeader(boolean isReady) {
        if (!isReady) {
            throw Changes.noLeader();
        }
    }
}
