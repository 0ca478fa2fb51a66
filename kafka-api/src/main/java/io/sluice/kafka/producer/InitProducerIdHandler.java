/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.producer;

import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.transaction.LocalCoordinators;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.transaction.ProducerIds;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;

/**
 * Gives an idempotent producer its id, with epoch 0. A producer that asks again gets a new id, whatever id and epoch it had (KIP-360: within an
 * id it raises its epoch by itself). A transactional producer gets its id and epoch from its coordinator.
 */
final class InitProducerIdHandler implements ApiHandler<InitProducerIdRequestData, InitProducerIdResponseData> {
    private static final short KEY = 22;
    private static final short NO_EPOCH = -1;
    private static final short FIRST_WITH_FENCED = 4;

    private final ProducerIds ids;
    private final Node node;
    private final LocalCoordinators coordinators;

    InitProducerIdHandler(HandlerServices services) {
        this.ids = new ProducerIds(services.node()::controller);
        this.node = services.node();
        this.coordinators = new LocalCoordinators(node);
    }

    @Override
    public short apiKey() {
        return KEY;
    }

    @Override
    public CompletionStage<InitProducerIdResponseData> handle(
            RequestContext context, InitProducerIdRequestData request) {
        if (request.producerId() < 0 != request.producerEpoch() < 0) {
            return CompletableFuture.completedFuture(refused(ErrorCode.INVALID_REQUEST));
        }
        if (request.transactionalId() != null) {
            return initTransactions(context, request);
        }
        return ids.next()
                .thenApply(id -> id == ProducerIds.UNAVAILABLE
                        ? refused(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS)
                        : new InitProducerIdResponseData().setProducerId(id).setProducerEpoch((short) 0));
    }

    private CompletionStage<InitProducerIdResponseData> initTransactions(
            RequestContext context, InitProducerIdRequestData request) {

        return coordinators
                .ask(new TransactionRequest.Init(
                        request.transactionalId(),
                        request.transactionTimeoutMs(),
                        request.producerId(),
                        request.producerEpoch()))
                .thenApply(producer -> new InitProducerIdResponseData()
                        .setErrorCode(LocalCoordinators.code(producer.error(), context, FIRST_WITH_FENCED))
                        .setProducerId(producer.producerId())
                        .setProducerEpoch(producer.producerEpoch()));
    }

    private static InitProducerIdResponseData refused(ErrorCode error) {
        return new InitProducerIdResponseData()
                .setErrorCode(error.code())
                .setProducerId(-1)
                .setProducerEpoch(NO_EPOCH);
    }
}
