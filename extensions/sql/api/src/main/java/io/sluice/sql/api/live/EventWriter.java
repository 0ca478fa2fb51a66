/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.live;

import akka.util.ByteString;
import akka.util.ByteStringBuilder;
import io.sluice.http.query.QueryEvent;
import io.sluice.http.route.Json;
import io.sluice.http.route.Problem;
import java.util.OptionalLong;

/**
 * Writes one query as server-sent events. A browser reconnects by itself and sends the last id, so the id says how to
 * continue: {@code POSITION.DELIVERED.RUN} resumes a live query, {@code end} stops the browser, and {@code lookup} is
 * refused, because its rows would come twice. Not thread-safe.
 *
 * <pre>
 *   event: rows
 *   id: 13.0.live-7f3a
 *   data: {"rows":[{"values":["pen",3]}],"position":13}
 * </pre>
 */
final class EventWriter {
    static final String END = "end";
    static final String LOOKUP = "lookup";
    static final ByteString HEARTBEAT = ByteString.fromString(":\n\n");

    private static final String RETRY = "retry: 500\n";
    private static final String RETRY_AFTER_PROBLEM = "retry: 3000\n";

    private String run = "";
    private String id = "";
    private long delivered;

    /** @param delivered from the id that the client came with */
    EventWriter(long delivered) {
        this.delivered = delivered;
    }

    ByteString write(QueryEvent event) {
        if (event instanceof QueryEvent.Columns columns) {
            run = columns.run();
            id = id(columns.position(), "");
            return event(RETRY, "columns", ByteString.fromArrayUnsafe(Json.bytes(columns.members())));
        }
        QueryEvent.Rows rows = (QueryEvent.Rows) event;
        delivered = rows.delivered();
        id = id(rows.position(), LOOKUP);
        var data = new ByteStringBuilder().append(ByteString.fromString("{\"rows\":["));
        for (int i = 0; i < rows.rows().size(); i++) {
            (i == 0 ? data : data.putByte((byte) ',')).append(rows.rows().get(i));
        }
        String rest = rows.position().isPresent()
                ? "],\"position\":" + rows.position().getAsLong() + "}"
                : "]}";
        return event("", "rows", data.append(ByteString.fromString(rest)).result());
    }

    private String id(OptionalLong position, String otherwise) {
        return position.isPresent() ? position.getAsLong() + "." + delivered + "." + run : otherwise;
    }

    ByteString end() {
        id = END;
        return event("", "end", ByteString.fromString("{}"));
    }

    ByteString problem(Problem problem, String path) {
        return event(RETRY_AFTER_PROBLEM, "problem", ByteString.fromArrayUnsafe(Json.bytes(problem.document(path))));
    }

    private ByteString event(String retry, String name, ByteString data) {
        return ByteString.fromString(retry + "event: " + name + "\nid: " + id + "\ndata: ")
                .concat(data)
                .concat(ByteString.fromString("\n\n"))
                .compact();
    }
}
