/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.grant.GrantedWrites;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.node.produce.IdempotentProducer;
import io.sluice.node.produce.RecordProducer;
import io.sluice.security.acl.Operation;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** {@code GET /v1/topics/{topic}/producer}: where a named producer continues after a restart. */
public final class ProducerRoutes implements Routes {
    /** For the producer's last records to be committed. */
    private static final int TIMEOUT_MS = 30_000;

    private final RecordProducer producer;

    public ProducerRoutes(RecordProducer producer) {
        this.producer = producer;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(Endpoint.of(
                        HttpMethods.GET,
                        "/v1/topics/{topic}/producer",
                        Right.onGrantedTopic(Operation.WRITE),
                        this::position)
                .with("name", "from"));
    }

    private CompletionStage<HttpResponse> position(Exchange exchange) {
        Caller caller = exchange.caller();
        IdempotentProducer named = named(exchange);
        TopicInfo topic = GrantedWrites.topic(caller, producer, exchange.path("topic"));
        return producer.position(topic, named, TIMEOUT_MS)
                .thenApply(position -> Answers.json(Map.of("next", position.next(), "resend", position.resend())));
    }

    private static IdempotentProducer named(Exchange exchange) {
        try {
            return new IdempotentProducer(
                    exchange.query("name").orElse(""),
                    exchange.query("from", 0, 0, IdempotentProducer.SEQUENCE_MAX),
                    GrantedWrites.producerOwner(exchange.caller()));
        } catch (IllegalArgumentException invalid) {
            throw Problem.of(ProblemKind.BAD_PARAMETER, invalid.getMessage()).asException();
        }
    }
}
