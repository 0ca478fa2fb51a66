/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.ksql;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.japi.pf.PFBuilder;
import akka.stream.javadsl.Framing;
import akka.stream.javadsl.FramingTruncation;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.scaladsl.Framing.FramingException;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.RefusedStreams;
import io.sluice.http.service.HttpServices;
import io.sluice.sql.api.process.SqlCalls;
import io.sluice.sql.api.process.SqlProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/** {@code /inserts-stream}: writes the lines of the request in their order, and confirms each. It ends at the first error. */
record InsertRoute(HttpServices http, SqlCalls calls) implements Endpoint.Handler {
    private static final Pattern NAME = Pattern.compile("[\\w@]+|`[^`]+`|\"[^\"]+\"");
    private static final ByteString LINE_END = ByteString.fromString("\n");
    private static final int BATCH_ROWS = 100;
    private static final long BATCH_BYTES = 16 << 10;
    private static final Duration BATCH_WAIT = Duration.ofMillis(5);

    @Override
    public CompletionStage<HttpResponse> handle(Exchange exchange) {
        Wire.requireType(exchange);
        int lineMax = http.node().settings().intValue("sluice.sql.row.bytes.max");
        return http.bodies()
                .text(exchange)
                .via(Framing.delimiter(LINE_END, lineMax, FramingTruncation.ALLOW))
                .mapError(new PFBuilder<Throwable, Throwable>()
                        .match(
                                FramingException.class,
                                e -> Problem.of(
                                                ProblemKind.TOO_LARGE,
                                                "A line is longer than sluice.sql.row.bytes.max=" + lineMax + ".")
                                        .asException())
                        .build())
                .filter(line -> !line.utf8String().isBlank())
                .prefixAndTail(1)
                .runWith(Sink.head(), http.system())
                .thenCompose(lines -> CompletableFuture.completedFuture(lines.first())
                        .thenCompose(first -> open(exchange.caller(), first))
                        .whenComplete((writer, failure) -> {
                            if (failure != null) {
                                lines.second().to(Sink.cancelled()).run(http.system());
                            }
                        })
                        .thenApply(writer -> respond(writer, lines.second(), Wire.wantsArray(exchange))));
    }

    private CompletionStage<Writer> open(Caller caller, List<ByteString> first) {
        String target = Wire.text(
                SqlCalls.object(first.isEmpty() ? new byte[0] : first.get(0).toArray()), "target");
        if (!NAME.matcher(target).matches()) {
            throw JsonBody.bad("The target must be the name of a stream or table, not " + Problem.quoted(target) + ".");
        }
        return calls.run(caller, Wire.request("DESCRIBE " + target + ";")).thenApply(answer -> {
            if (answer.has("error")) {
                throw SqlProcess.problem(answer.get("error")).asException();
            }
            Map<String, ColumnType> columns = ColumnType.ofColumns(answer.at("/results/0/source/columns"));
            columns.putIfAbsent("ROWTIME", ColumnType.of("BIGINT"));
            return new Writer(calls, caller, target, columns);
        });
    }

    private HttpResponse respond(Writer writer, Source<ByteString, ?> rows, boolean isArray) {
        Source<ByteString, ?> acks = rows.groupedWeightedWithin(
                        BATCH_BYTES, BATCH_ROWS, line -> (long) line.size(), BATCH_WAIT)
                .mapAsync(1, writer::write)
                .mapConcat(batch -> batch)
                .recover(new PFBuilder<Throwable, ObjectNode>()
                        .match(ProblemException.class, e -> writer.error(e.problem()))
                        .build())
                .takeWhile(ack -> !ack.has("error_code"), true)
                .map(Wire::line);
        Source<ByteString, ?> body = isArray
                ? acks.intersperse(ByteString.fromString("["), ByteString.fromString(","), ByteString.fromString("]\n"))
                : acks;
        return HttpResponse.create()
                .withEntity(HttpEntities.createChunked(
                        isArray ? ContentTypes.APPLICATION_JSON : Wire.DELIMITED,
                        body.via(http.streams().<ByteString>flow())));
    }

    /** The state of one request. It writes one batch at a time. */
    private static final class Writer {
        private final SqlCalls calls;
        private final Caller caller;
        private final String target;
        private final Map<String, ColumnType> columns;
        private long written;
        private boolean failed;

        Writer(SqlCalls calls, Caller caller, String target, Map<String, ColumnType> columns) {
            this.calls = calls;
            this.caller = caller;
            this.target = target;
            this.columns = columns;
        }

        /** The stream may fetch the next batch before it has passed on an error, and that batch must not be written. */
        synchronized CompletionStage<List<ObjectNode>> write(List<ByteString> lines) {
            if (failed) {
                return CompletableFuture.completedFuture(List.of());
            }
            caller.requireSession();
            InsertScript script = new InsertScript(target, columns);
            Problem unreadable = addUntilUnreadable(script, lines);
            return calls.run(caller, script.request())
                    .thenApply(answer -> acks(
                            answer.path("results").size(),
                            answer.has("error") ? SqlProcess.problem(answer.get("error")) : unreadable));
        }

        /** Null if all lines were added. */
        private static Problem addUntilUnreadable(InsertScript script, List<ByteString> lines) {
            try {
                lines.forEach(line -> script.add(SqlCalls.object(line.toArray())));
                return null;
            } catch (ProblemException e) {
                return e.problem();
            }
        }

        private synchronized List<ObjectNode> acks(int count, Problem problem) {
            List<ObjectNode> acks = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                acks.add(SqlProcess.JSON.createObjectNode().put("status", "ok").put("seq", written++));
            }
            if (problem != null) {
                acks.add(error(problem));
            }
            return acks;
        }

        /** Without a place, which would be one in a script that the client has not written. */
        synchronized ObjectNode error(Problem problem) {
            RefusedStreams.log(caller, problem);
            failed = true;
            return Wire.error(Problem.of(problem.kind(), problem.detail()))
                    .put("status", "error")
                    .put("seq", written);
        }
    }
}
