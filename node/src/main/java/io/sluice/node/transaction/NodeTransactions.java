/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.transaction;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.sluice.actors.DispatcherNames;
import io.sluice.actors.dispatch.PartitionCaller;
import io.sluice.actors.partition.Enroller;
import io.sluice.actors.partition.TransactionMarker;
import io.sluice.actors.transaction.TransactionAccess;
import io.sluice.actors.transaction.TransactionSettings;
import io.sluice.actors.transaction.coordinator.TransactionCoordinatorService;
import io.sluice.cluster.membership.RelayMeters;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.relay.CoordinatorLocator;
import io.sluice.cluster.relay.LinkRelays;
import io.sluice.cluster.relay.RelayLimits;
import io.sluice.cluster.relay.RelayLink;
import io.sluice.cluster.relay.RequestRelay;
import io.sluice.log.ErrorCode;
import io.sluice.node.MarkerWriter;
import io.sluice.node.ServiceContext;
import io.sluice.settings.BrokerSettings;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** The parts of a node that serve transactions. */
public final class NodeTransactions {
    final RelayMeters relayMeters = new RelayMeters();
    final RelayMeters markerRelayMeters = new RelayMeters();
    public final LinkRelays linkRelays;
    public final MarkerWriter markers;
    final MarkerDelivery delivery;
    public final TransactionCoordinatorService coordinators;
    public final TransactionAccess access;
    public final Enroller enroller;

    public NodeTransactions(ServiceContext node, LinkRelays linkRelays, MarkerWriter markers) {
        BrokerSettings settings = node.options().settings();
        ActorSystem<?> system = node.system();
        CoordinatorLocator locator = node.locator(InternalTopic.TRANSACTION_STATE);
        RelayLimits limits = RelayLimits.ofTransactions(settings);
        Executor flusher = afterPartitions(system);
        RequestRelay<TransactionMarker, ErrorCode> markerRelay = new RequestRelay<>(
                new MarkerService(markers),
                new RelayLink(
                        node.tree().services(),
                        "marker",
                        node.peers(),
                        limits,
                        markerRelayMeters,
                        Optional.of(flusher)),
                linkRelays);
        this.linkRelays = linkRelays;
        this.markers = markers;
        this.delivery = new MarkerDelivery(
                node.leaderships(),
                markerRelay::ask,
                new DeletionCheck(node.images()::image, node.controller()::catchUp),
                (delayMs, task) -> CompletableFuture.delayedExecutor(
                                delayMs, TimeUnit.MILLISECONDS, system.executionContext())
                        .execute(task));
        this.coordinators = new TransactionCoordinatorService(
                transactionSettings(settings),
                locator::partitions,
                new ProducerIds(node::controller),
                delivery,
                node.steadyClock());
        this.access = new TransactionRelay(
                coordinators,
                locator,
                new RelayLink(
                        node.tree().services(), "transaction", node.peers(), limits, relayMeters, Optional.of(flusher)),
                linkRelays);
        this.enroller = new BatchingEnroller(
                access, settings.booleanValue("transaction.partition.verification.enable"), flusher);
    }

    /**
     * Queues a task behind the partitions that are ready to run, so that it can send their messages together. A network thread
     * runs partitions itself, so it keeps the task too.
     */
    private static Executor afterPartitions(ActorSystem<?> system) {
        Executor pool = system.dispatchers().lookup(DispatcherSelector.fromConfig(DispatcherNames.PARTITION));
        return task -> {
            if (!(Thread.currentThread() instanceof PartitionCaller caller && caller.runHere(task))) {
                pool.execute(task);
            }
        };
    }

    private static TransactionSettings transactionSettings(BrokerSettings settings) {
        return new TransactionSettings(
                settings.transactionMaxTimeoutMs(),
                settings.intValue("transactional.id.expiration.ms"),
                settings.intValue("transaction.state.log.load.buffer.size"),
                settings.intValue("sluice.transaction.partitions.max"),
                settings.intValue("sluice.transaction.pending.requests.max"),
                settings.longValue("sluice.transaction.memory.max.bytes"));
    }
}
