/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Json;
import io.sluice.sql.SqlException;
import io.sluice.sql.broker.RequestException;
import io.sluice.sql.syntax.ConnectorText;
import io.sluice.sql.syntax.Script;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A failure as the node gets it. */
public final class Failures {
    private static final Logger LOG = LoggerFactory.getLogger(Failures.class);

    private Failures() {}

    public static ObjectNode json(Throwable failure) {
        RequestException known = RequestException.of(failure);
        if (known.reason() == RequestException.Reason.INTERNAL) {
            LOG.error("A request has failed", failure);
        }
        ObjectNode json = Json.MAPPER
                .createObjectNode()
                .put("kind", Explanation.lower(known.reason()))
                .put("detail", known.getMessage());
        if (failure instanceof SqlException mistake) {
            mistake.position().ifPresent(at -> json.put("line", at.line()).put("column", at.column()));
        }
        return json;
    }

    /** With the statement, and its start unless a more exact place is known. */
    static ObjectNode json(Throwable failure, Script.Piece piece) {
        String text = piece.text();
        ObjectNode json = json(failure)
                .put("statement", ConnectorText.hasSettings(text) ? ConnectorText.withoutSettings(text) : text);
        return json.has("line")
                ? json
                : json.put("line", piece.start().line())
                        .put("column", piece.start().column());
    }
}
