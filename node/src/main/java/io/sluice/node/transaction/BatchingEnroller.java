/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.transaction;

import io.sluice.actors.partition.Enroller;
import io.sluice.actors.partition.Enrolment;
import io.sluice.actors.partition.Enrolments;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.partition.TransactionNumber;
import io.sluice.actors.transaction.TransactionAccess;
import io.sluice.actors.transaction.TransactionRequest.Add;
import io.sluice.actors.transaction.TransactionResponse.Added;
import io.sluice.cluster.relay.Batcher;
import io.sluice.log.ErrorCode;
import io.sluice.log.producer.Verdict;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Enrols this node's partitions in transactions. Partitions that join a transaction at the same time share one request. */
public final class BatchingEnroller implements Enroller {
    /** So many partitions fit into a relayed message, even if each belongs to another topic with the longest name. */
    static final int PARTITIONS_PER_REQUEST = 500;

    /** Earlier than every real transaction, so that the partition accepts the next marker. */
    private static final Verdict UNVERIFIED = Verdict.enrolled(new TransactionNumber(-1, -1));

    private record Waiter(TopicPartition partition, Consumer<Verdict> reply) {}

    private final TransactionAccess coordinators;
    private final boolean verify;
    private final Batcher<Enrolment, Waiter> batcher;

    /**
     * @param verify {@code transaction.partition.verification.enable}
     * @param executor sends the requests
     */
    public BatchingEnroller(TransactionAccess coordinators, boolean verify, Executor executor) {
        this.coordinators = coordinators;
        this.verify = verify;
        this.batcher = new Batcher<>(executor, this::flush);
    }

    @Override
    public void enrol(Enrolment enrolment, TopicPartition partition, Consumer<Verdict> reply) {
        if (enrolment.mode() == Enrolment.Mode.VERIFY && !verify) {
            reply.accept(UNVERIFIED);
        } else {
            batcher.add(enrolment, new Waiter(partition, reply));
        }
    }

    private void flush(Enrolment enrolment, List<Waiter> waiters) {
        for (int from = 0; from < waiters.size(); from += PARTITIONS_PER_REQUEST) {
            ask(enrolment, waiters.subList(from, Math.min(from + PARTITIONS_PER_REQUEST, waiters.size())));
        }
    }

    private void ask(Enrolment enrolment, List<Waiter> waiters) {
        Add request = new Add(
                enrolment.transactionalId(),
                enrolment.producerId(),
                enrolment.producerEpoch(),
                waiters.stream().map(Waiter::partition).toList(),
                enrolment.mode() == Enrolment.Mode.VERIFY);
        CompletionStage<Added> response = coordinators.ask(request, (int) Enrolments.WAIT_MAX_MS);
        response.thenAccept(added ->
                waiters.forEach(waiter -> waiter.reply().accept(verdict(added, waiter.partition()))));
    }

    private static Verdict verdict(Added added, TopicPartition partition) {
        ErrorCode error = added.errorOf(partition);
        return switch (error) {
            case NONE -> Verdict.enrolled(new TransactionNumber(added.coordinatorEpoch(), added.transactionNumber()));
            case REQUEST_TIMED_OUT -> Verdict.refused(ErrorCode.COORDINATOR_NOT_AVAILABLE);
            default -> Verdict.refused(error);
        };
    }
}
