/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.engine.proxy.EngineProxy.Answer;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.TextDecoder;
import java.io.IOException;
import java.util.Map;

/** The bodies of Connect's REST API. */
final class ConnectJson {
    private ConnectJson() {}

    /** A problem as Connect's clients expect it. Workers refuse an error with any further member. */
    static HttpResponse error(Problem problem) {
        ObjectNode error = JsonNodeFactory.instance
                .objectNode()
                .put("error_code", problem.kind().status())
                .put("message", problem.detail());
        return Answers.problem(problem, null).withEntity(ContentTypes.APPLICATION_JSON, Json.bytes(error));
    }

    static HttpResponse response(Answer answer) {
        return answer.body().isMissingNode()
                ? Answers.nothing(answer.status())
                : Answers.json(answer.status(), answer.body());
    }

    /** The parser's own message is left out, because it quotes the body, which has secrets. */
    static ObjectNode object(Exchange exchange, ByteString body) {
        JsonBody.mediaType(exchange, "application/json");
        try {
            if (Json.MAPPER.readTree(TextDecoder.utf8(exchange, body)) instanceof ObjectNode object) {
                return object;
            }
            throw JsonBody.bad("The body must be a JSON object.");
        } catch (IOException e) {
            JsonLocation at = e instanceof JsonProcessingException syntax ? syntax.getLocation() : null;
            throw JsonBody.bad("The body is not valid JSON"
                    + (at == null ? "." : " (line " + at.getLineNr() + ", column " + at.getColumnNr() + ")."));
        }
    }

    /** Numbers and booleans become text, and null stays. */
    static Map<String, String> settings(JsonNode settings) {
        if (!settings.isObject()) {
            throw JsonBody.bad("The member config of the body must be an object.");
        }
        return JsonBody.of(JsonNodeFactory.instance.objectNode().set("config", settings), "config")
                .texts("config");
    }
}
