/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.http.record.SchemaRecords;
import io.sluice.http.route.Bodies;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpServices;
import io.sluice.http.stream.StreamProblems;
import io.sluice.node.Node;
import io.sluice.queues.worker.QueueService;
import io.sluice.queues.worker.Queues;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** {@code /v1/queues/{group}}: work queues for clients without a WebSocket, and for operators. */
final class QueueRoutes implements Routes {
    private static final String QUEUE = "/v1/queues/{group}";

    private final QueueDescriptions descriptions;
    private final QueueSettings settings;
    private final Bodies bodies;
    private final Leases leases;
    private final QueueStreams streams;
    private final AckRequests acks;
    private final Redrive redrive;

    QueueRoutes(HttpServices http) {
        Node node = http.node();
        Queues queues = node.service(QueueService.class).queues();
        this.bodies = http.bodies();
        this.descriptions = new QueueDescriptions(node, queues);
        this.settings = new QueueSettings(node, queues, descriptions);
        this.leases = new Leases(node, http.system(), queues, http.memory(), http.streams());
        this.streams = new QueueStreams(
                node, queues, SchemaRecords.of(node, http.memory()), http.origins(), http.heartbeat(), http.streams());
        this.acks = new AckRequests(queues, streams, http.others());
        this.redrive = new Redrive(node, queues);
    }

    @Override
    public List<Endpoint> endpoints() {
        Right group = Right.onGroup(Operation.READ);
        Right work = group.and(Right.inHandler("READ on each topic"));
        Right describe = Right.onGroup(Operation.DESCRIBE)
                .and(Right.inHandler("DESCRIBE_CONFIGS for its settings; topics without DESCRIBE are left out"));
        Right configure = Right.onGroup(Operation.ALTER_CONFIGS)
                .and(Right.inHandler("READ to create it; for dead letters, WRITE on their topic"));
        return List.of(
                Endpoint.of(HttpMethods.GET, QUEUE, describe, descriptions::describe)
                        .with("configs"),
                Endpoint.of(HttpMethods.PATCH, QUEUE, configure, withBody(settings::change)),
                Endpoint.of(HttpMethods.POST, QUEUE + "/lease", work, withBody(leases::lease))
                        .with("key", "value"),
                Endpoint.of(HttpMethods.POST, QUEUE + "/acks", work, withBody(acks::acknowledge)),
                Endpoint.of(HttpMethods.GET, QUEUE + "/stream", work, withProblems(streams::stream))
                        .with("topics", "max", "key", "value"),
                Endpoint.of(
                        HttpMethods.POST,
                        QUEUE + "/redrive",
                        group.and(Right.inHandler("READ on the dead-letter topic and the source topic")),
                        withBody(redrive::redrive)));
    }

    private Endpoint.Handler withBody(BiFunction<Exchange, ByteString, CompletionStage<HttpResponse>> handler) {
        return withProblems(exchange -> bodies.whole(exchange, body -> handler.apply(exchange, body)));
    }

    private static Endpoint.Handler withProblems(Endpoint.Handler handler) {
        return exchange -> CompletableFuture.completedFuture(exchange)
                .thenCompose(handler::handle)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(asProblem(failure)));
    }

    /** Turns the failures that a client can cause into a {@link ProblemException}. */
    static Throwable asProblem(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (!(cause instanceof SubscriptionException known)) {
            return cause;
        }
        Problem problem = StreamProblems.of(known);
        return (known.code() == SubscriptionException.Code.GROUP_REFUSED
                        ? Problem.of(ProblemKind.BAD_PARAMETER, problem.detail())
                        : problem)
                .asException();
    }

    /** What a worker must be allowed to read. */
    static List<Resource> resources(Exchange exchange, List<String> topics) {
        return Stream.concat(
                        Stream.of(Resource.group(exchange.path("group"))),
                        topics.stream().map(Resource::topic))
                .toList();
    }

    static void requireRead(Exchange exchange, List<String> topics) {
        resources(exchange, topics).forEach(resource -> exchange.caller().require(Operation.READ, resource));
    }

    /** A whole number from 0 that must be present. */
    static long natural(JsonNode value, String what, long max) {
        if (!Json.isWhole(value) || value.longValue() < 0 || value.longValue() > max) {
            throw JsonBody.bad("The " + what + " must be a whole number from 0 to " + max + ".");
        }
        return value.longValue();
    }
}
