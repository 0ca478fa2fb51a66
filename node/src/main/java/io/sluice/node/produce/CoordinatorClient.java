/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.actors.group.GroupAccess;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupRequest.NewOffset;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupResponse.CommittedOffset;
import io.sluice.actors.transaction.TransactionAccess;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionResponse;
import io.sluice.log.ErrorCode;
import io.sluice.security.identity.UserText;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/** Sends requests to the coordinators of transactions and groups, and retries retriable errors until a deadline. Thread-safe. */
final class CoordinatorClient {
    private static final long RETRY_DELAY_MS = 20;
    private static final Set<ErrorCode> RETRIABLE = Set.of(
            ErrorCode.NOT_COORDINATOR,
            ErrorCode.COORDINATOR_NOT_AVAILABLE,
            ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
            ErrorCode.CONCURRENT_TRANSACTIONS,
            ErrorCode.UNSTABLE_OFFSET_COMMIT,
            ErrorCode.REQUEST_TIMED_OUT);

    private final TransactionAccess transactions;
    private final GroupAccess groups;
    private final InstantSource clock;
    private final Executor executor;
    private final long deadlineMs;

    /** @param executor continues after a response, so that the threads of the coordinators do no work for clients */
    CoordinatorClient(
            TransactionAccess transactions, GroupAccess groups, InstantSource clock, Executor executor, int timeoutMs) {
        this.transactions = transactions;
        this.groups = groups;
        this.clock = clock;
        this.executor = executor;
        this.deadlineMs = clock.millis() + timeoutMs;
    }

    /** The same with a deadline that is at least this far away. */
    CoordinatorClient withAtLeast(int timeoutMs) {
        return new CoordinatorClient(transactions, groups, clock, executor, Math.max(timeoutMs, remainingMs()));
    }

    int remainingMs() {
        return (int) Math.max(1, deadlineMs - clock.millis());
    }

    <R extends TransactionResponse> CompletableFuture<R> ask(TransactionRequest<R> request) {
        return retry(() -> transactions.ask(request, remainingMs()), TransactionResponse::error);
    }

    /**
     * The offsets of a group, each read while no transaction was about to change it. They are collected one by one, because a group with many busy writers is never
     * stable as a whole.
     */
    CompletableFuture<Map<PartitionKey, CommittedOffset>> stableOffsets(String group) {
        Map<PartitionKey, CommittedOffset> stable = new HashMap<>();
        AtomicReference<Set<PartitionKey>> missing = new AtomicReference<>();
        return askGroup(
                        group,
                        () -> groups.ask(new GroupRequest.FetchOffsets(group, missing.get(), true), remainingMs())
                                .thenApply(fetched -> {
                                    if (fetched.error() != ErrorCode.NONE) {
                                        return fetched.error();
                                    }
                                    stable.putAll(fetched.offsets());
                                    missing.set(fetched.unstable());
                                    return fetched.unstable().isEmpty()
                                            ? ErrorCode.NONE
                                            : ErrorCode.UNSTABLE_OFFSET_COMMIT;
                                }))
                .thenApply(complete -> stable);
    }

    /** Adds offsets to a transaction. The writer is not a member of the group: its epoch fences it. */
    CompletableFuture<Void> commitOffsets(TransactionalProducer producer, String group, List<NewOffset> offsets) {
        GroupRequest.TransactionalCommit commit =
                new GroupRequest.TransactionalCommit(group, producer.enrolment(), -1, "", null, offsets);
        return askGroup(group, () -> groups.ask(commit, remainingMs()).thenApply(CoordinatorClient::firstError));
    }

    private static ErrorCode firstError(GroupResponse.Committed committed) {
        return committed.partitions().values().stream()
                .filter(error -> error != ErrorCode.NONE)
                .findFirst()
                .orElse(committed.error());
    }

    private CompletableFuture<Void> askGroup(String group, Supplier<CompletableFuture<ErrorCode>> request) {
        return retry(request, error -> error)
                .thenAccept(error -> check(error, "The coordinator of the group " + UserText.quoted(group)));
    }

    private <R> CompletableFuture<R> retry(Supplier<CompletableFuture<R>> request, Function<R, ErrorCode> error) {
        return request.get()
                .thenComposeAsync(
                        response -> {
                            CompletableFuture<R> last = CompletableFuture.completedFuture(response);
                            if (!RETRIABLE.contains(error.apply(response)) || remainingMs() <= RETRY_DELAY_MS) {
                                return last;
                            }
                            Executor later =
                                    CompletableFuture.delayedExecutor(RETRY_DELAY_MS, TimeUnit.MILLISECONDS, executor);
                            return last.thenComposeAsync(failed -> retry(request, error), later);
                        },
                        executor);
    }

    /** Throws a {@link ProduceException} if the response has an error. */
    static void check(TransactionResponse response) {
        check(response.error(), "The transaction coordinator");
    }

    private static void check(ErrorCode error, String coordinator) {
        if (error != ErrorCode.NONE) {
            String detail = switch (error) {
                case POLICY_VIOLATION -> " has reached its memory limit; the log of its node names the setting";
                case UNSTABLE_OFFSET_COMMIT -> " is waiting for a transaction to end: retry later";
                default -> " answered " + error;
            };
            throw new ProduceException(error, coordinator + detail);
        }
    }
}
