/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import akka.stream.Attributes;
import akka.stream.Materializer;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.SinkQueueWithCancel;
import akka.util.ByteString;
import io.sluice.actors.subscription.AnswerMemory;
import io.sluice.actors.subscription.Positions;
import io.sluice.http.grant.GrantedQuery;
import io.sluice.http.query.QueryEvent;
import io.sluice.http.query.QuerySource;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.socket.frame.ClientFrame;
import io.sluice.http.socket.frame.FrameError;
import io.sluice.http.socket.frame.ServerFrame;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The SQL queries of one socket. Each reads one event ahead of its credit, because the columns and the end need none.
 * Runs on the socket's thread.
 */
final class SocketQueries {
    private static final Logger LOG = LoggerFactory.getLogger(SocketQueries.class);
    private static final Problem STALLED = Problem.of(
            ProblemKind.SQL_LIMIT,
            "The reader of this lookup has stalled, and others need its place (sluice.sql.lookups.max).");

    private static final class Query {
        final String id;
        final SinkQueueWithCancel<QueryEvent> events;
        final Credit credit = new Credit();
        boolean signDue;

        /** Null unless it is a lookup. The subscription of a live query is counted. */
        AnswerMemory.Hold hold;

        /** Waits for credit or for the socket. */
        QueryEvent.Rows waiting;

        /** How many of the waiting rows were sent. */
        int sent;

        Query(String id, SinkQueueWithCancel<QueryEvent> events) {
            this.id = id;
            this.events = events;
        }

        void release() {
            if (hold != null) {
                hold.release();
            }
        }

        void cancel() {
            events.cancel();
            release();
        }
    }

    private final QuerySource source;
    private final AnswerMemory memory;
    private final int maxRowsBytes;
    private final Consumer<ServerFrame> out;
    private final Executor socket;
    private final Map<String, Query> queries = new LinkedHashMap<>();

    /** @param socket runs a task on the socket's thread */
    SocketQueries(
            QuerySource source, AnswerMemory memory, int maxRowsBytes, Consumer<ServerFrame> out, Executor socket) {
        this.source = source;
        this.memory = memory;
        this.maxRowsBytes = maxRowsBytes;
        this.out = out;
        this.socket = socket;
    }

    Set<String> ids() {
        return queries.keySet();
    }

    void open(ClientFrame.Query frame, Caller caller, Materializer materializer) {
        var running = GrantedQuery.open(source, caller, frame.request(), frame.position())
                .watchTermination(Keep.right())
                .toMat(Sink.<QueryEvent>queue().withAttributes(Attributes.inputBuffer(1, 1)), Keep.both())
                .run(materializer);
        Query query = new Query(frame.id(), running.second());
        query.credit.grant(frame.credit());
        queries.put(query.id, query);
        // The queue would report a failure only after its rows, for which there may never be credit.
        running.first().whenComplete((done, failure) -> {
            if (failure != null) {
                later(query, () -> end(query, new ServerFrame.QueryFailed(query.id, problem(failure))));
            }
        });
        pull(query);
    }

    private static Problem problem(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ProblemException known) {
                return known.problem();
            }
        }
        LOG.error("query failed", failure);
        return Problem.of(ProblemKind.INTERNAL, "Internal error; see the node's log.");
    }

    private void pull(Query query) {
        query.events.pull().thenAccept(event -> later(query, () -> arrived(query, event)));
    }

    private void later(Query query, Runnable task) {
        socket.execute(() -> {
            if (queries.get(query.id) == query) {
                task.run();
            }
        });
    }

    private void arrived(Query query, Optional<QueryEvent> event) {
        if (event.isEmpty()) {
            end(query, new ServerFrame.End(query.id));
        } else if (event.get() instanceof QueryEvent.Columns columns) {
            if (columns.run().isEmpty()) {
                query.hold = memory.new Hold(() ->
                        later(query, () -> end(query, new ServerFrame.QueryFailed(query.id, STALLED))));
            }
            out.accept(new ServerFrame.Columns(query.id, columns));
            pull(query);
        } else {
            query.waiting = (QueryEvent.Rows) event.get();
            query.sent = 0;
            if (query.hold != null) {
                query.hold.takeRows(query.waiting.rows().stream()
                        .mapToLong(ByteString::size)
                        .sum());
            }
        }
    }

    /** A frame for one of the {@link #ids}. */
    void onFrame(ClientFrame frame) {
        if (frame instanceof ClientFrame.Unsubscribe) {
            queries.remove(frame.id()).cancel();
        } else if (!(frame instanceof ClientFrame.Credit credit)) {
            out.accept(new ServerFrame.Error(
                    frame.id(), FrameError.UNSUPPORTED.name(), "a query takes only credit and unsubscribe", false));
        } else if (!queries.get(frame.id()).credit.grant(credit.grant())) {
            out.accept(new ServerFrame.Error(frame.id(), FrameError.CREDIT_OVERFLOW.name(), Credit.OVERFLOW, false));
        }
    }

    /** The socket takes data: each query sends at most one frame. */
    void onDemand(boolean withRows) {
        for (Query query : queries.values()) {
            if (query.signDue) {
                query.signDue = false;
                out.accept(new ServerFrame.Progress(query.id, Positions.EMPTY));
            } else if (withRows && query.waiting != null && query.credit.isAvailable()) {
                deliver(query);
            }
        }
    }

    private void deliver(Query query) {
        List<ByteString> rows = query.waiting.rows();
        OptionalLong last = query.waiting.position();
        int from = query.sent;
        long bytes = 0;
        do {
            bytes += rows.get(query.sent++).size();
        } while (query.sent < rows.size()
                && query.sent - from < query.credit.records()
                && bytes < query.credit.bytes()
                && bytes + rows.get(query.sent).size() <= maxRowsBytes);
        query.credit.use(query.sent - from, bytes);
        int left = rows.size() - query.sent;
        OptionalLong position = last.isPresent() ? OptionalLong.of(last.getAsLong() - left) : last;
        out.accept(new ServerFrame.Rows(query.id, rows.subList(from, query.sent), position, bytes));
        if (left == 0) {
            query.waiting = null;
            query.release();
            pull(query);
        } else if (query.hold != null) {
            query.hold.moved();
        }
    }

    void onKeepAlive() {
        queries.values().forEach(query -> query.signDue = true);
    }

    void failAll(FrameError code, String reason) {
        List.copyOf(queries.values())
                .forEach(query -> end(query, new ServerFrame.Error(query.id, code.name(), reason, true)));
    }

    void close() {
        queries.values().forEach(Query::cancel);
        queries.clear();
    }

    private void end(Query query, ServerFrame last) {
        queries.remove(query.id).cancel();
        out.accept(last);
    }
}
