/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** Gives prepared answers in place of a node's SQL routes, so that tests of the command need no SQL process. */
public final class MockSqlNode implements AutoCloseable {
    /** The events that begin a live query with one row. */
    public static final String LIVE = """
            event: columns
            data: {"columns":[{"name":"item","type":"STRING"},{"name":"n","type":"BIGINT"}],"run":"r"}

            event: rows
            data: {"rows":[{"values":["pen",1],"key":"p"}]}

            """;

    private record Answer(int status, String type, String body, boolean ends) {}

    private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final HttpServer server;

    public MockSqlNode() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/sql", this::handle);
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    public void answer(int status, String json) {
        answers.add(new Answer(status, "application/json", json, true));
    }

    public void done(String message) {
        answer(200, "{\"results\": [{\"message\": \"" + message + "\"}], \"settings\": {}, \"variables\": {}}");
    }

    public void events(String events, boolean ends) {
        answers.add(new Answer(200, "text/event-stream", events, ends));
    }

    /** The bodies. */
    public List<String> requests() {
        return requests;
    }

    private void handle(HttpExchange exchange) throws IOException {
        requests.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        Answer answer = answers.remove();
        exchange.getResponseHeaders().add("Content-Type", answer.type);
        exchange.getResponseHeaders().add("Retry-After", "1");
        exchange.sendResponseHeaders(answer.status, 0);
        exchange.getResponseBody().write(answer.body.getBytes(UTF_8));
        exchange.getResponseBody().flush();
        if (answer.ends) {
            exchange.close();
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
