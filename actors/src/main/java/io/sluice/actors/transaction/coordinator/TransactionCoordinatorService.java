/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.transaction.coordinator;

import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import io.sluice.actors.DispatcherNames;
import io.sluice.actors.coordinator.CoordinatorKind;
import io.sluice.actors.coordinator.Coordinators;
import io.sluice.actors.coordinator.ShardHost;
import io.sluice.actors.partition.LeaderService;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.transaction.MarkerSender;
import io.sluice.actors.transaction.ProducerIdSource;
import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.actors.transaction.TransactionFilter;
import io.sluice.actors.transaction.TransactionMetrics;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionResponse;
import io.sluice.actors.transaction.TransactionSettings;
import io.sluice.actors.transaction.core.TransactionShard;
import io.sluice.actors.transaction.record.TransactionEvent;
import io.sluice.actors.transaction.record.TransactionRecords;
import io.sluice.log.ErrorCode;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;

/** Runs the transaction coordinators of a node. Partitions start them through {@link LeaderService}, and protocols use them as {@link TransactionCoordinators}. */
public final class TransactionCoordinatorService implements LeaderService, TransactionCoordinators {
    private final TransactionMetrics metrics = new TransactionMetrics();
    private final IntSupplier statePartitions;
    private final Coordinators<TransactionEvent, TransactionShard> coordinators;

    /**
     * Creates the service of a node.
     *
     * @param statePartitions the number of partitions of {@link #TOPIC} in this node's metadata; 0 while the topic does not exist
     */
    public TransactionCoordinatorService(
            TransactionSettings settings,
            IntSupplier statePartitions,
            ProducerIdSource producerIds,
            MarkerSender markers,
            InstantSource clock) {
        this.statePartitions = statePartitions;
        Function<ShardHost<TransactionShard>, TransactionShard> newShard = host -> new TransactionShard(
                settings,
                metrics,
                host.partition().leaderEpoch(),
                new TransactionShard.Ports(producerIds, markers, host::tell));
        this.coordinators = new Coordinators<>(
                new CoordinatorKind<>(
                        "transactions",
                        TOPIC,
                        DispatcherSelector.fromConfig(DispatcherNames.PARTITION),
                        new TransactionRecords(),
                        newShard,
                        settings,
                        metrics),
                clock);
    }

    @Override
    public Optional<Behavior<Void>> at(PartitionHandle leader) {
        return coordinators.at(leader);
    }

    @Override
    public <R extends TransactionResponse> void submit(TransactionRequest<R> request, Consumer<R> reply) {
        String id = request.transactionalId();
        int partitions = statePartitions.getAsInt();
        if (id == null || id.isEmpty() || id.length() > TransactionRecords.ID_LENGTH_MAX) {
            reply.accept(request.failed(ErrorCode.INVALID_REQUEST));
        } else if (partitions <= 0) {
            reply.accept(request.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE));
        } else {
            coordinators.ask(
                    TransactionCoordinators.partitionOf(id, partitions),
                    (shard, nowMs) -> shard.handle(request, reply, nowMs),
                    error -> reply.accept(request.failed(error)));
        }
    }

    @Override
    public void list(TransactionFilter filter, Consumer<TransactionResponse.Listed> reply) {
        coordinators.askAll(
                (shard, nowMs) -> shard.list(filter, nowMs),
                (error, listed) -> reply.accept(new TransactionResponse.Listed(error, listed)));
    }

    @Override
    public TransactionMetrics metrics() {
        return metrics;
    }
}
