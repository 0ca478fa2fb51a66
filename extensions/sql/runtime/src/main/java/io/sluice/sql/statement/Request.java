/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import io.sluice.sql.broker.Known;
import java.util.Map;
import java.util.Objects;

/**
 * What the node sends for a user. Each member but {@code login} and {@code known} may be missing.
 *
 * @param login see {@code Origin}
 * @param dialect {@code sluice} or {@code ksqldb}
 * @param run of a live query that is resumed
 * @param query whose errors are wanted
 * @param connectors for {@code read} and {@code change}, why the node refuses them to this request, or the empty text
 * @param granted whether the answer is for the holder of a grant, who may see nothing but the rows of one SELECT
 * @param subject of the grant with which a live query is started
 */
public record Request(
        String login,
        Known known,
        String sql,
        Map<String, Object> parameters,
        Map<String, String> settings,
        Map<String, String> variables,
        String dialect,
        String run,
        String query,
        Map<String, String> connectors,
        boolean granted,
        String subject) {
    public Request {
        subject = Objects.requireNonNullElse(subject, "");
        sql = Objects.requireNonNullElse(sql, "");
        parameters = Objects.requireNonNullElse(parameters, Map.of());
        settings = Objects.requireNonNullElse(settings, Map.of());
        connectors = Objects.requireNonNullElse(connectors, Map.of());
        variables = Objects.requireNonNullElse(variables, Map.of());
    }

    boolean isKsqlDb() {
        return "ksqldb".equals(dialect);
    }
}
