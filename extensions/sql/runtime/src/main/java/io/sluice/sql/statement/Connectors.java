/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Json;
import io.sluice.sql.SqlException;
import io.sluice.sql.Users;
import io.sluice.sql.broker.NodeConnect;
import io.sluice.sql.broker.RequestException;
import io.sluice.sql.broker.RequestException.Reason;
import io.sluice.sql.syntax.Statement.CreateConnector;
import io.sluice.sql.syntax.Statement.DropConnector;
import java.net.URLEncoder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/**
 * The statements about connectors. SQL stores nothing for them, and no result has a connector's settings.
 *
 * @param refusals see {@link Request#connectors}. Connect can't judge these itself, because its client is this process
 */
record Connectors(NodeConnect connect, Map<String, String> refusals) {
    private static final String CONNECTORS = "/connect/connectors";
    private static final String USER = "sluice.user";

    ObjectNode create(CreateConnector create, Consumer<String> warnings) {
        require("change");
        String name = create.name();
        if (create.ifNotExists() && find(name).isPresent()) {
            return ScriptRun.result("connector-unchanged", "The connector " + name + " exists already");
        }
        ObjectNode body = Json.MAPPER.createObjectNode().put("name", name);
        create.settings().forEach(body.putObject("config")::put);
        List<String> found =
                warningsOf(body.withObjectProperty("config").deepCopy().put("name", name));
        JsonNode created = connect.call("POST", CONNECTORS, body);
        found.forEach(warnings);
        String direction = created.path("type").asText();
        if (direction.equals(create.isSource() ? "sink" : "source")) {
            warnings.accept("The connector " + name + " is a " + direction + ", as its class says");
        }
        ObjectNode result = ScriptRun.result("connector-created", "Created the connector " + name);
        result.putObject("connector")
                .put("name", name)
                .put("class", created.at("/config/connector.class").asText())
                .put("direction", direction);
        return result;
    }

    /** Only a validation tells which columns will differ. Its errors are left to the request that creates. */
    private List<String> warningsOf(ObjectNode settings) {
        String type = settings.path("connector.class").asText().strip();
        if (type.isEmpty()) {
            return List.of();
        }
        return connect.call("PUT", "/connect/connector-plugins/" + segment(type) + "/config/validate", settings)
                .path("configs")
                .valueStream()
                .filter(config -> config.at("/value/name").asText().equals("sluice.check"))
                .flatMap(config -> config.at("/value/recommended_values").valueStream())
                .map(JsonNode::asText)
                .toList();
    }

    ObjectNode drop(DropConnector drop) {
        require("change");
        String name = drop.name();
        if (find(name).isEmpty()) {
            if (drop.ifExists()) {
                return ScriptRun.result("connector-unchanged", "There is no connector " + name);
            }
            throw unknown(name);
        }
        connect.call("DELETE", path(name), null);
        ObjectNode result = ScriptRun.result("connector-dropped", "Dropped the connector " + name);
        result.putObject("connector").put("name", name);
        return result;
    }

    /** The names of those that act for a user. If there are any, this request must be allowed to change them. */
    List<String> ofUser(String principal) {
        if (all().findAny().isEmpty()) {
            return List.of();
        }
        List<String> names = connect.call("GET", CONNECTORS + "?expand=info", null)
                .propertyStream()
                .filter(one -> Users.principal(
                                one.getValue().at("/info/config").path(USER).asText())
                        .equals(principal))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        if (!names.isEmpty()) {
            require("change");
        }
        return names;
    }

    /** On the topics that these connectors name or have used. Only a plugin knows which it will use next. */
    List<TopicRight> rights(List<String> names) {
        if (names.isEmpty()) {
            return List.of();
        }
        return connect.call("GET", "/v1/connector-topics", null)
                .path("connectors")
                .valueStream()
                .filter(connector -> names.contains(connector.path("name").asText()))
                .flatMap(Connectors::rightsOf)
                .toList();
    }

    private static Stream<TopicRight> rightsOf(JsonNode connector) {
        AclOperation operation = connector.hasNonNull("group") ? AclOperation.READ : AclOperation.WRITE;
        return Stream.concat(
                connector.path("topics").valueStream().map(topic -> new TopicRight(operation, topic.asText())),
                Stream.ofNullable(connector.path("deadLetterTopic").textValue())
                        .map(topic -> new TopicRight(AclOperation.WRITE, topic)));
    }

    /** Connect then starts its tasks again, also those that have failed. */
    void setUser(String name, String principal) {
        connect.call(
                "PATCH", path(name) + "/config", Json.MAPPER.createObjectNode().put(USER, principal));
    }

    /** @param side {@code SOURCE} or {@code SINK} */
    ObjectNode list(Optional<String> side) {
        return Listings.table(
                "connectors",
                "name direction class state tasks running",
                all().filter(connector -> side.map(connector.path("direction").asText()::equalsIgnoreCase)
                                .orElse(true))
                        .map(connector -> List.of(
                                connector.get("name"),
                                connector.get("direction"),
                                connector.get("class"),
                                connector.get("state"),
                                connector.get("tasks").size(),
                                connector.get("tasks").findValuesAsText("state").stream()
                                        .filter("RUNNING"::equals)
                                        .count())));
    }

    ObjectNode plugins() {
        require("read");
        return Listings.table(
                "plugins",
                "class direction version",
                connect.call("GET", "/connect/connector-plugins", null)
                        .valueStream()
                        .map(plugin -> Arrays.asList(plugin.get("class"), plugin.get("type"), plugin.get("version"))));
    }

    ObjectNode describe(String name) {
        ObjectNode connector = (ObjectNode) find(name).orElseThrow(() -> unknown(name));
        Stream<List<?>> tasks = connector.get("tasks").valueStream().map(task -> row("task " + task.get("id"), task));
        return Listings.table(
                        "connector",
                        "part state node records error",
                        Stream.concat(Stream.of(row("connector", connector)), tasks))
                .put(
                        "message",
                        name + " is a " + connector.get("direction").asText() + " of the class "
                                + connector.get("class").asText())
                .set("connector", connector);
    }

    private static List<?> row(String part, JsonNode state) {
        return List.of(part, state.get("state"), state.get("node"), state.get("records"), state.get("error"));
    }

    /** This route starts no worker. */
    private Stream<JsonNode> all() {
        require("read");
        return connect.call("GET", "/v1/connectors", null).path("connectors").valueStream();
    }

    private Optional<JsonNode> find(String name) {
        return all().filter(connector -> connector.get("name").asText().equals(name))
                .findFirst();
    }

    private void require(String action) {
        String refusal = refusals.getOrDefault(action, "This route takes no statements about connectors");
        if (!refusal.isEmpty()) {
            throw new RequestException(Reason.FORBIDDEN, refusal);
        }
    }

    private static SqlException unknown(String name) {
        return new SqlException("There is no connector " + name + ". A name with small letters needs backticks");
    }

    private static String path(String name) {
        return CONNECTORS + "/" + segment(name);
    }

    private static String segment(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}
