/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.supervisor;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.sluice.engine.child.Child;
import io.sluice.engine.child.ChildProtocol;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** The smallest engine. Each path shows one behaviour. */
final class EchoEngine {
    private final Child child;
    private final AtomicBoolean healthy = new AtomicBoolean(true);
    private final AtomicLong sent = new AtomicLong();

    private EchoEngine(Child child) {
        this.child = child;
    }

    public static void main(String[] args) throws IOException {
        EchoEngine engine = new EchoEngine(Child.attach());
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", engine::answer);
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
        System.out.println(ChildProtocol.READY + 1);
        engine.child.ready(server.getAddress().getPort(), engine.healthy::get);
    }

    private void answer(HttpExchange exchange) throws IOException {
        var headers = exchange.getRequestHeaders();
        exchange.sendResponseHeaders(child.isFromNode(headers.getFirst("Authorization")) ? 200 : 401, 0);
        try (OutputStream body = exchange.getResponseBody()) {
            switch (exchange.getRequestURI().getPath()) {
                case "/fail" -> child.fail("the disk\nis on fire");
                case "/hang" -> healthy.set(false);
                case "/sent" -> body.write(sent.toString().getBytes(UTF_8));
                case "/endless" -> {
                    while (healthy.get()) {
                        body.write(new byte[1 << 16]);
                        sent.addAndGet(1 << 16);
                    }
                }
                default ->
                    body.write(String.join(
                                    " ",
                                    exchange.getRequestURI().toString(),
                                    child.settings().get("secret"),
                                    String.valueOf(headers.get(ChildProtocol.PRINCIPAL_HEADER)),
                                    headers.getFirst("Cookie"),
                                    headers.getFirst("X-Own"),
                                    new String(exchange.getRequestBody().readAllBytes(), UTF_8))
                            .getBytes(UTF_8));
            }
        }
    }
}
