/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.elasticsearch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.connectors.Change;
import io.sluice.connectors.Json;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.document.DamagedText;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The lines of one record in a bulk request. Index and id are JSON strings there, so they never become a path.
 *
 * <pre>
 * {"index":{"_id":"7","_index":"stock","version":OFFSET,"version_type":"external_gte"}}
 * {"item":"apples"}
 * </pre>
 */
record Action(SinkRecord record, String index, String id, byte[] lines) {
    /** For a longer or an empty id, the server refuses the whole request. */
    private static final int MAX_ID_BYTES = 512;

    private static final String TIMESTAMP = "@timestamp";
    private static final Pattern VERSION = Pattern.compile("[0-8]?\\d{1,18}");

    static Action of(Change change, String index, boolean stream, Options options) {
        SinkRecord record = change.record();
        String id = id(change, stream, options);
        var target = new HashMap<String, Object>();
        target.put("_index", index);
        if (!options.generatesIds) {
            target.put("_id", id);
        }
        if (!stream && !options.generatesIds && !options.upserts) {
            target.put("version", version(record, options.versionHeader));
            // An equal offset need not be a repeat: its topic may have been created again.
            target.put("version_type", options.versionHeader.isEmpty() ? "external_gte" : "external");
        }
        String lines;
        if (change.isDelete()) {
            if (stream) {
                throw new Refusal("a data stream cannot delete; behavior.on.null.values=ignore skips such records");
            }
            lines = Json.write(Map.of("delete", target));
        } else {
            Map<?, ?> document = document(change, id);
            if (stream || !options.timestampFields.isEmpty()) {
                document = withTimestamp(document, record, options);
            }
            lines = Json.write(Map.of(stream ? "create" : options.upserts ? "update" : "index", target)) + "\n"
                    + Json.write(options.upserts ? Map.of("doc", document, "doc_as_upsert", true) : document);
        }
        return new Action(record, index, id, (lines + "\n").getBytes(UTF_8));
    }

    static String id(Change change, boolean stream, Options options) {
        SinkRecord record = change.record();
        if (options.ignoresKey(record)) {
            return record.originalTopic() + "+" + record.originalKafkaPartition() + "+" + record.originalKafkaOffset();
        } else if (stream && !options.confluent) {
            // A data stream keeps only the first document of an id. The time differs if the topic was created again.
            return Change.position(record) + "@" + record.timestamp();
        } else if (change.id() == null && change.isDelete()) {
            throw new Refusal("the key of a delete is null");
        }
        String id = change.id() == null ? Change.position(record) : Json.text(change.id());
        int length = id.getBytes(UTF_8).length;
        if (length == 0 || length > MAX_ID_BYTES) {
            throw new Refusal("its key has " + length + " bytes, and an id needs 1 to " + MAX_ID_BYTES);
        } else if (!UTF_8.newEncoder().canEncode(id)) {
            throw new Refusal("its key is not valid Unicode");
        }
        return id;
    }

    /** For a negative version, the server refuses the whole request. */
    private static long version(SinkRecord record, String name) {
        if (name.isEmpty()) {
            return record.originalKafkaOffset();
        }
        Header header = record.headers().lastWithName(name);
        Object value = header == null ? null : header.value();
        String text = value instanceof byte[] bytes ? new String(bytes, UTF_8) : String.valueOf(value);
        if (!VERSION.matcher(text).matches()) {
            throw new Refusal("its header " + name + " must be a whole number, from 0 on");
        }
        return Long.parseLong(text);
    }

    private static Map<?, ?> withTimestamp(Map<?, ?> document, SinkRecord record, Options options) {
        var stamped = new HashMap<Object, Object>(document);
        if (options.confluent && options.names.areStreams && options.timestampFields.isEmpty()) {
            // Confluent's manual takes the document's own field only if the setting lists it.
            stamped.remove(TIMESTAMP);
        }
        options.timestampFields.stream()
                .filter(field -> document.get(field) != null)
                .findFirst()
                .ifPresent(field -> stamped.put(TIMESTAMP, document.get(field)));
        if (stamped.get(TIMESTAMP) == null) {
            if (record.timestamp() == null) {
                throw new Refusal("it has neither a timestamp nor a field " + TIMESTAMP);
            }
            stamped.put(TIMESTAMP, Instant.ofEpochMilli(record.timestamp()));
        }
        return stamped;
    }

    /** A document may not have a field {@code _id}. Those of MongoDB repeat their key in it. */
    private static Map<?, ?> document(Change change, String id) {
        change.requireWholeRow();
        DamagedText.refuse(change);
        if (!change.row().containsKey("_id")) {
            return change.row();
        }
        var fields = new HashMap<Object, Object>(change.row());
        Object own = fields.remove("_id");
        if (!Json.text(own).equals(id)) {
            // The id is the record's position, so the key needs another field.
            boolean isKey = change.id() != null && Json.text(own).equals(Json.text(change.id()));
            if (!isKey || fields.put("record_key", Json.text(own)) != null) {
                throw new Refusal("its field _id differs from the document's id");
            }
        }
        return fields;
    }
}
