/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.live;

import akka.NotUsed;
import akka.japi.pf.PFBuilder;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Framing;
import akka.stream.javadsl.FramingTruncation;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.query.QueryEvent;
import io.sluice.http.query.QuerySource;
import io.sluice.http.route.Json;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.StreamGuard;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.sql.api.process.SqlProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * Live queries and lookups as streams, for every protocol. The process answers with a line that has the columns. The
 * rows of a lookup follow in that answer, and those of a live query are in a topic. Only demand reads either.
 * Thread-safe.
 */
public final class QueryStreams implements QuerySource {
    static final String ACTION = "SQL query";
    private static final ByteString LINE_END = ByteString.fromString("\n");
    private static final ByteString ROW_START = ByteString.fromString("{\"values\"");

    /** Only a safeguard: the process limits its rows. */
    private static final int LINE_BYTES_MAX = 64 << 20;

    private static final long BATCH_BYTES = 64 << 10;
    private static final Duration BATCH_WAIT = Duration.ofMillis(20);

    private final BiFunction<Access, ObjectNode, Source<ByteString, ?>> process;
    private final RunTopics topics;
    private final RunRenewal runs;
    private final BiConsumer<Access, String> refused;

    /** @param refused writes to the audit log why the process has refused a caller */
    QueryStreams(
            BiFunction<Access, ObjectNode, Source<ByteString, ?>> process,
            RunTopics topics,
            RunRenewal runs,
            BiConsumer<Access, String> refused) {
        this.process = process;
        this.topics = topics;
        this.runs = runs;
        this.refused = refused;
    }

    @Override
    public Source<QueryEvent, ?> open(Access caller, ObjectNode request, OptionalLong position) {
        return process.apply(caller, request.deepCopy().without("delivered"))
                .via(Framing.delimiter(LINE_END, LINE_BYTES_MAX, FramingTruncation.DISALLOW))
                .mapError(new PFBuilder<Throwable, Throwable>()
                        .matchAny(QueryStreams::known)
                        .build())
                .orElse(Source.lazySource(() -> Source.failed(cutOff())))
                .flatMapPrefix(1, first -> events(caller, parse(first.iterator().next()), request, position));
    }

    private static ProblemException known(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ProblemException problem) {
                return problem;
            }
        }
        return cutOff();
    }

    private static ProblemException cutOff() {
        return Problem.of(ProblemKind.ENGINE_DOWN, "The SQL process did not finish its answer.")
                .asException();
    }

    /** Turns the lines after the first into events. */
    private Flow<ByteString, QueryEvent, NotUsed> events(
            Access caller, JsonNode header, ObjectNode request, OptionalLong position) {
        JsonNode error = header.path("error");
        String run = header.at("/live/run").asText();
        if (request.has("run") && error.path("kind").asText().equals("invalid")) {
            return instead(Source.failed(RunTopics.gone(error.path("detail").asText())));
        } else if (!error.isMissingNode()) {
            if (error.path("kind").asText().equals("forbidden")) {
                refused.accept(caller, error.path("detail").asText());
            }
            return instead(Source.failed(SqlProcess.problem(error).asException()));
        } else if (request.has("run") && !request.get("run").asText().equals(run)) {
            return instead(Source.failed(RunTopics.gone("This query is not the one that was to be resumed.")));
        }
        long delivered = request.path("delivered").asLong();
        Flow<ByteString, QueryEvent, NotUsed> events =
                run.isEmpty() ? lookup(header) : instead(runs.reading(run, topics.read(header, position, delivered)));
        List<Resource> sources = new ArrayList<>();
        header.path("topics").forEach(topic -> sources.add(Resource.topic(topic.asText())));
        return caller.isUnrestricted() ? events : events.via(StreamGuard.checking(() -> require(caller, sources)));
    }

    /** Reads the answer to its end, so that its connection can be used again. */
    private static Flow<ByteString, QueryEvent, NotUsed> instead(Source<QueryEvent, ?> events) {
        return Flow.fromSinkAndSource(Sink.ignore(), events);
    }

    private static void require(Access caller, List<Resource> sources) {
        for (Resource source : sources) {
            // Only the denial belongs in the audit log.
            if (!caller.allows(Operation.READ, source) && !caller.check(ACTION, Operation.READ, source)) {
                throw Problem.of(ProblemKind.FORBIDDEN, caller.denial(Operation.READ, source))
                        .asException();
            }
        }
    }

    private static Flow<ByteString, QueryEvent, NotUsed> lookup(JsonNode header) {
        var ended = new AtomicBoolean();
        return Flow.of(ByteString.class)
                .filter(line -> isRow(line, ended))
                .groupedWeightedWithin(BATCH_BYTES, line -> (long) line.size(), BATCH_WAIT)
                .<QueryEvent>map(rows -> new QueryEvent.Rows(rows, OptionalLong.empty(), 0))
                // An answer that was cut off must not look like a short result.
                .concatLazy(Source.lazySource(
                        () -> ended.get() ? Source.<QueryEvent>empty() : Source.<QueryEvent>failed(cutOff())))
                .prependLazy(Source.<QueryEvent>single(new QueryEvent.Columns(header, OptionalLong.empty())));
    }

    private static boolean isRow(ByteString line, AtomicBoolean ended) {
        if (line.take(ROW_START.size()).equals(ROW_START)) {
            return true;
        }
        JsonNode other = parse(line);
        if (other.has("error")) {
            throw SqlProcess.problem(other.get("error")).asException();
        }
        ended.set(other.has("end"));
        return other.has("values");
    }

    static JsonNode parse(ByteString line) {
        try {
            return Json.MAPPER.readTree(line.toArrayUnsafe());
        } catch (IOException e) {
            throw new UncheckedIOException("the SQL process has written invalid JSON", e);
        }
    }
}
