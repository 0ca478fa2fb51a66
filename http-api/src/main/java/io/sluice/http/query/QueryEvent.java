/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.query;

import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** What a live query or a lookup delivers: its columns once, then its rows. */
public sealed interface QueryEvent {
    /**
     * The first event.
     *
     * @param header has {@code columns}, {@code table} and {@code warnings}, and {@code live.run} for a live query
     * @param position of the first row; empty for a lookup
     */
    record Columns(JsonNode header, OptionalLong position) implements QueryEvent {
        /** Empty for a lookup. */
        public String run() {
            return header.path("live").path("run").asText();
        }

        /** What clients may see: the header also names the run's topic. */
        public Map<String, Object> members() {
            Map<String, Object> members = new LinkedHashMap<>();
            members.put("columns", header.path("columns"));
            members.put("table", header.path("table").asBoolean());
            members.put("warnings", header.has("warnings") ? header.get("warnings") : List.of());
            position.ifPresent(first -> {
                members.put("run", run());
                members.put("position", first);
            });
            return members;
        }
    }

    /**
     * At least one row. Each has a position that is one higher than that of the row before.
     *
     * @param rows each is a JSON object in one line, with {@code values} and perhaps {@code key} and {@code deleted}
     * @param position after the last row; empty for a lookup
     * @param delivered how many rows have counted towards the query's LIMIT so far; 0 without one
     */
    record Rows(List<ByteString> rows, OptionalLong position, long delivered) implements QueryEvent {}
}
