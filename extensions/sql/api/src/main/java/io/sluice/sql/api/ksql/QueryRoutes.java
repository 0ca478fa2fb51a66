/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.ksql;

import akka.NotUsed;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import akka.japi.pf.PFBuilder;
import akka.stream.KillSwitches;
import akka.stream.SharedKillSwitch;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.query.HeldRows;
import io.sluice.http.query.QueryEvent;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.StreamGuard;
import io.sluice.http.service.HttpServices;
import io.sluice.security.acl.Operation;
import io.sluice.security.quota.QuotaType;
import io.sluice.settings.value.Principal;
import io.sluice.sql.api.live.QueryStreams;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** {@code /query}, {@code /query-stream} and {@code /close-query}. */
final class QueryRoutes {
    private static final int WARNING_MAX = 1000;

    private record Key(Principal user, String id) {}

    private final HttpServices http;
    private final AtomicLong count = new AtomicLong();

    /** At most one for each connection. */
    private final Map<Key, SharedKillSwitch> open = new ConcurrentHashMap<>();

    QueryRoutes(HttpServices http) {
        this.http = http;
    }

    CompletionStage<HttpResponse> query(Exchange exchange, ObjectNode body) {
        return stream(exchange, Wire.request(body, "ksql"), RowWriter.OBJECTS);
    }

    CompletionStage<HttpResponse> queryStream(Exchange exchange, ObjectNode body) {
        return stream(
                exchange, Wire.request(body, "sql"), Wire.wantsArray(exchange) ? RowWriter.ARRAYS : RowWriter.LINES);
    }

    CompletionStage<HttpResponse> close(Exchange exchange, ObjectNode body) {
        String id = Wire.text(body, "queryId");
        SharedKillSwitch query = open.get(new Key(exchange.caller().identity().principal(), id));
        if (query == null) {
            throw Problem.of(ProblemKind.BAD_BODY, "You have no open query " + Problem.quoted(id) + " on this node.")
                    .asException();
        }
        query.shutdown();
        return CompletableFuture.completedFuture(Answers.nothing(200));
    }

    /** The status waits for the columns, so that a query that can't start gets an error status. */
    private CompletionStage<HttpResponse> stream(Exchange exchange, ObjectNode request, RowWriter writer) {
        return http.node()
                .service(QueryStreams.class)
                .open(exchange.caller().access(), request, OptionalLong.empty())
                .prefixAndTail(1)
                .runWith(Sink.head(), http.system())
                .thenApply(started -> HttpResponse.create()
                        .addHeader(RawHeader.create("X-Accel-Buffering", "no"))
                        .addHeaders(warning((QueryEvent.Columns) started.first().get(0)))
                        .withEntity(HttpEntities.createChunked(
                                writer == RowWriter.LINES ? Wire.DELIMITED : ContentTypes.APPLICATION_JSON,
                                body(
                                        exchange,
                                        writer,
                                        (QueryEvent.Columns) started.first().get(0),
                                        started.second()))));
    }

    /** ksqlDB's rows have no place for warnings. The one about rows that are out of date comes last. */
    private static List<HttpHeader> warning(QueryEvent.Columns columns) {
        JsonNode all = columns.header().path("warnings");
        String last = all.path(all.size() - 1).asText().replaceAll("[^ -~]", "?");
        return last.isEmpty()
                ? List.of()
                : List.of(RawHeader.create("Sluice-Warning", last.substring(0, Math.min(last.length(), WARNING_MAX))));
    }

    private Source<ByteString, ?> body(
            Exchange exchange, RowWriter writer, QueryEvent.Columns columns, Source<QueryEvent, ?> rows) {
        Caller caller = exchange.caller();
        // Some clients of HTTP/2 parse each frame as one row, and fail at a space. Pings keep their connection open.
        boolean isFramed = writer == RowWriter.LINES
                && exchange.request().protocol().value().startsWith("HTTP/2");
        Flow<ByteString, ByteString, NotUsed> unchanged = Flow.create();
        Key key = new Key(
                caller.identity().principal(),
                "query_" + http.node().id() + "_" + http.clock().millis() + "_" + count.incrementAndGet());
        SharedKillSwitch closed = KillSwitches.shared(key.id());
        return rows.via(closed.<QueryEvent>flow())
                .via(StreamGuard.<QueryEvent>requiring(caller, Operation.READ, List.of()))
                .map(event -> ((QueryEvent.Rows) event).rows())
                .map(writer::rows)
                .concatLazy(Source.lazySingle(writer::end))
                .recover(new PFBuilder<Throwable, ByteString>()
                        .match(ProblemException.class, e -> writer.error(e.problem()))
                        .build())
                .prependLazy(
                        Source.single(writer.header(key.id(), columns.header().path("columns"))))
                .filter(ByteString::nonEmpty)
                .via(StreamGuard.throttled(caller, QuotaType.FETCH))
                .via(isFramed ? unchanged : unchanged.keepAlive(http.heartbeat(), () -> Wire.HEARTBEAT))
                .via(http.streams().<ByteString>flow())
                .via(HeldRows.of(columns, http.node().subscriptions().memory().answers(), exchange.peer()))
                .watchTermination((unused, ended) -> {
                    open.put(key, closed);
                    return ended.whenComplete((done, failure) -> open.remove(key));
                });
    }
}
