/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.elasticsearch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.connectors.Change;
import io.sluice.connectors.Json;
import io.sluice.connectors.Refusal;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The lines of one record in a bulk request. Index and id are JSON strings there, so they never become a path.
 *
 * <pre>
 * {"index":{"_id":"7","_index":"stock","version":OFFSET,"version_type":"external"}}
 * {"item":"apples"}
 * </pre>
 */
record Action(SinkRecord record, byte[] lines) {
    /** For a longer or an empty id, the server refuses the whole request. */
    private static final int MAX_ID_BYTES = 512;

    static Action of(Change change, String index) {
        SinkRecord record = change.record();
        String id = change.id() == null ? Change.position(record) : Json.text(change.id());
        int length = id.getBytes(UTF_8).length;
        if (length == 0 || length > MAX_ID_BYTES) {
            throw new Refusal("its key has " + length + " bytes, and an id needs 1 to " + MAX_ID_BYTES);
        } else if (!UTF_8.newEncoder().canEncode(id)) {
            throw new Refusal("its key is not valid Unicode");
        }
        Map<String, Object> target =
                Map.of("_index", index, "_id", id, "version", record.originalKafkaOffset(), "version_type", "external");
        String lines = change.isDelete()
                ? Json.write(Map.of("delete", target))
                : Json.write(Map.of("index", target)) + "\n" + Json.write(document(change, id));
        return new Action(record, (lines + "\n").getBytes(UTF_8));
    }

    /** A document may not have a field {@code _id}. Those of MongoDB repeat their key in it. */
    private static Map<?, ?> document(Change change, String id) {
        change.requireWholeRow();
        if (!change.row().containsKey("_id")
                || !Json.text(change.row().get("_id")).equals(id)) {
            return change.row();
        }
        var fields = new HashMap<Object, Object>(change.row());
        fields.remove("_id");
        return fields;
    }
}
