/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.change;

import io.sluice.cluster.membership.RelayMeters;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.relay.RelayLimits;
import io.sluice.cluster.relay.RelayLink;
import io.sluice.cluster.relay.RequestRelay;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import io.sluice.registry.store.ImageFollower;
import io.sluice.registry.store.RegistryLimits;
import io.sluice.registry.store.SchemasTopic;
import io.sluice.registry.subject.RegistryError;
import io.sluice.registry.subject.RegistryException;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Sends changes to the leader of {@code _schemas}, wherever it is. The first one creates the topic. Thread-safe. */
public final class Changes {
    private static final int CHUNK_BYTES = 128 << 10;
    private static final int MESSAGE_BYTES = 192 << 10;

    /** A change waits for its turn, the proof of leadership, the image and the append. */
    private static final int STEPS_OF_CHANGE = 4;

    private static final int RETRY_DELAY_MS = 25;

    private final Node node;
    private final ImageFollower follower;
    private final RequestRelay<CoordinatorService.Chunk, Outcome> relay;
    private final InstantSource clock;
    private final Executor later;
    private final int timeoutMs;

    /** While there is no leader, only the first reader waits for one. */
    private volatile boolean hadLeader = true;

    public Changes(Node node, ServiceContext context, ImageFollower follower, RegistryLimits limits) {
        this.node = node;
        this.follower = follower;
        this.clock = context.steadyClock();
        this.timeoutMs = limits.value(RegistryLimits.TIMEOUT_MS);
        this.later = CompletableFuture.delayedExecutor(RETRY_DELAY_MS, TimeUnit.MILLISECONDS, context.background());
        var relayLimits = new RelayLimits(limits.value(RegistryLimits.WAITING), MESSAGE_BYTES, "limit");
        this.relay = new RequestRelay<>(
                new CoordinatorService(new Coordinator(
                        Coordinator.Replica.of(node, context, follower), context.background(), limits, clock)),
                new RelayLink(
                        context.tree().services(),
                        "schemas",
                        context.peers(),
                        relayLimits,
                        new RelayMeters(),
                        Optional.empty()));
    }

    public static RegistryException noLeader() {
        return RegistryError.NO_LEADER.because(
                "This node can't catch up with a leader of the topic _schemas. Try again, or see its log.");
    }

    /** Completes with the change's result when this node's image shows it, or fails with a {@link RegistryException}. */
    public CompletableFuture<List<Integer>> submit(Change change) {

        byte[] bytes = CoordinatorService.write(change);
        return ownTopic()
                .thenCompose(
                        owned -> retrying(() -> send(UUID.randomUUID(), bytes, 0), clock.millis() + 2L * timeoutMs))
                .thenCompose(outcome -> follower.reach(outcome.nextOffset()).thenApply(reached -> outcome.result()));
    }

    /** Completes with whether the image has all that was committed before the call. */
    public CompletableFuture<Boolean> catchUp() {
        if (topic().isEmpty()) {
            return follower.catchUpWithMetadata()
                    .thenCompose(known -> topic().isEmpty() ? CompletableFuture.completedFuture(known) : catchUp());
        }
        return retrying(this::end, clock.millis() + (hadLeader ? timeoutMs : 0))
                .whenComplete((end, failure) -> hadLeader = failure == null)
                .thenCompose(end -> follower.reach(end.nextOffset()));
    }

    private CompletableFuture<Outcome> end() {
        return send(new UUID(0, 0), new byte[0], 0);
    }

    /** The controller's response also brings this node's metadata up to date. */
    private CompletableFuture<Void> ownTopic() {
        if (SchemasTopic.TOPIC.isOwned(node.metadata())) {
            return CompletableFuture.completedFuture(null);
        }
        return node.controller()
                .internalTopic(SchemasTopic.TOPIC, STEPS_OF_CHANGE * timeoutMs)
                .toCompletableFuture()
                .thenAccept(created -> {
                    if (SchemasTopic.isForeign(node.metadata())) {
                        throw RegistryError.NOT_PERMITTED.because(
                                "Another registry owns the topic _schemas. Send changes there, or run: sluice schemas take-over");
                    } else if (created.error() != ErrorCode.NONE) {
                        throw new RegistryException(
                                RegistryError.WRITE_FAILED,
                                "The topic _schemas could not be created: " + created.message());
                    }
                });
    }

    private CompletableFuture<Outcome> retrying(Supplier<CompletableFuture<Outcome>> request, long deadlineMs) {
        return request.get()
                .exceptionallyCompose(failure -> RegistryException.is(failure, RegistryError.NO_LEADER)
                                && clock.millis() < deadlineMs
                        ? CompletableFuture.runAsync(() -> {}, later).thenCompose(now -> retrying(request, deadlineMs))
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<Outcome> send(UUID id, byte[] change, int position) {
        int end = Math.min(change.length, position + CHUNK_BYTES);
        int leader =
                topic().map(topic -> node.leadership(topic.id(), 0).brokerId()).orElse(-1);
        var chunk =
                new CoordinatorService.Chunk(id, change.length, position, Arrays.copyOfRange(change, position, end));
        CompletableFuture<Outcome> sent = relay.ask(leader, chunk, end == 0 ? timeoutMs : STEPS_OF_CHANGE * timeoutMs)
                .thenApply(Outcome::orThrow);
        return end == change.length ? sent : sent.thenCompose(received -> send(id, change, end));
    }

    private Optional<TopicInfo> topic() {
        return node.metadata().topic(SchemasTopic.NAME);
    }
}
