/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.live;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import akka.japi.pf.PFBuilder;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.auth.Tickets;
import io.sluice.http.grant.GrantedQuery;
import io.sluice.http.query.HeldRows;
import io.sluice.http.query.QueryEvent;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.PathPrefix;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.route.StreamGuard;
import io.sluice.http.route.SubjectLimits;
import io.sluice.http.route.TextDecoder;
import io.sluice.http.service.HttpServices;
import io.sluice.security.acl.Operation;
import io.sluice.security.quota.QuotaType;
import io.sluice.sql.api.process.SqlProcess;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code /v1/sql/events}: a live query or a lookup as server-sent events. Backpressure is that of TCP. */
final class EventRoutes implements Routes {
    private static final String PATH = "/v1/sql/events";
    private static final List<String> OBJECTS = List.of("parameters", "settings", "variables");
    private static final Pattern ID = Pattern.compile("(\\d{1,16})\\.(\\d{1,16})\\.(.{1,200})");

    private static final ObjectReader EXACT =
            SqlProcess.JSON.reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

    private final HttpServices http;

    EventRoutes(HttpServices http) {
        this.http = http;
    }

    @Override
    public List<Endpoint> endpoints() {
        Right right = Right.inHandler("READ on the topics of the query").orGrant();
        return List.of(
                Endpoint.of(HttpMethods.GET, PATH, right, SubjectLimits.query(this::get))
                        .with("sql", "parameters", "settings", "variables", Tickets.PARAMETER),
                Endpoint.of(HttpMethods.POST, PATH, right, SubjectLimits.query(this::post)));
    }

    private CompletionStage<HttpResponse> get(Exchange exchange) {
        ObjectNode given = Json.MAPPER.createObjectNode();
        exchange.query("sql").ifPresent(sql -> given.put("sql", sql));
        for (String name : OBJECTS) {
            exchange.query(name)
                    .ifPresent(json -> given.set(name, parse(json, ProblemKind.BAD_PARAMETER, "parameter " + name)));
        }
        return stream(exchange, request(exchange, given, ProblemKind.BAD_PARAMETER));
    }

    private CompletionStage<HttpResponse> post(Exchange exchange) {
        return http.bodies().whole(exchange, bytes -> {
            JsonBody.mediaType(exchange, "application/json");
            String text = new String(TextDecoder.utf8(exchange, bytes), StandardCharsets.UTF_8);
            JsonNode given = parse(text, ProblemKind.BAD_BODY, "body");
            members(given);
            return stream(exchange, request(exchange, (ObjectNode) given, ProblemKind.BAD_BODY));
        });
    }

    private static JsonBody members(JsonNode given) {
        return JsonBody.of(given, "sql", "parameters", "settings", "variables");
    }

    private static JsonNode parse(String json, ProblemKind kind, String what) {
        try {
            return EXACT.readTree(json);
        } catch (JsonProcessingException e) {
            throw Problem.of(kind, "The " + what + " " + Json.fault(e) + ".").asException();
        } catch (NumberFormatException e) {
            throw Problem.of(kind, "The " + what + " has a number that is out of range.")
                    .asException();
        }
    }

    private static ObjectNode request(Exchange exchange, ObjectNode given, ProblemKind kind) {
        if (!given.path("sql").isTextual() && exchange.caller().grant().isEmpty()) {
            throw Problem.of(kind, "Give the text of the query in sql.").asException();
        }
        for (String name : OBJECTS) {
            if (given.has(name) && !given.get(name).isObject()) {
                throw Problem.of(kind, "The " + name + " must be a JSON object.")
                        .asException();
            }
        }
        for (String name : List.of("settings", "variables")) {
            Map<String, String> texts = members(given).texts(name);
            if (texts.containsValue(null)) {
                throw Problem.of(kind, "The " + name + " have a value that is null.")
                        .asException();
            }
            texts.forEach(given.putObject(name)::put);
        }
        return given;
    }

    /** The status waits for the columns, so that a query that can't start gets a plain problem document. */
    private CompletionStage<HttpResponse> stream(Exchange exchange, ObjectNode request) {
        String last = exchange.header("Last-Event-ID").orElse("");
        if (last.equals(EventWriter.END)) {
            return CompletableFuture.completedFuture(Answers.nothing(204));
        }
        OptionalLong position = last.isEmpty() ? OptionalLong.empty() : resume(last, request);
        var writer = new EventWriter(request.path("delivered").asLong());
        return GrantedQuery.open(http.node().service(QueryStreams.class), exchange.caller(), request, position)
                .prefixAndTail(1)
                .runWith(Sink.head(), http.system())
                .thenApply(started -> response(
                        exchange, writer, (QueryEvent.Columns) started.first().get(0), started.second()));
    }

    private static OptionalLong resume(String last, ObjectNode request) {
        Matcher id = ID.matcher(last);
        if (last.equals(EventWriter.LOOKUP)) {
            throw RunTopics.gone("A lookup can't be resumed: run it again.");
        } else if (!id.matches()) {
            throw Problem.of(
                            ProblemKind.BAD_PARAMETER,
                            "The header Last-Event-ID must be the id of an event, not " + Problem.quoted(last) + ".")
                    .asException();
        }
        request.put("delivered", Long.parseLong(id.group(2))).put("run", id.group(3));
        return OptionalLong.of(Long.parseLong(id.group(1)));
    }

    private HttpResponse response(
            Exchange exchange, EventWriter writer, QueryEvent.Columns columns, Source<QueryEvent, ?> rows) {
        Caller caller = exchange.caller();
        String path = PathPrefix.path(exchange.request());
        ByteString opening = writer.write(columns);
        // No stage between the writer and recover may hold an element: the id of the problem would skip its rows.
        Source<ByteString, ?> events = rows.via(StreamGuard.<QueryEvent>requiring(caller, Operation.READ, List.of()))
                .map(writer::write)
                .concatLazy(Source.lazySingle(writer::end))
                .recover(new PFBuilder<Throwable, ByteString>()
                        .match(ProblemException.class, e -> writer.problem(e.problem(), path))
                        .build())
                .prependLazy(Source.single(opening))
                .via(StreamGuard.throttled(caller, QuotaType.FETCH))
                .keepAlive(http.heartbeat(), () -> EventWriter.HEARTBEAT)
                .via(http.streams().<ByteString>flow())
                .via(HeldRows.of(columns, http.node().subscriptions().memory().answers(), exchange.peer()));
        return HttpResponse.create()
                .addHeader(RawHeader.create("Cache-Control", "no-cache"))
                .addHeader(RawHeader.create("X-Accel-Buffering", "no"))
                .withEntity(HttpEntities.createChunked(ContentTypes.parse("text/event-stream"), events));
    }
}
