/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.transaction;

import io.sluice.actors.transaction.TransactionFilter;
import io.sluice.actors.transaction.TransactionResponse.Listed;
import io.sluice.actors.transaction.TransactionState;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;

/** ListTransactions: the transactional ids of this broker, filtered by state, producer id, duration (KIP-994) and pattern (KIP-1152). */
final class ListTransactionsHandler implements ApiHandler<ListTransactionsRequestData, ListTransactionsResponseData> {
    private static final short KEY = 66;

    /** Kafka's names for states that Sluice never reports. They are valid filters that match nothing. */
    private static final Set<String> UNUSED_STATES = Set.of("Dead", "PrepareEpochFence");

    private final Node node;
    private final Executor blocking;

    ListTransactionsHandler(HandlerServices services) {
        this.node = services.node();
        this.blocking = services.blocking();
    }

    @Override
    public short apiKey() {
        return KEY;
    }

    @Override
    public CompletionStage<ListTransactionsResponseData> handle(
            RequestContext context, ListTransactionsRequestData request) {
        Set<String> unknown = new LinkedHashSet<>(request.stateFilters());
        unknown.removeAll(UNUSED_STATES);
        Set<TransactionState> states = EnumSet.noneOf(TransactionState.class);
        for (TransactionState state : TransactionState.values()) {
            if (unknown.remove(state.wireName()) || request.stateFilters().isEmpty()) {
                states.add(state);
            }
        }
        CompletableFuture<Listed> listed = new CompletableFuture<>();
        node.transactions()
                .list(
                        new TransactionFilter(
                                states, new HashSet<>(request.producerIdFilters()), request.durationFilter()),
                        listed::complete);
        return listed.thenCompose(all -> matchInBackground(all, request.transactionalIdPattern()))
                .thenApply(response -> response.setUnknownStateFilters(List.copyOf(unknown)));
    }

    /** Matching many ids takes too long for a coordinator's thread or an event loop. */
    private CompletionStage<ListTransactionsResponseData> matchInBackground(Listed listed, String pattern) {
        try {
            return CompletableFuture.supplyAsync(
                    () -> IdPattern.compile(pattern)
                            .map(ids -> response(listed, ids))
                            .orElseGet(() -> failed(ErrorCode.INVALID_REGULAR_EXPRESSION)),
                    blocking);
        } catch (RejectedExecutionException full) {
            // The only error of this API after which the admin client retries.
            return CompletableFuture.completedFuture(failed(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS));
        }
    }

    private static ListTransactionsResponseData response(Listed listed, Predicate<String> ids) {
        if (listed.error() != ErrorCode.NONE) {
            return failed(listed.error());
        }
        return new ListTransactionsResponseData()
                .setTransactionStates(listed.transactions().stream()
                        .filter(one -> ids.test(one.transactionalId()))
                        .map(one -> new ListTransactionsResponseData.TransactionState()
                                .setTransactionalId(one.transactionalId())
                                .setProducerId(one.producerId())
                                .setTransactionState(one.state().wireName()))
                        .toList());
    }

    private static ListTransactionsResponseData failed(ErrorCode error) {
        return new ListTransactionsResponseData().setErrorCode(error.code());
    }
}
