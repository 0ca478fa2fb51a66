/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.engine.child.Child;
import io.sluice.engine.child.ChildProtocol;
import io.sluice.schemas.Json;
import io.sluice.sql.Limits;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.broker.Caller;
import io.sluice.sql.broker.Names;
import io.sluice.sql.broker.RequestException;
import io.sluice.sql.evaluation.Counts;
import io.sluice.sql.run.Status;
import io.sluice.sql.state.StateFolder;
import io.sluice.sql.statement.Descriptions;
import io.sluice.sql.statement.Dialect;
import io.sluice.sql.statement.Failures;
import io.sluice.sql.statement.QueryRun;
import io.sluice.sql.statement.Request;
import io.sluice.sql.statement.ScriptRun;
import io.sluice.sql.statement.Services;
import io.sluice.sql.statement.Session;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URLDecoder;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * The port on which the node asks. Each connection has a thread; the node limits their number. An answer is one or more
 * lines of JSON with the status 200, and a failure is a last line with the member {@code error}.
 *
 * <pre>
 *   /statements                  a script; see {@link ScriptRun}
 *   /query                       a lookup or a live query; see {@link QueryRun}
 *   /sources /queries /errors    see {@link Descriptions}
 *   /runs                        keeps live runs, and tells which have failed
 *   /status                      the figures for the node's metrics
 * </pre>
 */
final class NodeRoutes {
    /** The parser and the planner recurse as deep as {@code nesting.max} allows. */
    static final long STACK_BYTES = 16 << 20;

    private static final Duration SEND_GRACE = Duration.ofSeconds(30);

    private static final int SMALL_BYTES = 64 << 10;

    /** The node closes its idle connections earlier. */
    private static final int IDLE_MS = 60_000;

    private static final int ACCEPT_PAUSE_MS = 100;

    private final ObjectReader requests =
            Json.MAPPER.readerFor(Request.class).without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    private final AtomicLong largeBytes = new AtomicLong();
    private final Child child;
    private final Services services;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);

    private static final class ReaderGoneException extends RuntimeException {
        ReaderGoneException(IOException cause) {
            super(cause);
        }
    }

    NodeRoutes(Child child, Services services) {
        this.child = child;
        this.services = services;
        timer.setRemoveOnCancelPolicy(true);
    }

    /** @return the port */
    int start() throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open()
                .bind(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 256);
        new Thread(() -> accept(server), "sql-port").start();
        return server.socket().getLocalPort();
    }

    private void accept(ServerSocketChannel server) {
        while (server.isOpen()) {
            try {
                Socket socket = server.accept().socket();
                new Thread(null, () -> serve(socket), "sql-request", STACK_BYTES).start();
            } catch (IOException noDescriptors) {
                Utils.sleep(ACCEPT_PAUSE_MS);
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(IDLE_MS);
            NodeConnection connection = new NodeConnection(socket.getInputStream(), socket.getOutputStream());
            while (true) {
                String path = connection.next();
                if (!child.isFromNode(connection.header("Authorization"))) {
                    connection.refuse();
                    return;
                }
                handle(path, connection);
            }
        } catch (IOException | ReaderGoneException gone) {
            // that is also how a client ends a lookup early
        }
    }

    private void handle(String path, NodeConnection connection) throws IOException {
        Consumer<byte[]> lines = line -> {
            try {
                connection.writeLine(line);
            } catch (IOException e) {
                throw new ReaderGoneException(e);
            }
        };
        try {
            admit(path, connection, lines);
        } catch (ReaderGoneException gone) {
            throw gone;
        } catch (JsonProcessingException | RuntimeException | StackOverflowError | LinkageError failure) {
            lines.accept(Dialect.bytes(object().set("error", Failures.json(failure))));
        }
        connection.finish();
    }

    /** Small requests always pass, so large ones can't keep others out. */
    private void admit(String path, NodeConnection connection, Consumer<byte[]> lines) throws IOException {
        Limits limits = services.resources().limits();
        long bytes = connection.bodyBytes();
        long charge = bytes > SMALL_BYTES ? bytes : 0;
        try {
            boolean isBusy = largeBytes.addAndGet(charge) > 2L * limits.get(Limit.REQUEST_BYTES) && charge > 0;
            if (isBusy || bytes > limits.get(Limit.REQUEST_BYTES)) {
                connection.skipBody();
                limits.require(Limit.REQUEST_BYTES, bytes, "The size of the request in bytes");
                throw new RequestException(
                        RequestException.Reason.LIMIT,
                        "Other large scripts are running: " + limits.describe(Limit.REQUEST_BYTES)
                                + " times 2. Try again");
            }
            answer(path, connection, lines);
        } finally {
            largeBytes.addAndGet(-charge);
        }
    }

    private void answer(String path, NodeConnection connection, Consumer<byte[]> lines) throws IOException {
        byte[] body = connection.readBody();
        if (path.equals("/status")) {
            lines.accept(Dialect.bytes(status()));
        } else if (path.equals("/runs")) {
            List<String> runs = Json.MAPPER
                    .readTree(body)
                    .path("runs")
                    .valueStream()
                    .map(JsonNode::asText)
                    .toList();
            ObjectNode ended = object();
            services.live().renew(runs).forEach((run, failure) -> ended.set(run, Failures.json(failure)));
            lines.accept(Dialect.bytes(object().set("ended", ended)));
        } else {
            Request request = requests.readValue(body);
            String principal = URLDecoder.decode(connection.header(ChildProtocol.PRINCIPAL_HEADER), UTF_8);
            services.resources().clients().as(request.login(), Names.SESSION, client -> {
                answer(
                        path,
                        request,
                        new Session(services, new Caller(principal, request.login(), client, request.known()), request),
                        lines);
                return null;
            });
        }
    }

    private void answer(String path, Request request, Session session, Consumer<byte[]> lines) {
        switch (path) {
            case "/statements" -> {
                try (ScriptRun script = new ScriptRun(session)) {
                    lines.accept(Dialect.bytes(script.run()));
                }
            }
            case "/query" -> query(session, lines);
            case "/sources" ->
                lines.accept(list("sources", session.descriptions().sources()));
            case "/queries" ->
                lines.accept(list("queries", session.descriptions().queries()));
            case "/errors" -> lines.accept(list("errors", session.descriptions().errors(request.query())));
            default -> throw new IllegalArgumentException("There is no route " + path);
        }
    }

    /** A reader that takes no more rows would keep its lookup's place for ever. The interrupt closes its connection. */
    private void query(Session session, Consumer<byte[]> lines) {
        long limitMs = services.resources().limits().get(Limit.LOOKUP_TIMEOUT_MS) + SEND_GRACE.toMillis();
        ScheduledFuture<?> cutOff = timer.schedule(Thread.currentThread()::interrupt, limitMs, TimeUnit.MILLISECONDS);
        try {
            new QueryRun(session, lines).run();
        } finally {
            cutOff.cancel(false);
        }
    }

    private ObjectNode status() {
        ObjectNode status = object();
        ObjectNode states = status.putObject("queries");
        Stream.of("running", "starting", "paused", "stopped", "failed").forEach(state -> states.put(state, 0));
        List<Status> all = services.catalog().latest().catalog().queries().values().stream()
                .map(services.queries()::status)
                .toList();
        all.forEach(
                query -> states.put(query.state(), states.path(query.state()).asInt() + 1));
        status.put("stalled", all.stream().filter(Status::isStalled).count());
        ObjectNode reached = status.putObject("limits");
        for (Limit limit : Limit.values()) {
            reached.put(limit.setting(), services.resources().limits().timesReached(limit));
        }
        status.putPOJO("lookedUp", services.lookups().latestTopics());
        Counts counts = services.resources().rowErrors().counts();
        StateFolder state = services.resources().state();
        return status.put("live", services.live().count())
                .put("lookups", services.lookups().running())
                .put("copies", services.lookups().copies())
                .put("stateBytes", StateFolder.bytes(state.queries()) + StateFolder.bytes(state.temporary()))
                .put("rowErrors", counts.errors())
                .put("rowWarnings", counts.warnings())
                .putPOJO("dropped", counts.dropped());
    }

    private static byte[] list(String name, List<?> items) {
        return Dialect.bytes(object().putPOJO(name, items));
    }

    private static ObjectNode object() {
        return Json.MAPPER.createObjectNode();
    }
}
