/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.bson.BsonDocument;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;

/**
 * The offset of the source.
 *
 * @param token where the change stream continues
 * @param copying whether the copy of the collection comes first
 * @param lastCopied {@code {"_id": ...}} of the last copied document, or null before the first
 */
record Position(BsonDocument token, boolean copying, BsonDocument lastCopied) {
    /** Keeps the exact type of an id. */
    private static final JsonWriterSettings CANONICAL =
            JsonWriterSettings.builder().outputMode(JsonMode.EXTENDED).build();

    static Position inStream(BsonDocument token) {
        return new Position(token, false, null);
    }

    /** Returns null for no offset. */
    static Position of(Map<String, ?> offset) {
        if (offset == null) {
            return null;
        }
        try {
            BsonDocument token = BsonDocument.parse((String) offset.get("token"));
            String copied = (String) offset.get("copied");
            return copied == null ? inStream(token) : new Position(token, true, BsonDocument.parse(copied));
        } catch (RuntimeException e) {
            throw new ConnectException("The offset needs the field \"token\", a string with a resume token in JSON");
        }
    }

    Map<String, String> offset() {
        return copying
                ? Map.of("token", token.toJson(), "copied", lastCopied.toJson(CANONICAL))
                : Map.of("token", token.toJson());
    }
}
