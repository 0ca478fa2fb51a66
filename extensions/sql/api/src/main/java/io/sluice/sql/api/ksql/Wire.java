/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.ksql;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.TextDecoder;
import io.sluice.sql.api.process.SqlCalls;
import io.sluice.sql.api.process.SqlProcess;

/** The requests and errors that all of ksqlDB's routes have in common. */
final class Wire {
    static final String DELIMITED_NAME = "application/vnd.ksqlapi.delimited.v1";
    static final ContentType DELIMITED = ContentTypes.parse(DELIMITED_NAME);

    /** Keeps an idle connection open. An empty line would count as a message. */
    static final ByteString HEARTBEAT = ByteString.fromString(" ");

    private static final int BAD_STATEMENT = 40_001;
    private static final int NEEDS_QUERY_ROUTE = 40_002;

    private Wire() {}

    /** Programs often send no type. A page must send one that a form of another site can't. */
    static void requireType(Exchange exchange) {
        if (exchange.header("Origin").isPresent()) {
            JsonBody.mediaType(exchange, "application/json", "application/vnd.ksql.v1+json", DELIMITED_NAME);
        }
    }

    /** Whether a streamed answer must be one array, and not lines. */
    static boolean wantsArray(Exchange exchange) {
        return exchange.header("Accept")
                .filter(types -> types.startsWith("application/json"))
                .isPresent();
    }

    static ObjectNode body(Exchange exchange, ByteString bytes) {
        requireType(exchange);
        return SqlCalls.object(TextDecoder.utf8(exchange, bytes));
    }

    /** The request for the process. Members that only ksqlDB needs are ignored. */
    static ObjectNode request(ObjectNode body, String textMember) {
        ObjectNode request = request(text(body, textMember));
        request.set("settings", SqlCalls.texts(body, "streamsProperties").setAll(SqlCalls.texts(body, "properties")));
        request.set("variables", SqlCalls.texts(body, "sessionVariables"));
        return request;
    }

    static ObjectNode request(String sql) {
        return SqlProcess.JSON.createObjectNode().put("dialect", "ksqldb").put("sql", sql);
    }

    static String text(ObjectNode body, String member) {
        if (!body.path(member).isTextual()) {
            throw JsonBody.bad("The member " + member + " of the body must be a string.");
        }
        return body.get(member).asText();
    }

    static ObjectNode error(Problem problem) {
        boolean ofStatement = problem.more().containsKey("statement");
        ObjectNode error =
                SqlProcess.JSON.createObjectNode().put("@type", ofStatement ? "statement_error" : "generic_error");
        if (problem.kind() == ProblemKind.LIVE_QUERY) {
            error.put("error_code", NEEDS_QUERY_ROUTE)
                    .put("message", "Send SELECT and PRINT to /query or /query-stream.");
        } else {
            String place = problem.more().containsKey("line")
                    ? "Line " + problem.more().get("line") + ", column "
                            + problem.more().get("column") + ": "
                    : "";
            error.put(
                            "error_code",
                            problem.kind() == ProblemKind.BAD_SQL
                                    ? BAD_STATEMENT
                                    : problem.kind().status() * 100)
                    .put("message", place + problem.detail());
        }
        if (ofStatement) {
            error.put("statementText", problem.more().get("statement").toString())
                    .putArray("entities");
        }
        return error;
    }

    static HttpResponse errorResponse(Problem problem) {
        return Answers.json(problem.kind().status(), error(problem));
    }

    static ByteString line(Object value) {
        return ByteString.fromArrayUnsafe(Json.bytes(value)).concat(ByteString.fromString("\n"));
    }
}
