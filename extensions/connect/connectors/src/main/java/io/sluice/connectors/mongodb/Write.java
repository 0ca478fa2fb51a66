/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import com.mongodb.client.model.DeleteOneModel;
import com.mongodb.client.model.ReplaceOneModel;
import com.mongodb.client.model.ReplaceOptions;
import com.mongodb.client.model.WriteModel;
import io.sluice.connectors.Change;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.document.DamagedText;
import java.util.Collection;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;
import org.bson.BSONException;
import org.bson.BsonDocument;
import org.bson.BsonNull;
import org.bson.BsonString;
import org.bson.BsonTimestamp;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/** The replacement or the deletion of one document. A TRUNCATE has no model. */
record Write(SinkRecord record, WriteModel<RawBsonDocument> model) {
    static final String ID = "_id";

    private static final int MAX_DOCUMENT_BYTES = 16 << 20;

    /** MongoDB documents 100 levels, and stores up to 180. */
    private static final int MAX_DEPTH = 180;

    private static final BsonTimestamp EMPTY_TIMESTAMP = new BsonTimestamp();

    static Write of(Change change) {
        BsonValue id = id(change);
        if (change.isDelete()) {
            return new Write(change.record(), new DeleteOneModel<>(filter(change, id)));
        }
        change.requireWholeRow();
        DamagedText.refuse(change);
        BsonDocument fields = Documents.toDocument(change.row());
        BsonValue own = fields.remove(ID);
        if (own != null && !id.equals(own)) {
            throw new Refusal("its key differs from the field _id of its value");
        }
        if (fields.containsValue(EMPTY_TIMESTAMP)) {
            throw new Refusal("MongoDB would replace its Timestamp(0, 0) by the present time");
        }
        refuseOperators(fields, "value");
        var document = new BsonDocument(ID, id);
        document.putAll(fields);
        var options = new ReplaceOptions().upsert(true);
        return new Write(change.record(), new ReplaceOneModel<>(filter(change, id), encode(document), options));
    }

    /** Null is a valid {@code _id}, but any other field of a key is missing if it is null. */
    static BsonValue id(Change change) {
        if (change.id() != null) {
            return Documents.toBson(change.id());
        } else if (!change.isDelete()) {
            return change.row().containsKey(ID)
                    ? Documents.toBson(change.row().get(ID))
                    : new BsonString(Change.position(change.record()));
        } else if (change.key() instanceof Map<?, ?> key && key.containsKey(ID)) {
            return BsonNull.VALUE;
        }
        throw new Refusal("the key of a delete is null");
    }

    /** Under {@code $eq} every value is a literal, also a regular expression. */
    static BsonDocument filter(Change change, BsonValue id) {
        if (id.isDocument()) {
            refuseOperators(id.asDocument(), change.key() == null ? "_id" : "key");
        }
        return encode(new BsonDocument(ID, new BsonDocument("$eq", id)));
    }

    private static void refuseOperators(BsonDocument document, String what) {
        for (String name : document.keySet()) {
            if (name.startsWith("$")) {
                throw new Refusal("its " + what + " has the field \"" + name + "\", and MongoDB allows no $ there");
            }
        }
    }

    private static int depth(BsonValue value) {
        Collection<BsonValue> parts =
                value.isDocument() ? value.asDocument().values() : value.isArray() ? value.asArray() : null;
        return parts == null
                ? 0
                : 1 + parts.stream().mapToInt(Write::depth).max().orElse(0);
    }

    /** Inside a bulk write, these errors would fail all documents at once. */
    private static RawBsonDocument encode(BsonDocument document) {
        if (depth(document) > MAX_DEPTH) {
            throw new Refusal("it is nested deeper than MongoDB's limit of " + MAX_DEPTH + " levels");
        }
        RawBsonDocument raw;
        try {
            raw = new RawBsonDocument(document, new BsonDocumentCodec());
        } catch (BSONException e) {
            throw new Refusal("it cannot be written as BSON: " + e.getMessage());
        }
        if (raw.getByteBuffer().remaining() > MAX_DOCUMENT_BYTES) {
            throw new Refusal("it is larger than MongoDB's limit of 16 MB");
        }
        return raw;
    }
}
