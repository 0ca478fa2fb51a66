/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket.frame;

import akka.util.ByteString;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import io.sluice.http.route.Json;
import io.sluice.http.route.Problem;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes the frames of queries. Rows are JSON already, so they are parsed only for CBOR. */
final class QueryWriter {
    private QueryWriter() {}

    /** Leaves the frame's object open. */
    static void write(JsonGenerator out, FrameFormat format, ServerFrame.OfQuery frame) throws IOException {
        if (frame instanceof ServerFrame.Rows rows) {
            rows(out, format, rows);
        } else if (frame instanceof ServerFrame.Columns columns) {
            Map<String, Object> members = columns.columns().members();
            FrameWriter.begin(out, "columns", columns.id(), 2 + members.size());
            for (Map.Entry<String, Object> member : members.entrySet()) {
                member(out, member.getKey(), member.getValue());
            }
        } else if (frame instanceof ServerFrame.QueryFailed failed) {
            Problem problem = failed.problem();
            List<String> place = Stream.of("line", "column")
                    .filter(problem.more()::containsKey)
                    .toList();
            FrameWriter.begin(out, "error", failed.id(), 5 + place.size());
            FrameWriter.error(out, problem.kind().name(), problem.detail(), true);
            for (String name : place) {
                member(out, name, problem.more().get(name));
            }
        } else {
            FrameWriter.begin(out, "end", ((ServerFrame.End) frame).id(), 2);
        }
    }

    private static void rows(JsonGenerator out, FrameFormat format, ServerFrame.Rows frame) throws IOException {
        FrameWriter.begin(out, "rows", frame.id(), frame.position().isPresent() ? 5 : 4);
        if (frame.position().isPresent()) {
            out.writeNumberField("position", frame.position().getAsLong());
        }
        out.writeNumberField("bytes", frame.bytes());
        out.writeFieldName("rows");
        out.writeStartArray(null, frame.rows().size());
        for (ByteString row : frame.rows()) {
            if (format == FrameFormat.JSON) {
                out.writeRawValue(row.utf8String());
            } else {
                copy(row.toArrayUnsafe(), out);
            }
        }
        out.writeEndArray();
    }

    private static void member(JsonGenerator out, String name, Object value) throws IOException {
        out.writeFieldName(name);
        copy(Json.bytes(value), out);
    }

    private static void copy(byte[] json, JsonGenerator out) throws IOException {
        try (JsonParser in = Json.MAPPER.createParser(json)) {
            in.nextToken();
            ValueCopy.copy(in, out, false);
        }
    }
}
