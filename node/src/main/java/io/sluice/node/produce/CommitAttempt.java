/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionResponse;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * One attempt to commit the transaction of a producer epoch. Any number of attempts may run on any nodes, and at most one of them writes.
 *
 * <pre>
 *   add the partitions ---> write records and offsets ---> commit ---> committed
 *          | error, or             | error                   | error
 *          | already begun         v                         |
 *          +-------------------> abort <---------------------+
 *                                  +---> aborted: the outcome carries the next epoch
 *                                  +---> too late to abort: committed
 *                                  +---> fenced
 *                                  +---> no answer: unknown, retry with the same epoch
 * </pre>
 *
 * Commit and abort both raise the epoch by one, which fences every write that is still in transit. The coordinator remembers the outcome of the previous epoch,
 * so a retry learns it from its abort.
 */
final class CommitAttempt {
    /** The time for the abort if the request has used up its own. */
    private static final int ABORT_TIMEOUT_MS = 5_000;

    private final CoordinatorClient coordinators;
    private final TransactionalProducer producer;
    private volatile List<RecordResult> results;

    CommitAttempt(CoordinatorClient coordinators, TransactionalProducer producer) {
        this.coordinators = coordinators;
        this.producer = producer;
    }

    /** @param planned may fail. That leads to the abort too, because an earlier attempt may have committed */
    CompletableFuture<TransactionOutcome> run(CompletableFuture<TransactionWrites> planned) {
        return planned.thenCompose(this::write)
                .thenCompose(written -> {
                    results = written;
                    return coordinators.ask(end(true));
                })
                .<TransactionOutcome>thenApply(response -> {
                    CoordinatorClient.check(response);
                    return new TransactionOutcome.Committed(next(response), results);
                })
                .exceptionallyCompose(this::abort);
    }

    private CompletableFuture<List<RecordResult>> write(TransactionWrites writes) {
        return coordinators
                .ask(new TransactionRequest.Add(
                        producer.transactionalId(), producer.id(), producer.epoch(), writes.partitions(), false))
                .thenCompose(added -> {
                    if (added.error() == ErrorCode.POLICY_VIOLATION) {
                        throw new ProduceException(
                                ErrorCode.RECORD_LIST_TOO_LARGE,
                                "It has too many partitions: "
                                        + writes.partitions().size() + " (sluice.transaction.partitions.max).");
                    }
                    CoordinatorClient.check(added);
                    if (!added.began()) {
                        throw new ProduceException(
                                ErrorCode.TRANSACTION_ABORTABLE, "An earlier attempt did not finish.");
                    }
                    return writes.send(coordinators);
                });
    }

    private CompletableFuture<TransactionOutcome> abort(Throwable failure) {
        CoordinatorClient patient = coordinators.withAtLeast(ABORT_TIMEOUT_MS);
        return patient.ask(end(false)).thenCompose(response -> {
            if (response.error() != ErrorCode.INVALID_TXN_STATE) {
                return CompletableFuture.completedFuture(
                        ended(response, next -> new TransactionOutcome.Aborted(next, reason(failure))));
            }
            // The transaction is committed. Repeating the commit changes nothing, but returns the next epoch.
            return patient.ask(end(true))
                    .thenApply(repeated -> ended(repeated, next -> new TransactionOutcome.Committed(next, results)));
        });
    }

    private TransactionRequest.End end(boolean commit) {
        return new TransactionRequest.End(producer.transactionalId(), producer.id(), producer.epoch(), commit, true);
    }

    private TransactionOutcome ended(
            TransactionResponse.Producer response, Function<TransactionalProducer, TransactionOutcome> outcome) {
        return response.error() == ErrorCode.NONE
                ? outcome.apply(next(response))
                : new TransactionOutcome.Unknown(response.error());
    }

    private TransactionalProducer next(TransactionResponse.Producer response) {
        return new TransactionalProducer(producer.transactionalId(), response.producerId(), response.producerEpoch());
    }

    /** Any other exception is a bug, and fails the result. */
    private static ProduceException reason(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof ProduceException refused) {
            return refused;
        } else if (cause instanceof TimeoutException) {
            return new ProduceException(ErrorCode.REQUEST_TIMED_OUT, "A partition did not answer in time.");
        }
        throw new CompletionException(cause);
    }
}
