/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.stream;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import akka.japi.Pair;
import akka.japi.pf.PFBuilder;
import akka.stream.Attributes;
import akka.stream.SharedKillSwitch;
import akka.stream.SystemMaterializer;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.actors.subscription.SubscriptionControl;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.cluster.quota.QuotaType;
import io.sluice.cluster.security.acl.Operation;
import io.sluice.cluster.security.acl.Resource;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.grant.GrantedReads;
import io.sluice.http.record.SchemaRecords;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.PathPrefix;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.route.StreamGuard;
import io.sluice.http.route.SubjectLimits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * {@code GET /v1/topics/{topic}/stream}: a topic as server-sent events, for {@code EventSource} and {@code curl -N}, or as lines of JSON. Backpressure is TCP's: what the client
 * does not take is not read.
 */
public final class StreamRoutes implements Routes {
    /** A stream that skips ids sends one when it has had no record for so long. */
    private static final Duration ID_PAUSE = Duration.ofMillis(100);

    /** The stages and buffers of one stalled connection take about this much of the heap. */
    private static final int STREAM_BYTES = 64 << 10;

    private final Supplier<Subscriptions> subscriptions;
    private final SchemaRecords schemas;
    private final OtherNodes others;
    private final ActorSystem<?> system;
    private final Duration heartbeat;
    private final SharedKillSwitch end;
    private final Semaphore streams;

    /**
     * @param heartbeat a comment is sent when nothing else was for so long: the connection is not idle, and a client that is gone is noticed
     * @param end ends all streams
     * @param memoryBytes the budget of subscriptions, which also limits the number of streams
     */
    public StreamRoutes(
            Supplier<Subscriptions> subscriptions,
            SchemaRecords schemas,
            OtherNodes others,
            ActorSystem<?> system,
            Duration heartbeat,
            SharedKillSwitch end,
            long memoryBytes) {
        this.streams = new Semaphore((int) Math.min(Integer.MAX_VALUE, memoryBytes / STREAM_BYTES));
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
        if (!streams.tryAcquire()) {
            throw Problem.of(
                            ProblemKind.BUSY,
                            "This node has no memory for another stream (sluice.subscription.memory.bytes).")
                    .asException();
        }
        Pair<SubscriptionControl, Source<SubscriptionEvent, NotUsed>> running = subscriptions
                .get()
                .decoding(decoder)
                .subscribe(request)
                // What waits between here and the socket must keep no batch in memory.
                .<SubscriptionEvent>mapConcat(event -> RecordPieces.of(event, decoder.equals(RecordDecoder.NONE)))
                .preMaterialize(SystemMaterializer.get(system).materializer());
        // the client may go before it has asked for the first byte
        CompletableFuture<Void> over = new CompletableFuture<>();
        Runnable unregister = exchange.peer().onClose(() -> {
            running.first().stop();
            over.complete(null);
        });
        CompletableFuture<?> unused = over.thenRun(streams::release);
        Runnable forget = () -> {
            unregister.run();
            over.complete(null);
        };
        return running.first()
                .started()
                .handle((positions, failure) -> {
                    if (failure == null) {
                        return CompletableFuture.completedFuture(response(
                                exchange, query, positions, writes(query, running.first(), running.second()), forget));
                    }
                    forget.run();
                    return elsewhere(exchange, failure);
                })
                .thenCompose(stage -> stage);
    }

    /** The ends come before the events, so that {@code caught_up} follows the very event that reaches them. */
    private static Source<Function<StreamWriter, ByteString>, NotUsed> writes(
            StreamQuery query, SubscriptionControl control, Source<SubscriptionEvent, NotUsed> events) {
        Source<Function<StreamWriter, ByteString>, NotUsed> writes = events.<Function<StreamWriter, ByteString>>map(
                        event -> writer -> writer.write(event))
                .addAttributes(Attributes.inputBuffer(1, 1));
        if (!query.caughtUp()) {
            return writes;
        }
        return Source.completionStage(control.ends())
                .mapError(CompletionException.class, StreamRoutes::cause)
                .<Function<StreamWriter, ByteString>>map(ends -> writer -> writer.endsAt(ends))
                .concatLazy(writes);
    }

    /** The problem of an evicted stream would wait behind the bytes whose memory is needed, so its connection is cut. */
    private static boolean isForClient(SubscriptionException failure) {
        return failure.code() != SubscriptionException.Code.EVICTED;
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

    private HttpResponse response(
            Exchange exchange,
            StreamQuery query,
            Positions positions,
            Source<Function<StreamWriter, ByteString>, NotUsed> writes,
            Runnable forget) {
        StreamWriter writer = new StreamWriter(query, positions);
        String path = PathPrefix.path(exchange.request());
        Caller caller = exchange.caller();
        Source<Function<StreamWriter, ByteString>, NotUsed> paced =
                writer.skipsIds() ? writes.keepAlive(ID_PAUSE, () -> StreamWriter::pendingId) : writes;
        // No stage between the writer and recover may hold an element: the id of the problem would skip its records.
        Source<ByteString, NotUsed> written = paced.via(
                        StreamGuard.requiring(caller, Operation.READ, List.of(Resource.topic(exchange.path("topic")))))
                .map(write -> write.apply(writer))
                .filter(ByteString::nonEmpty)
                .takeWhile(part -> !writer.isDone(), true)
                .recover(new PFBuilder<Throwable, ByteString>()
                        .match(
                                SubscriptionException.class,
                                StreamRoutes::isForClient,
                                e -> writer.problem(StreamProblems.of(e), path))
                        .match(ProblemException.class, e -> writer.problem(e.problem(), path))
                        .build());
        Source<ByteString, NotUsed> bytes = Source.single(writer.opening())
                .concat(written.via(StreamGuard.throttled(caller, QuotaType.FETCH)))
                .keepAlive(heartbeat, writer::heartbeat)
                .via(end.flow())
                .watchTermination((none, over) -> {
                    over.whenComplete((done, failure) -> forget.run());
                    return none;
                });
        return HttpResponse.create()
                .addHeader(RawHeader.create("Cache-Control", "no-cache"))
                .addHeader(RawHeader.create("X-Accel-Buffering", "no"))
                .withEntity(HttpEntities.createChunked(query.format().contentType(), bytes));
    }
}
