/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.grant;

import akka.stream.javadsl.Source;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NumericNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.query.QueryEvent;
import io.sluice.http.query.QuerySource;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Grant;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The one query that a grant lets its holder run. Nothing changes for a client without a grant. */
public final class GrantedQuery {
    private static final List<String> FIXED = List.of("sql", "parameters", "settings", "variables");
    private static final Pattern LIMIT = Pattern.compile("\\((sluice\\.[a-z.]+)\\)");

    private GrantedQuery() {}

    /** As {@link QuerySource#open}. A refusal fails the source. */
    public static Source<QueryEvent, ?> open(
            QuerySource source, Caller caller, ObjectNode asked, OptionalLong position) {
        if (caller.grant().isEmpty()) {
            return source.open(caller.access(), asked, position);
        }
        try {
            ObjectNode request =
                    request(caller, asked).put("subject", caller.grant().get().subject());
            // A run with a LIMIT starts at 0, so the page need not be trusted with the count of its rows.
            position.ifPresent(next -> request.put("delivered", next).set("run", asked.get("run")));
            return source.open(caller.access(), request, position)
                    .mapError(ProblemException.class, failure -> redacted(caller, failure.problem()));
        } catch (ProblemException refused) {
            return Source.failed(refused);
        }
    }

    /**
     * The request that runs in place of the one that a client has sent.
     *
     * @throws ProblemException if the grant has no query, or another one
     */
    public static ObjectNode request(Caller caller, ObjectNode asked) {
        if (caller.grant().isEmpty()) {
            return asked;
        }
        ObjectNode granted = caller.grant()
                .flatMap(Grant::query)
                .orElseThrow(() -> caller.forbidden("The grant allows no query."))
                .request();
        for (String name : FIXED) {
            JsonNode given = asked.path(name);
            boolean leftOut = !asked.hasNonNull(name) || (given.isObject() && given.isEmpty());
            if (!leftOut && !given.equals(GrantedQuery::compare, granted.path(name))) {
                throw caller.forbidden("The grant allows only its own query: leave out " + name + ".");
            }
        }
        return granted;
    }

    /** JavaScript writes 2.10 as 2.1, and settings may be given as texts or not. */
    private static int compare(JsonNode one, JsonNode other) {
        boolean equal = (isFinite(one) && isFinite(other))
                ? one.decimalValue().compareTo(other.decimalValue()) == 0
                : other.isValueNode() && one.asText().equals(other.asText());
        return equal ? 0 : 1;
    }

    private static boolean isFinite(JsonNode node) {
        return node instanceof NumericNode number && !number.isNaN();
    }

    /**
     * A failure as the holder of a grant may see it. The reason could quote a record that the query leaves out. A limit
     * is written to the audit log, because the issuer may not reach it when it runs the query itself.
     */
    public static ProblemException redacted(Caller caller, Problem problem) {
        String hint = "The reason is shown if the grant's issuer runs the query.";
        Matcher limit = LIMIT.matcher(problem.detail());
        if (limit.find()) {
            String reason = "The query has reached " + limit.group(1) + ".";
            caller.refused(reason);
            // In other kinds, the match could be part of a record.
            if (problem.kind() == ProblemKind.SQL_LIMIT) {
                hint = reason;
            }
        }
        return Problem.of(problem.kind(), problem.kind().title() + ". " + hint).asException();
    }
}
