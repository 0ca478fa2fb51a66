/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class RepeatedCreateTest {
    private static final String URL = "postgres://ann@db/shop";

    private final List<String> methods = new CopyOnWriteArrayList<>();
    private final StringWriter printed = new StringWriter();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        Map<String, String> stored = new HashMap<>(Preset.source("shop", DatabaseUrl.parse("--from", URL), List.of())
                .settings());
        stored.putAll(Map.of("name", "shop", "sluice.user", "ann", "database.password", "${sluice:abc}", "a", "1"));
        stored.putAll(Map.of(AddedTables.LIST, "public.stock", StoredSettings.ALL_TABLES, "true"));
        Map<String, Object> shop =
                Map.of("name", "shop", "state", "RUNNING", "tasks", List.of(Map.of("state", "RUNNING")));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            methods.add(exchange.getRequestMethod());
            boolean isConfig = exchange.getRequestURI().getPath().endsWith("/config");
            byte[] body = new ObjectMapper()
                    .writeValueAsString(isConfig ? stored : Map.of("connectors", List.of(shop)))
                    .getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void theSameCommandSucceedsAndChangesNothing() {
        assertThat(create("a=1")).as(printed::toString).isZero();

        assertThat(printed.toString()).contains("shop already exists: 1 task running", "database.password");
        assertThat(methods).containsOnly("GET");
    }

    @Test
    void anotherCommandIsToldWhatDiffers() {
        assertThat(create("api.key=hush --tables other")).isOne();

        assertThat(printed.toString())
                .contains("a is \"1\"", "api.key is not set", "table.include.list is \"public.stock\"")
                .doesNotContain("hush");
        assertThat(methods).containsOnly("GET");
    }

    private int create(String more) {
        String command = "create shop --from " + URL + " " + more + " --http http://127.0.0.1:"
                + server.getAddress().getPort();
        PrintWriter writer = new PrintWriter(printed, true);
        return new CommandLine(new ConnectCommand())
                .setOut(writer)
                .setErr(writer)
                .execute(command.split(" ", -1));
    }
}
