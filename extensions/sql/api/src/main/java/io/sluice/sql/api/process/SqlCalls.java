/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.process;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.engine.proxy.ConnectorGuard;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.node.Node;
import io.sluice.security.engine.EngineResources;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What Sluice's routes and ksqlDB's ask of the process. The process checks the rights, and this writes the audit log. */
public final class SqlCalls {
    private static final ObjectReader READER =
            SqlProcess.JSON.reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

    private final Node node;
    private final SqlProcess process;

    public SqlCalls(Node node) {
        this.node = node;
        this.process = node.service(SqlProcess.class);
    }

    /** Runs a script of the client, which may have statements about connectors. */
    public CompletionStage<JsonNode> run(Exchange exchange, ObjectNode request) {
        Optional<String> secondHost = node.settings().sqlListen().map(address -> address.host());
        Optional<String> page = ConnectorGuard.foreignPage(exchange);
        Optional<String> port = ConnectorGuard.openPort(exchange.caller(), node.settings(), secondHost);
        request.putObject("connectors")
                .put("read", page.orElse(""))
                .put("change", page.or(() -> port).orElse(""));
        return run(exchange.caller(), request);
    }

    /** Runs a script. The answer has the results, and perhaps the error that has ended it. */
    public CompletionStage<JsonNode> run(Caller caller, ObjectNode request) {
        return call("/statements", caller, request).thenApply(answer -> {
            for (JsonNode result : answer.path("results")) {
                if (result.path("changed").asBoolean()) {
                    caller.changed(result.path("statement").asText());
                }
            }
            return answer;
        });
    }

    /** The list {@code sources}, {@code queries} or {@code errors}. Looking at a cluster that has never used SQL starts nothing. */
    public CompletionStage<JsonNode> list(String name, Caller caller, ObjectNode request) {
        if (!EngineResources.SQL.isClaimed(node.metadata())) {
            return CompletableFuture.completedFuture(SqlProcess.JSON.createArrayNode());
        }
        return call("/" + name, caller, request).thenApply(answer -> {
            if (answer.has("error")) {
                throw SqlProcess.problem(answer.get("error")).asException();
            }
            return answer.path(name);
        });
    }

    private CompletionStage<JsonNode> call(String path, Caller caller, ObjectNode request) {
        return process.call(path, caller.access(), request).thenApply(answer -> {
            if (answer.at("/error/kind").asText().equals("forbidden")) {
                node.security()
                        .audit()
                        .refused(
                                caller.access().session(),
                                caller.action(),
                                answer.at("/error/detail").asText());
            }
            return answer;
        });
    }

    /** Reads a JSON object of a client, with the digits of its numbers. */
    public static ObjectNode object(byte[] utf8) {
        try {
            if (READER.readTree(utf8) instanceof ObjectNode object) {
                return object;
            }
            throw JsonBody.bad("The body must be a JSON object.");
        } catch (JsonProcessingException e) {
            throw JsonBody.bad("The body " + Json.fault(e) + ".");
        } catch (NumberFormatException e) {
            throw JsonBody.bad("The body has a number whose exponent is too large.");
        } catch (IOException notUnicode) {
            throw JsonBody.bad("The body is not valid UTF-8.");
        }
    }

    /** Settings or variables as the process takes them: all values are texts. */
    public static ObjectNode texts(JsonNode body, String member) {
        JsonNode given = body.path(member);
        if (body.hasNonNull(member)
                && (!given.isObject()
                        || !given.valueStream().allMatch(value -> value.isValueNode() && !value.isNull()))) {
            throw JsonBody.bad(
                    "The member " + member + " of the body must be an object of strings, numbers and booleans.");
        }
        ObjectNode texts = SqlProcess.JSON.createObjectNode();
        given.properties()
                .forEach(entry -> texts.put(entry.getKey(), entry.getValue().asText()));
        return texts;
    }
}
