/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.actors.transaction.TransactionFilter;
import io.sluice.actors.transaction.TransactionMetrics;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionResponse;
import io.sluice.kafka.testing.Broker;
import io.sluice.kafka.testing.RawClient;
import io.sluice.log.ErrorCode;
import io.sluice.testing.Requirement;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broker that was stalled finds an EndTxn on a connection that the client has closed. Only epoll lets it see that. */
@Timeout(90)
class LateEndTxnIT {
    /** Stalls the connection's thread in its first request. */
    private static final class Stalling implements TransactionCoordinators {
        final CompletableFuture<Void> resume = new CompletableFuture<>();
        final BlockingQueue<TransactionRequest<?>> requests = new LinkedBlockingQueue<>();

        @Override
        public <R extends TransactionResponse> void submit(TransactionRequest<R> request, Consumer<R> reply) {
            requests.add(request);
            resume.join();
            reply.accept(request.failed(ErrorCode.NOT_COORDINATOR));
        }

        @Override
        public void list(TransactionFilter filter, Consumer<TransactionResponse.Listed> reply) {
            throw new UnsupportedOperationException();
        }

        @Override
        public TransactionMetrics metrics() {
            throw new UnsupportedOperationException();
        }
    }

    @ParameterizedTest
    @CsvSource({"4, 0", "5, 1"})
    void onlyARequestOfTheOldProtocolIsDropped(short version, int handled) throws Exception {
        Requirement.LINUX.check();
        Stalling coordinators = new Stalling();
        try (Broker broker = new Broker();
                RawClient client = broker.client()) {
            broker.node.transactions = coordinators;
            client.send(new DescribeTransactionsRequestData().setTransactionalIds(List.of("a")), (short) 0);
            coordinators.requests.take();
            client.send(new EndTxnRequestData().setTransactionalId("a"), version);
            // With a linger time, close returns when the broker's kernel has acknowledged it.
            client.socket().setSoLinger(true, 90);
            client.socket().close();

            coordinators.resume.complete(null);

            await().until(() -> broker.metric("sluice.kafka.connections") == 0);
            assertThat(coordinators.requests).hasSize(handled);
        }
    }
}
