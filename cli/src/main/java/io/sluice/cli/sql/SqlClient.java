/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.sluice.cli.connection.Endpoint;
import io.sluice.cli.connection.NodeClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscribers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/** The SQL routes of a node. The node keeps no session, so the settings and variables go with each statement. */
final class SqlClient extends NodeClient {
    /** A node holds a request while its SQL process starts, and then while a lookup runs. */
    private static final Duration HELD = Duration.ofSeconds(60);

    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    /** Without exponents, because an id such as 12e45 is text. */
    private static final Pattern TYPED = Pattern.compile("-?\\d+(\\.\\d+)?|true|false|null|[\"\\[{].*", Pattern.DOTALL);

    private final ObjectNode session = JSON.createObjectNode();

    SqlClient(Endpoint node, Map<String, String> parameters) {
        super(node, HELD);
        ObjectNode values = session.putObject("parameters");
        parameters.forEach((name, value) -> {
            if (isTyped(value)) {
                values.putRawValue(name, new RawValue(value)); // a number keeps all its digits
            } else {
                values.put(name, value);
            }
        });
    }

    private static boolean isTyped(String value) {
        try {
            return TYPED.matcher(value).matches() && JSON.readTree(value) != null;
        } catch (JsonProcessingException text) {
            return false;
        }
    }

    /** The results of a statement that is no query. */
    JsonNode run(String statement) {
        JsonNode answer = call("POST", "/v1/sql", session.put("sql", statement));
        for (String kept : List.of("settings", "variables")) {
            session.set(kept, answer.get(kept));
        }
        return answer.path("results");
    }

    /** Gives the name and the data of each event to {@code reader}, until the query ends or it answers false. */
    void query(String statement, BiPredicate<String, JsonNode> reader) {
        try (EventLines lines = new EventLines()) {
            result(settled(
                    request("POST", "/v1/sql/events", session.put("sql", statement))
                            .setHeader("Accept", "text/event-stream"),
                    into(lines)));
            String event = "";
            while (true) {
                String line = lines.next();
                if (line.startsWith("event:")) {
                    event = line.substring("event:".length()).strip();
                } else if (line.startsWith("data:")) {
                    JsonNode data = parse(line.substring("data:".length()));
                    if (event.equals("problem")) {
                        throw new Refusal(data);
                    }
                    if (event.equals("end") || !reader.test(event, data)) {
                        return;
                    }
                }
            }
        }
    }

    /** Events go to {@code lines} and leave an empty object as the body. Any other answer is the body. */
    private static BodyHandler<String> into(EventLines lines) {
        return head -> head.headers().firstValue("Content-Type").orElse("").startsWith("text/event-stream")
                ? BodySubscribers.mapping(BodySubscribers.ofPublisher(), bytes -> {
                    bytes.subscribe(BodySubscribers.fromLineSubscriber(lines));
                    return "{}";
                })
                : BodySubscribers.ofString(UTF_8);
    }

    @Override
    protected JsonNode result(HttpResponse<String> response) {
        if (response.statusCode() >= 400 && response.statusCode() != 401) {
            JsonNode problem = parse(response.body());
            if (problem.has("detail")) {
                throw new Refusal(problem);
            }
        }
        return super.result(response);
    }
}
