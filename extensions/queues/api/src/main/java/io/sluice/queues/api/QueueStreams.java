/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import akka.NotUsed;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import akka.japi.Pair;
import akka.japi.pf.PFBuilder;
import akka.stream.KillSwitches;
import akka.stream.SharedKillSwitch;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.http.auth.OriginRule;
import io.sluice.http.record.SchemaRecords;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.PathPrefix;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.StreamGuard;
import io.sluice.node.Node;
import io.sluice.queues.worker.Ack;
import io.sluice.queues.worker.Deliveries;
import io.sluice.queues.worker.Queues;
import io.sluice.queues.worker.Worker;
import io.sluice.security.acl.Operation;
import io.sluice.security.quota.QuotaType;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** A queue as server-sent events. The worker acknowledges with separate requests, and the end of the stream releases the rest. */
final class QueueStreams {
    private static final ByteString OPENING = ByteString.fromString("retry: 500\n\n");
    private static final ByteString COMMENT = ByteString.fromString(":\n\n");

    private final Node node;
    private final Queues queues;
    private final SchemaRecords schemas;
    private final Duration heartbeat;
    private final OriginRule origins;
    final SharedKillSwitch end;
    private final Map<UUID, Open> open = new ConcurrentHashMap<>();

    private record Open(Worker worker, StreamWindow window) {}

    /**
     * @param heartbeat how often an idle stream sends a comment
     * @param end ends all streams when the node stops
     */
    QueueStreams(
            Node node,
            Queues queues,
            SchemaRecords schemas,
            OriginRule origins,
            Duration heartbeat,
            SharedKillSwitch end) {
        this.node = node;
        this.queues = queues;
        this.schemas = schemas;
        this.heartbeat = heartbeat;
        this.end = end;
        this.origins = origins;
    }

    /** Call this before an acknowledgement is sent, and run the result once it is confirmed. */
    Runnable acknowledging(UUID owner, ShareKey key, Ack ack) {
        Open stream = open.get(owner);
        if (stream == null) {
            return () -> {};
        }
        stream.worker().acknowledged(key, ack);
        return stream.window().acknowledging(ack);
    }

    CompletionStage<HttpResponse> stream(Exchange exchange) {
        refuseForeignPages(exchange.request());
        List<String> topics = List.of(exchange.query("topics")
                .orElseThrow(() -> Problem.of(ProblemKind.BAD_PARAMETER, "The parameter topics is missing.")
                        .asException())
                .split(",", -1));
        StreamWindow window = new StreamWindow((int) exchange.query("max", 1, 1, Worker.MAX_RECORDS), queues.timers());
        DeliveryJson json = DeliveryJson.of(exchange);
        QueueRoutes.requireRead(exchange, topics);

        Worker worker = queues.open(exchange.path("group"), topics, false, schemas.decoder(json.key(), json.value()));
        LeaseId lease = new LeaseId(worker.owner(), node.id());
        open.put(worker.owner(), new Open(worker, window));
        CompletableFuture<Void> over = new CompletableFuture<>();
        Runnable forget = exchange.peer().onClose(() -> over.complete(null));
        CompletableFuture<?> unused = over.thenRun(() -> {
            forget.run();
            open.remove(worker.owner());
            worker.close();
        });
        Source<ByteString, ?> events = deliveries(worker, window)
                .via(StreamGuard.requiring(exchange.caller(), Operation.READ, QueueRoutes.resources(exchange, topics)))
                .mapConcat(found -> {
                    worker.sent();
                    return EventPiece.cut(json.events(lease, found), found.records());
                })
                .map(piece -> {
                    worker.drainedThrough(piece.lastOffset());
                    return piece.bytes();
                });
        return worker.started()
                .thenApply(nothing -> response(exchange, events, worker, over))
                .whenComplete((response, failure) -> {
                    if (failure != null || !exchange.request().method().equals(HttpMethods.GET)) {
                        over.complete(null);
                    }
                });
    }

    /** Unlike other GET requests, this one locks records, so it is not enough that a foreign page cannot read the response. */
    private void refuseForeignPages(HttpRequest request) {
        String mode = header(request, "Sec-Fetch-Mode");
        if ("navigate".equals(mode)
                || "no-cors".equals(mode)
                || !origins.allows(header(request, "Origin"), header(request, "Host"))) {
            throw Problem.of(
                            ProblemKind.FORBIDDEN,
                            "Open this stream with EventSource or fetch, from a page that sluice.websocket.origins allows.")
                    .asException();
        }
    }

    private static String header(HttpRequest request, String name) {
        return request.getHeader(name).map(HttpHeader::value).orElse(null);
    }

    private static Source<Deliveries, NotUsed> deliveries(Worker worker, StreamWindow window) {
        return Source.unfoldAsync(worker, same -> {
            worker.drained();
            return window.room()
                    .thenCompose(room -> worker.take(room, Worker.MAX_BYTES, ShareRequest.GROUP_LOCK))
                    .thenApply(found -> {
                        found.ifPresent(window::delivered);
                        return found.map(deliveries -> Pair.create(worker, deliveries));
                    });
        });
    }

    private HttpResponse response(
            Exchange exchange, Source<ByteString, ?> events, Worker worker, CompletableFuture<Void> over) {
        // A problem would wait behind the bytes whose memory is needed, so the connection is cut.
        SharedKillSwitch cut = KillSwitches.shared("evicted");
        var _ = worker.evicted().thenRun(() -> cut.abort(Worker.eviction()));
        String path = PathPrefix.path(exchange.request());
        Source<ByteString, ?> bytes = Source.single(OPENING)
                .concatLazy(events)
                .via(StreamGuard.throttled(exchange.caller(), QuotaType.FETCH))
                .recover(new PFBuilder<Throwable, ByteString>()
                        .match(
                                Throwable.class,
                                failure -> QueueRoutes.asProblem(failure) instanceof ProblemException,
                                failure -> problem((ProblemException) QueueRoutes.asProblem(failure), path))
                        .build())
                .keepAlive(heartbeat, () -> COMMENT)
                .via(end.flow())
                .via(cut.flow())
                .watchTermination((none, ended) -> ended.whenComplete((done, failure) -> over.complete(null)));
        return HttpResponse.create()
                .addHeader(RawHeader.create("Cache-Control", "no-cache"))
                .addHeader(RawHeader.create("X-Accel-Buffering", "no"))
                .withEntity(HttpEntities.createChunked(ContentTypes.parse("text/event-stream"), bytes));
    }

    private static ByteString problem(ProblemException failure, String path) {
        String document = new String(Json.bytes(failure.problem().document(path)), StandardCharsets.UTF_8);
        return ByteString.fromString("retry: 3000\nevent: problem\ndata: " + document + "\n\n");
    }
}
