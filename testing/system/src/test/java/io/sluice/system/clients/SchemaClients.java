/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Drives the programs in {@code clients/schema-registry}. They read one JSON object a line, with {@code client}, {@code
 * action}, {@code url}, {@code user} and {@code password}. Each line gets a new client, so that no cache hides a request.
 * The answer has {@code result}, or {@code error} with the {@code status} and {@code code} that the client reports.
 *
 * <pre>
 * action  other members                                                         result
 * write   topic, type, message, schema, reference, value, register, idInHeader  bytes and header, in base64
 * read    topic, type, message, bytes, header                                   the value
 * call    method, arguments                                                     what the method returns
 * </pre>
 */
final class SchemaClients implements AutoCloseable {
    static final ObjectMapper JSON = new ObjectMapper();

    private final Daemon node;
    private final Daemon python;

    SchemaClients() throws IOException {
        Path modules = Installed.folder("schema-registry").resolve("node_modules");
        Path interpreter = Installed.folder("confluent-kafka-2.14").resolve("bin/python");
        node = new Daemon(
                "schemas-node",
                Command.of("node", file("clients.cjs").toString()).withEnvironment("NODE_PATH", modules.toString()));
        python = new Daemon(
                "schemas-python",
                Command.of(interpreter.toString(), file("client.py").toString()));
    }

    /** A request for an order, whose schema refers to that of a customer. */
    static ObjectNode order(String type) throws IOException {
        String ending =
                Map.of("AVRO", ".avsc", "PROTOBUF", ".proto", "JSON", ".json").get(type);
        String name = Map.of("AVRO", "shop.Customer", "PROTOBUF", "shop/customer.proto", "JSON", "customer.json")
                .get(type);
        ObjectNode request = JSON.createObjectNode()
                .put("type", type)
                .put("message", "shop.Order")
                .put("register", true)
                .put("schema", Files.readString(file("schemas/order" + ending)));
        request.putObject("reference")
                .put("name", name)
                .put("subject", "shop/customer" + ending)
                .put("schema", Files.readString(file("schemas/customer" + ending)));
        return request.set("value", JSON.readTree("""
                {"item": "Füller 🖋", "amount": -120, "prices": [1.5, 0.1], "customer": {"name": "Zoë"}}"""));
    }

    static String password(String user) {
        return user + "-secret";
    }

    JsonNode attempt(SchemaClient client, String user, String action, ObjectNode request) throws IOException {
        ObjectNode line = request.deepCopy()
                .put("client", client.name())
                .put("action", action)
                .put("user", user)
                .put("password", password(user));
        return JSON.readTree((client == SchemaClient.CONFLUENT_PYTHON ? python : node).ask(line.toString()));
    }

    JsonNode run(SchemaClient client, String user, String action, ObjectNode request) throws IOException {
        JsonNode answer = attempt(client, user, action, request);
        assertThat(answer.path("error").textValue())
                .as("%s with %s", action, client)
                .isNull();
        return answer.get("result");
    }

    private static Path file(String name) {
        return Installed.program("schema-registry/" + name);
    }

    @Override
    public void close() {
        node.close();
        python.close();
    }
}
