/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.process;

import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.security.access.Access;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * The private routes of this node's SQL process. A stage fails with a {@link io.sluice.http.route.ProblemException} if
 * the process does not answer; its own errors are in its answers. Thread-safe, and no request is changed.
 */
public interface SqlProcess {
    /** Keeps the digits of numbers, which are decimals in SQL. */
    ObjectMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNumberLength(10_000)
                            .build())
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    /** Adds the caller's login to the request, and starts the process if necessary. */
    CompletionStage<JsonNode> call(String path, Access caller, ObjectNode request);

    /** Like {@link #call}, for an answer that comes in pieces. It asks when the source is run. */
    Source<ByteString, ?> stream(String path, Access caller, ObjectNode request);

    /** Asks as the node. It neither starts the process nor keeps it from stopping. */
    CompletionStage<JsonNode> ask(String path, ObjectNode request);

    /** An error of the process, with its place. The members can be changed. */
    static Problem problem(JsonNode error) {
        ProblemKind kind = switch (error.path("kind").asText()) {
            case "invalid" -> ProblemKind.BAD_SQL;
            case "live" -> ProblemKind.LIVE_QUERY;
            case "forbidden" -> ProblemKind.FORBIDDEN;
            case "limit" -> ProblemKind.SQL_LIMIT;
            case "unavailable" -> ProblemKind.SQL_UNAVAILABLE;
            default -> ProblemKind.INTERNAL;
        };
        Map<String, Object> more = new LinkedHashMap<>();
        for (String name : List.of("line", "column", "statement", "rest")) {
            JsonNode value = error.path(name);
            if (error.hasNonNull(name)) {
                more.put(name, value.isNumber() ? value.numberValue() : value.asText());
            }
        }
        Problem problem = new Problem(kind, error.path("detail").asText(), more);
        return error.path("mayHaveWritten").asBoolean() ? problem.afterWrite() : problem;
    }
}
