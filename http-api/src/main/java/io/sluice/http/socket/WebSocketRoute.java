/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import akka.http.javadsl.model.HttpMethods;
import io.sluice.actors.subscription.AnswerMemory;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.http.auth.Tickets;
import io.sluice.http.query.QuerySource;
import io.sluice.http.record.SchemaRecords;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.MemoryBudget;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.node.produce.RecordProducer;
import io.sluice.queues.worker.Queues;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** {@code /v1/subscribe} and {@code /v1/produce}: where WebSockets come from. */
public final class WebSocketRoute implements Routes {
    static final String SUBSCRIBE = "/v1/subscribe";
    static final String PRODUCE = "/v1/produce";

    private final SocketHandshake handshake;
    private final Sockets sockets;
    private final Supplier<Subscriptions> subscriptions;
    private final Queues queues;
    private final QuerySource queries;
    private final Supplier<AnswerMemory> answers;
    private final RecordProducer producer;
    private final SchemaRecords schemas;
    private final MemoryBudget memory;
    private final Executor blocking;

    /** @param subscriptions asked for with each connection */
    public WebSocketRoute(
            SocketHandshake handshake,
            Sockets sockets,
            Supplier<Subscriptions> subscriptions,
            Queues queues,
            QuerySource queries,
            Supplier<AnswerMemory> answers,
            RecordProducer producer,
            SchemaRecords schemas,
            MemoryBudget memory,
            Executor blocking) {
        this.handshake = handshake;
        this.sockets = sockets;
        this.subscriptions = subscriptions;
        this.queues = queues;
        this.queries = queries;
        this.answers = answers;
        this.producer = producer;
        this.schemas = schemas;
        this.memory = memory;
        this.blocking = blocking;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                endpoint(
                        SUBSCRIBE,
                        "READ on each topic, and on the group if there is one",
                        (codec, caller) -> new SocketStage(
                                subscriptions.get(), queues, queries, answers.get(), schemas, sockets, codec, caller)),
                endpoint(
                        PRODUCE,
                        "WRITE on each topic",
                        (codec, caller) ->
                                new ProduceStage(producer, schemas, memory, blocking, sockets, codec, caller)));
    }

    private Endpoint endpoint(String path, String needs, SocketHandshake.Upgrade upgrade) {
        return Endpoint.of(
                        HttpMethods.GET,
                        path,
                        Right.inHandler(needs).orGrant(),
                        exchange -> handshake.answer(exchange, upgrade))
                .with(Tickets.PARAMETER);
    }
}
