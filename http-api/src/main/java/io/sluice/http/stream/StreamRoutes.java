/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.stream;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.Connection;
import akka.http.javadsl.model.headers.RawHeader;
import akka.japi.Pair;
import akka.stream.SharedKillSwitch;
import akka.stream.javadsl.AsPublisher;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.actors.subscription.SubscriptionControl;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.grant.GrantedReads;
import io.sluice.http.record.SchemaRecords;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.PathPrefix;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.route.StreamGuard;
import io.sluice.http.route.SubjectLimits;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.reactivestreams.Publisher;

/**
 * {@code GET /v1/topics/{topic}/stream}: a topic as server-sent events, for {@code EventSource} and {@code curl -N}, or as lines of JSON. Backpressure is TCP's: what the client
 * does not take is not read.
 */
public final class StreamRoutes implements Routes {
    private final Supplier<Subscriptions> subscriptions;
    private final SchemaRecords schemas;
    private final OtherNodes others;
    private final ActorSystem<?> system;
    private final Duration heartbeat;
    private final SharedKillSwitch end;

    /**
     * @param heartbeat a comment is sent when nothing else was for so long: the connection is not idle, and a client that is gone is noticed
     * @param end ends all streams
     */
    public StreamRoutes(
            Supplier<Subscriptions> subscriptions,
            SchemaRecords schemas,
            OtherNodes others,
            ActorSystem<?> system,
            Duration heartbeat,
            SharedKillSwitch end) {
        this.subscriptions = subscriptions;
        this.schemas = schemas;
        this.others = others;
        this.system = system;
        this.heartbeat = heartbeat;
        this.end = end;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(Endpoint.of(
                        HttpMethods.GET,
                        "/v1/topics/{topic}/stream",
                        Right.onGrantedTopic(Operation.READ),
                        SubjectLimits.subscription(this::stream))
                .with(StreamQuery.PARAMETERS));
    }

    /** What is wrong from the beginning is told as such, before the first byte of the stream. */
    private CompletionStage<HttpResponse> stream(Exchange exchange) {
        StreamQuery query = StreamQuery.of(exchange, exchange.path("topic"));
        GrantedReads granted =
                GrantedReads.require(exchange.caller(), query.request().topics(), query.key(), query.value());
        if (query.isDone()) {
            // a browser takes up again what has ended, unless it is told so
            return CompletableFuture.completedFuture(Answers.nothing(204));
        }
        RecordDecoder decoder = schemas.decoder(query.key(), query.value());
        SubscriptionRequest request = granted.restrict(query.request());
        Caller caller = exchange.caller();
        CompletableFuture<SubscriptionControl> control = new CompletableFuture<>();
        // The subscription runs before there is a response.
        Pair<SubscriptionControl, Publisher<ByteString>> running = subscriptions
                .get()
                .decoding(decoder)
                .subscribe(request)
                .mapConcat(RecordPieces::of)
                .via(StreamGuard.rights(caller, Operation.READ, List.of(Resource.topic(exchange.path("topic")))))
                .via(end.flow())
                .via(new EventStage(query, caller, PathPrefix.path(exchange.request()), heartbeat, control::resultNow))
                .toMat(Sink.asPublisher(AsPublisher.WITHOUT_FANOUT), Keep.both())
                .run(system);
        control.complete(running.first());
        Source<ByteString, NotUsed> bytes = Source.fromPublisher(running.second());
        // The client may go before it has asked for the first byte.
        Runnable forget = exchange.peer().onClose(running.first()::stop);
        return running.first()
                .started()
                .handle((positions, failure) -> {
                    if (failure == null) {
                        return CompletableFuture.completedFuture(response(query, bytes));
                    }
                    forget.run();
                    bytes.runWith(Sink.cancelled(), system);
                    return elsewhere(exchange, failure);
                })
                .thenCompose(stage -> stage);
    }

    /** A topic that is served by one other node alone is streamed from there. */
    private CompletionStage<HttpResponse> elsewhere(Exchange exchange, Throwable failure) {
        Throwable cause = cause(failure);
        if (cause instanceof SubscriptionException known
                && known.code() == SubscriptionException.Code.NOT_SERVED_HERE
                && others.mayAsk(exchange, known.leader())) {
            return others.forward(known.leader(), exchange);
        }
        return CompletableFuture.failedFuture(
                cause instanceof SubscriptionException known
                        ? StreamProblems.of(known).asException()
                        : cause);
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** A stream is the last response of its connection, which therefore needs to forget nothing about it. */
    private static HttpResponse response(StreamQuery query, Source<ByteString, NotUsed> bytes) {
        return HttpResponse.create()
                .addHeader(Connection.create("close"))
                .addHeader(RawHeader.create("Cache-Control", "no-cache"))
                .addHeader(RawHeader.create("X-Accel-Buffering", "no"))
                .withEntity(HttpEntities.createChunked(query.format().contentType(), bytes));
    }
}
