/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupPlacement;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupResponse.CommittedOffset;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.cluster.leadership.ClusterView;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.log.ErrorCode;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Writes records and offsets atomically. A whole transaction is one call, so no node keeps a session. Thread-safe; nothing blocks. */
public final class Transactions {
    /** The coordinator aborts a transaction after this time, in case its node has died. No call may take longer. */
    public static final int TIMEOUT_MS = 30_000;

    private final ClusterView node;
    private final RecordProducer records;
    private final InstantSource clock;
    private final Executor executor;

    /** @param executor never refuses work: a transaction that has begun must be ended */
    public Transactions(ClusterView node, RecordProducer records, InstantSource clock, Executor executor) {
        this.node = node;
        this.records = records;
        this.clock = clock;
        this.executor = executor;
    }

    /** A producer that has just been opened, with those offsets of its group whose topics the client may see. */
    public record Opened(TransactionalProducer producer, Map<PartitionKey, CommittedOffset> offsets) {}

    /**
     * Fences the previous producer of a transactional id. The offsets are read after that, when it can no longer change them.
     *
     * @param action for the audit log
     * @param group null for none
     * @throws ProduceException if a right is missing, or the cluster has no transactions yet
     */
    public CompletableFuture<Opened> open(
            Access access, String action, String transactionalId, String group, int timeoutMs) {
        RecordProducer.require(access, action, Operation.WRITE, Resource.transactionalId(transactionalId));
        if (group != null) {
            RecordProducer.require(access, action, Operation.DESCRIBE, Resource.group(group));
        }
        CoordinatorClient coordinators = coordinators(timeoutMs);
        return ensureOffsetsTopic(group, coordinators)
                .thenCompose(exists -> init(transactionalId, coordinators))
                .thenCompose(producer -> group == null
                        ? CompletableFuture.completedFuture(new Opened(producer, Map.of()))
                        : coordinators.stableOffsets(group).thenApply(offsets -> {
                            offsets.keySet()
                                    .removeIf(key -> !access.allows(Operation.DESCRIBE, Resource.topic(key.topic())));
                            return new Opened(producer, offsets);
                        }));
    }

    /**
     * Commits the one transaction that a producer's epoch allows. It may be repeated on any node, and writes at most once.
     *
     * @throws ProduceException as {@link #open} does. The epoch is not used up then
     */
    public CompletableFuture<TransactionOutcome> commit(
            Access access, String action, TransactionalProducer producer, Transaction transaction, int timeoutMs) {
        RecordProducer.require(access, action, Operation.WRITE, Resource.transactionalId(producer.transactionalId()));
        authorize(access, action, transaction);
        return attempt(transaction, producer, coordinators(timeoutMs));
    }

    /**
     * Commits a transaction for a client that has no transactional id. A repetition writes the records again.
     *
     * @param transactionalId belongs to this node, so the client needs no right on it. It serves one transaction at a time
     */
    public CompletableFuture<TransactionOutcome> commitOnce(
            Access access, String action, String transactionalId, Transaction transaction, int timeoutMs) {
        authorize(access, action, transaction);
        CoordinatorClient coordinators = coordinators(timeoutMs);
        return init(transactionalId, coordinators)
                .thenCompose(producer -> attempt(transaction, producer, coordinators));
    }

    private static void authorize(Access access, String action, Transaction transaction) {
        if (transaction.group() != null) {
            RecordProducer.require(access, action, Operation.READ, Resource.group(transaction.group()));
        }
        transaction
                .offsets()
                .keySet()
                .forEach(key -> RecordProducer.require(access, action, Operation.READ, Resource.topic(key.topic())));
        transaction.records().stream()
                .map(TopicRecord::topic)
                .distinct()
                .forEach(topic -> RecordProducer.require(access, action, Operation.WRITE, Resource.topic(topic)));
    }

    private CompletableFuture<TransactionOutcome> attempt(
            Transaction transaction, TransactionalProducer producer, CoordinatorClient coordinators) {
        return new CommitAttempt(coordinators, producer)
                .run(ensureOffsetsTopic(transaction.group(), coordinators)
                        .thenApply(exists -> new TransactionWrites(
                                transaction,
                                producer,
                                GroupPlacement.of(node.metadata().placesGroupsLikeKafka()),
                                records,
                                executor)));
    }

    private CoordinatorClient coordinators(int timeoutMs) {

        return new CoordinatorClient(node.transactionAccess(), node.groupAccess(), clock, executor, timeoutMs);
    }

    private CompletableFuture<TransactionalProducer> init(String name, CoordinatorClient coordinators) {
        int timeoutMs = Math.min(TIMEOUT_MS, node.settings().intValue("transaction.max.timeout.ms"));
        return coordinators
                .ask(new TransactionRequest.Init(name, timeoutMs, -1, (short) -1))
                .thenApply(response -> {
                    CoordinatorClient.check(response);
                    return new TransactionalProducer(name, response.producerId(), response.producerEpoch());
                });
    }

    private CompletableFuture<Void> ensureOffsetsTopic(String group, CoordinatorClient coordinators) {
        if (group == null || hasOffsetsTopic()) {
            return CompletableFuture.completedFuture(null);
        }
        return node.controller()
                .internalTopic(InternalTopic.CONSUMER_OFFSETS, coordinators.remainingMs())
                .toCompletableFuture()
                .thenRunAsync(
                        () -> {
                            if (!hasOffsetsTopic()) {
                                throw new ProduceException(
                                        ErrorCode.COORDINATOR_NOT_AVAILABLE,
                                        "The topic " + GroupCoordinators.TOPIC + " does not exist yet: retry later.");
                            }
                        },
                        executor);
    }

    private boolean hasOffsetsTopic() {
        return node.metadata().topic(GroupCoordinators.TOPIC).isPresent();
    }
}
