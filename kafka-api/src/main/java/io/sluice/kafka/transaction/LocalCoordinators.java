/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.transaction;

import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionResponse;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Sends requests to the transaction coordinators of this node. */
public final class LocalCoordinators {
    private final Node node;

    public LocalCoordinators(Node node) {
        this.node = node;
    }

    /** Requests of one thread reach a coordinator in order. The stage never fails. */
    public <R extends TransactionResponse> CompletionStage<R> ask(TransactionRequest<R> request) {
        CompletableFuture<R> answer = new CompletableFuture<>();
        node.transactions().submit(request, answer::complete);
        return answer;
    }

    /**
     * The code of a coordinator's error for this client.
     *
     * @param firstWithFenced the version of the API that introduced {@code PRODUCER_FENCED} (KIP-588)
     */
    public static short code(ErrorCode error, RequestContext context, int firstWithFenced) {
        boolean unknown = error == ErrorCode.PRODUCER_FENCED && context.apiVersion() < firstWithFenced;
        return (unknown ? ErrorCode.INVALID_PRODUCER_EPOCH : error).code();
    }
}
