/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Answers the text SELECT with as many rows as the parameter {@code rows} says, numbered from 0. */
final class FakeQueries implements FakeServer.Script {
    private static final class Reader {
        long position;
        long end;
        long credit;
    }

    final List<JsonNode> queries = new CopyOnWriteArrayList<>();

    /** Whether a query that is to be resumed is unknown. */
    volatile boolean forgetful;

    private final boolean live;

    FakeQueries(boolean live) {
        this.live = live;
    }

    private static ObjectNode frame(String type) {
        return FakeServer.CBOR.createObjectNode().put("type", type).put("id", "s");
    }

    private static ObjectNode error(String code) {
        return frame("error").put("code", code).put("message", "no").put("fatal", true);
    }

    @Override
    public void onFrame(FakeServer.Connection connection, JsonNode frame) throws IOException {
        if (frame.has("sql")) {
            queries.add(frame);
            if (!frame.get("sql").asText().equals("SELECT")) {
                connection.send(error("BAD_SQL").put("line", 1).put("column", 2));
            } else if (frame.has("run") && forgetful) {
                connection.send(error("RUN_GONE"));
            } else {
                start(connection, frame);
            }
        }
        if (connection.state instanceof Reader reader) {
            reader.credit += frame.findPath("records").asLong();
            serve(connection, reader);
        }
    }

    private void start(FakeServer.Connection connection, JsonNode frame) throws IOException {
        Reader reader = new Reader();
        reader.position = frame.path("position").asLong();
        reader.end = frame.at("/parameters/rows").asLong();
        connection.state = reader;
        ObjectNode columns =
                frame("columns").putPOJO("columns", List.of(Map.of("name", "n", "type", "BIGINT", "key", false)));
        connection.send(live ? columns.put("run", "r").put("position", reader.position) : columns);
    }

    private static void serve(FakeServer.Connection connection, Reader reader) throws IOException {
        while (reader.credit > 0 && reader.position < reader.end) {
            ObjectNode frame = frame("rows").put("bytes", 10);
            ArrayNode rows = frame.putArray("rows");
            for (; rows.size() < 3 && reader.credit > 0 && reader.position < reader.end; reader.credit--) {
                rows.addObject().putArray("values").add(Long.toString(reader.position++));
            }
            connection.send(frame.put("position", reader.position));
        }
        if (reader.position == reader.end) {
            connection.state = null;
            connection.send(frame("end"));
        }
    }
}
