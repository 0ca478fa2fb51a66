/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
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
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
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
        this(null);
    }

    /** @param tls null for plain HTTP */
    FakeRegistry(SSLContext tls) {
        try {
            server = tls == null ? HttpServer.create() : HttpsServer.create();
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            if (server instanceof HttpsServer https) {
                https.setHttpsConfigurator(new HttpsConfigurator(tls));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::serve);
        server.start();
    }

    String url() {
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort();
    }

    /** @param settings names and values in turn */
    Converter converter(String... settings) {
        return converter(SchemaConverter.class, settings);
    }

    Converter converter(Class<? extends Converter> type, String... settings) {
        Map<String, String> worker = new HashMap<>(Map.of("sluice.node.url", url(), "value.converter", type.getName()));
        for (int i = 0; i < settings.length; i += 2) {
            worker.put("value.converter." + settings[i], settings[i + 1]);
        }
        String jaas = "Module required username=\"connect.ann\" password=\"hush\";";
        NodeRegistry node = new NodeRegistry(worker);
        return node.logIn(
                node.defaultConverter("value.converter", type.getClassLoader()),
                Map.of("producer.override.sasl.jaas.config", jaas));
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
        boolean lists = exchange.getRequestMethod().equals("GET") && path.endsWith("/versions");
        try {
            if (!errors.isEmpty()) {
                body.put("error_code", errors.remove()).put("message", "no");
            } else if (exchange.getRequestMethod().equals("POST")) {
                schemas.add(SchemaSource.of(Json.MAPPER.readTree(exchange.getRequestBody())));
                body.put("id", parsed(schemas.size()).id());
            } else if (schemas.isEmpty() && path.endsWith("/latest")) {
                body.put("error_code", 40401);
            } else if (!lists) {
                // Every subject has all schemas as its versions.
                String last = path.substring(path.lastIndexOf('/') + 1).replace("latest", "" + schemas.size());
                int id = path.contains("guids") ? 1 : Integer.parseInt(last);
                schemas.get(id - 1)
                        .addTo(body.put("id", id))
                        .put("schema", parsed(id).parsed().normalized());
            }
        } catch (RuntimeException e) {
            body.put("error_code", 42201).put("message", e.toString());
        }
        try (exchange) {
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(body.path("error_code").asInt(20000) / 100, 0);
            Object answer =
                    lists ? IntStream.rangeClosed(1, schemas.size()).boxed().toList() : body;
            exchange.getResponseBody().write(answer.toString().getBytes(UTF_8));
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
