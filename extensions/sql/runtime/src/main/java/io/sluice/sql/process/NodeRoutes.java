/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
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
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The port on which the node asks. Each request has a thread; the node limits their number. An answer is one or more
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

    private static final Duration SEND_GRACE = Duration.ofSeconds(30);

    private static final int SMALL_BYTES = 64 << 10;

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
        // The head and the body are separate writes, and Nagle's algorithm would hold the body back for 40 ms.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        // The node must close an idle connection first, or it could send a request just as this side closes.
        System.setProperty("sun.net.httpserver.idleInterval", "60");
        System.setProperty("sun.net.httpserver.maxIdleConnections", Integer.toString(Integer.MAX_VALUE));
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 256);
        server.setExecutor(
                Executors.newCachedThreadPool(work -> new Thread(null, work, "sql-request", Limits.STACK_BYTES)));
        server.createContext("/", this::handle);
        server.start();
        return server.getAddress().getPort();
    }

    /** After an exception the server drops the connection. Closing the exchange would make the answer look complete. */
    private void handle(HttpExchange exchange) throws IOException {
        if (!child.isFromNode(exchange.getRequestHeaders().getFirst("Authorization"))) {
            exchange.sendResponseHeaders(401, -1);
            exchange.close();
            return;
        }
        try {
            admit(exchange, line -> send(exchange, line));
        } catch (ReaderGoneException gone) {
            throw gone;
        } catch (JsonProcessingException | RuntimeException | Error failure) {
            send(exchange, Dialect.bytes(object().set("error", Failures.json(failure))));
        }
        exchange.close();
    }

    private static void send(HttpExchange exchange, byte[] line) {
        try {
            // The head waits for the first line, because the node's time for reading the body begins with it.
            if (exchange.getResponseCode() < 0) {
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, 0);
            }
            exchange.getResponseBody().write(line);
            exchange.getResponseBody().write('\n');
        } catch (IOException e) {
            throw new ReaderGoneException(e);
        }
    }

    /** Small requests always pass, so large ones can't keep others out. */
    private void admit(HttpExchange exchange, Consumer<byte[]> lines) throws IOException {
        Limits limits = services.resources().limits();
        long bytes = Long.parseLong(exchange.getRequestHeaders().getFirst("Content-Length"));
        long charge = bytes > SMALL_BYTES ? bytes : 0;
        try {
            boolean isBusy = largeBytes.addAndGet(charge) > 2L * limits.get(Limit.REQUEST_BYTES) && charge > 0;
            if (isBusy || bytes > limits.get(Limit.REQUEST_BYTES)) {
                exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
                limits.require(Limit.REQUEST_BYTES, bytes, "The size of the request in bytes");
                throw new RequestException(
                        RequestException.Reason.LIMIT,
                        "Other large scripts are running: " + limits.describe(Limit.REQUEST_BYTES)
                                + " times 2. Try again");
            }
            answer(exchange, lines);
        } finally {
            largeBytes.addAndGet(-charge);
        }
    }

    private void answer(HttpExchange exchange, Consumer<byte[]> lines) throws IOException {
        String path = exchange.getRequestURI().getPath();
        byte[] body = exchange.getRequestBody().readAllBytes();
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
            String principal =
                    URLDecoder.decode(exchange.getRequestHeaders().getFirst(ChildProtocol.PRINCIPAL_HEADER), UTF_8);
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
