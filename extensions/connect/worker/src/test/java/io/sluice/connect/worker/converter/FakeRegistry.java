/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaLimits;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.schemas.lookup.SchemaType;
import io.sluice.schemas.lookup.WireFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.connect.storage.Converter;

/** Stores schemas, notes who asks, and fails on demand. It parses new schemas as strictly as a node. */
final class FakeRegistry implements AutoCloseable {
    final List<SchemaSource> schemas = new CopyOnWriteArrayList<>();

    /** The path and the login of each. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    /** The error codes for the next requests. */
    final Queue<Integer> errors = new ConcurrentLinkedQueue<>();

    private final HttpServer server;

    FakeRegistry() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::serve);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** @param settings names and values in turn */
    Converter converter(String... settings) {
        Map<String, String> worker =
                new HashMap<>(Map.of("sluice.node.url", url(), "value.converter", "SchemaConverter"));
        for (int i = 0; i < settings.length; i += 2) {
            worker.put("value.converter." + settings[i], settings[i + 1]);
        }
        String jaas = "Module required username=\"connect.ann\" password=\"hush\";";
        return new NodeRegistry(worker)
                .logIn(null, "value.converter", Map.of("producer.override.sasl.jaas.config", jaas));
    }

    /** Single quotes stand for double quotes. */
    byte[] record(SchemaType type, String schema, String value) throws IOException {
        schemas.add(new SchemaSource(type, schema.replace('\'', '"'), List.of()));
        return WireFormat.encode(parsed(schemas.size()), Json.MAPPER.readTree(value.replace('\'', '"')));
    }

    RegisteredSchema parsed(int id) {
        SchemaSource source = schemas.get(id - 1);
        return new RegisteredSchema(id, source.type(), source.parse(null, SchemaLimits.DEFAULTS, true));
    }

    private void serve(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        requests.add(path + " " + exchange.getRequestHeaders().getFirst("Authorization"));
        ObjectNode body = Json.MAPPER.createObjectNode();
        try {
            if (!errors.isEmpty()) {
                body.put("error_code", errors.remove()).put("message", "no");
            } else if (path.startsWith("/subjects/")) {
                schemas.add(SchemaSource.of(Json.MAPPER.readTree(exchange.getRequestBody())));
                body.put("id", parsed(schemas.size()).id());
            } else {
                int id = path.contains("guids") ? 1 : Integer.parseInt(path.substring("/schemas/ids/".length()));
                schemas.get(id - 1)
                        .addTo(body)
                        .put("schema", parsed(id).parsed().normalized());
            }
        } catch (RuntimeException e) {
            body.put("error_code", 42201).put("message", e.toString());
        }
        try (exchange) {
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(body.path("error_code").asInt(20000) / 100, 0);
            exchange.getResponseBody().write(body.toString().getBytes(UTF_8));
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
