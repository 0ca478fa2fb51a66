/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.transaction;

import io.sluice.actors.transaction.TransactionAccess;
import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionResponse;
import io.sluice.cluster.relay.CoordinatorLocator;
import io.sluice.cluster.relay.LinkRelays;
import io.sluice.cluster.relay.RelayLink;
import io.sluice.cluster.relay.RelayedService;
import io.sluice.cluster.relay.RequestRelay;
import io.sluice.log.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Sends requests to transaction coordinators, on this node or another, and serves those of other nodes. */
public final class TransactionRelay implements TransactionAccess {
    private final CoordinatorLocator locator;
    private final RequestRelay<TransactionRequest<?>, TransactionResponse> relay;

    /** @param coordinators those of this node */
    public TransactionRelay(
            TransactionCoordinators coordinators, CoordinatorLocator locator, RelayLink link, LinkRelays linkRelays) {
        this.locator = locator;
        this.relay = new RequestRelay<>(new Service(coordinators), link, linkRelays);
    }

    @Override
    @SuppressWarnings("unchecked") // a request is answered with its own response type
    public <R extends TransactionResponse> CompletableFuture<R> ask(TransactionRequest<R> request, int timeoutMs) {
        String id = request.transactionalId();
        if (id == null) {
            return CompletableFuture.completedFuture(request.failed(ErrorCode.INVALID_REQUEST));
        }
        int broker = locator.broker(partitions -> TransactionCoordinators.partitionOf(id, partitions));
        return (CompletableFuture<R>) relay.ask(broker, request, timeoutMs);
    }

    private record Service(TransactionCoordinators coordinators)
            implements RelayedService<TransactionRequest<?>, TransactionResponse> {
        @Override
        public void submit(TransactionRequest<?> request, Consumer<TransactionResponse> reply) {
            coordinators.submit(request, reply::accept);
        }

        @Override
        public TransactionResponse failed(TransactionRequest<?> request, ErrorCode error) {
            return request.failed(error);
        }

        @Override
        public String subject(TransactionRequest<?> request) {
            return request.transactionalId();
        }

        @Override
        public byte[] encode(TransactionRequest<?> request) {
            return TransactionMessages.encode(request);
        }

        @Override
        public TransactionRequest<?> decode(byte[] bytes) {
            return TransactionMessages.decode(bytes);
        }

        @Override
        public byte[] encodeResponse(TransactionRequest<?> request, TransactionResponse response) {
            return TransactionMessages.encodeResponse(response);
        }

        @Override
        public TransactionResponse decodeResponse(TransactionRequest<?> request, byte[] bytes) {
            return TransactionMessages.decodeResponse(request, bytes);
        }
    }
}
